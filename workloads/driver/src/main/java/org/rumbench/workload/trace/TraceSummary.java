package org.rumbench.workload.trace;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What a trace contains, counted at import after sampling.
///
/// @param format           the source format, such as `redis`
/// @param sample           the fraction of the source's keys that was kept, in (0, 1]
/// @param tickMicros       the resolution of the source's timestamps; 0 if it has none
/// @param durationMicros   from the first operation to the end of the last one's tick; 0 without timestamps
/// @param keys             the lengths of the distinct keys
/// @param gets             the number of gets
/// @param misses           the gets that find no record when the trace is replayed in order at recorded speed
/// @param puts             the value sizes of the puts
/// @param inserts          the puts of a key that has no record at that time
/// @param ttlPuts          the puts with a TTL
/// @param deletes          the number of deletes
/// @param scans            the lengths of the scans, in records
/// @param preloaded        the sizes (key and value) of the records to load before the replay
/// @param live             the sizes (key and value) of the records that exist after the last operation
/// @param maxRecordBytes   the largest key plus value of any operation or preloaded record
/// @param hottest1Share    the fraction of the operations that go to the most used 1 % of the keys
/// @param hottest20Share   the same for 20 % of the keys
/// @param sourceOperations the source's operations by its own names, before sampling
/// @param notes            what the import mapped, assumed or dropped, and how often
public record TraceSummary(
    String format, double sample, long tickMicros, long durationMicros, Sizes keys, long gets, long misses,
    Sizes puts, long inserts, long ttlPuts, long deletes, Sizes scans, Sizes preloaded, Sizes live,
    int maxRecordBytes, double hottest1Share, double hottest20Share, Map<String, Long> sourceOperations,
    Map<String, Long> notes) {

  /// A distribution of sizes; all zero when empty. The percentiles have three significant digits.
  public record Sizes(long count, long total, int min, int median, int p99, int max) {
    /// The mean size, or 0 when empty.
    public double mean() {
      return count == 0 ? 0 : (double) total / count;
    }
  }

  /// Copies and sorts the maps.
  public TraceSummary {
    sourceOperations = Collections.unmodifiableMap(new TreeMap<>(sourceOperations));
    notes = Collections.unmodifiableMap(new TreeMap<>(notes));
  }

  /// The notes on what the import could not follow, each a sentence that starts with `warning`.
  public List<String> warnings() {
    return notes.keySet().stream().filter(note -> note.startsWith("warning: ")).toList();
  }

  /// The number of operations of all types.
  public long operations() {
    return gets + puts.count() + deletes + scans.count();
  }

  /// Whether the source has timestamps. Without them every operation has time 0.
  public boolean hasTimes() {
    return tickMicros > 0;
  }
}
