package org.rumbench.harness.cell;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;

/// Checks an external engine's own counters of written bytes against the kernel's count for its process.
final class UncountedWrites {
  private static final double MAX_RATIO = 1.5;
  /// For logs, histograms and the partial pages of small files.
  private static final long SLACK_BYTES = 8 << 20;

  private UncountedWrites() {}

  /// Only for writes without fsync: each fsync has the kernel write the last page again.
  static Optional<Mark> mark(List<Phase> phases, List<LedgerSection> ledger) {
    long kernelBytes = 0;
    long countedBytes = 0;
    for (Phase phase : phases) {
      ProcessUse process = phase.process();
      Long writtenBytes = process == null ? null : process.deviceWrittenBytes();
      if (writtenBytes != null) {
        kernelBytes += writtenBytes;
        countedBytes += ledger.stream()
            .filter(section -> section.layer() == Layer.ENGINE && section.window().equals(phase.name()))
            .flatMap(section -> section.rows().stream()).mapToLong(LedgerRow::writtenIssuedBytes).sum();
      }
    }
    return kernelBytes <= MAX_RATIO * countedBytes + SLACK_BYTES
        ? Optional.empty()
        : Optional.of(new Mark(MarkKind.UNCOUNTED_WRITES, String.format(Locale.ROOT,
            "the engine counted %,d written bytes and the kernel %,d, so its write amplification is too low",
            countedBytes, kernelBytes)));
  }
}
