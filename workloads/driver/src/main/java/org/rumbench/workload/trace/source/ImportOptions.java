package org.rumbench.workload.trace.source;

import org.jspecify.annotations.Nullable;
import org.rumbench.workload.trace.TraceWriter;

/// The choices of an import.
///
/// @param format       the source format, or null to detect it
/// @param sample       the fraction of the keys to keep, in (0, 1]
/// @param valueBytes   the size of preloaded values that the source does not show, or null to infer it from the puts
/// @param scanLength   the records per scan where the source does not show them
/// @param ignoresTimes whether to drop the timestamps
public record ImportOptions(
    @Nullable SourceFormat format, double sample, @Nullable Integer valueBytes, int scanLength, boolean ignoresTimes) {
  static final int MAX_SCAN_LENGTH = 1_000_000;

  /// Checks the ranges.
  public ImportOptions {
    if (!(sample > 0 && sample <= 1)) {
      throw new IllegalArgumentException("--sample is " + sample + "; give a fraction above 0 and up to 1, like 0.01");
    }
    if (valueBytes != null && (valueBytes < 0 || valueBytes > TraceWriter.MAX_VALUE_BYTES)) {
      throw new IllegalArgumentException(
          "--value-bytes is " + valueBytes + "; give 0 to " + TraceWriter.MAX_VALUE_BYTES);
    }
    if (scanLength < 1 || scanLength > MAX_SCAN_LENGTH) {
      throw new IllegalArgumentException("--scan-length is " + scanLength + "; give 1 to " + MAX_SCAN_LENGTH);
    }
  }

  /// Detects the format and keeps everything.
  public static ImportOptions defaults() {
    return new ImportOptions(null, 1, null, 10, false);
  }
}
