package org.rumbench.harness.advise;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceCursor;
import org.rumbench.workload.trace.TraceSummary;

/// A workload with the mix, mean sizes and skew of a trace. Unlike the trace, it can run at any size.
///
/// @param settings describe the workload
/// @param notes    say what the fit assumes and leaves out
public record TraceFit(Map<String, String> settings, List<String> notes) {
  private static final String YCSB = "workload.ycsb.";
  private static final int MAX_OPERATIONS = 10_000_000;
  private static final double[] HOT_FRACTIONS = {0.001, 0.003, 0.01, 0.03, 0.1, 0.2, 0.5};
  /// A hot set must explain this much, in nats per operation, or the keys count as uniform.
  private static final double MIN_DIVERGENCE = 0.01;

  /// Fits a trace.
  public static TraceFit of(Trace trace) {
    TraceSummary summary = trace.summary();
    double operations = (double) summary.operations();
    double writtenBytes = summary.keys().mean() + summary.puts().mean();
    // The few records that a queue or a short TTL leaves are not typical.
    double recordBytes = summary.live().count() > summary.inserts() / 2 ? summary.live().mean() : writtenBytes;
    int keyBytes = Math.clamp(Math.round(summary.keys().mean()), WorkloadSpec.MIN_KEY_BYTES, WorkloadSpec.MAX_KEY_BYTES);
    Map<String, String> settings = new TreeMap<>(skew(trace));
    settings.put("workload.update", "whole-record");
    settings.put(YCSB + "fieldcount", "1");
    settings.put(YCSB + "fieldlength", Long.toString(Math.max(1, Math.round(recordBytes - keyBytes))));
    settings.put("workload.keyBytes", Integer.toString(keyBytes));
    settings.put(YCSB + "readproportion", decimal(summary.gets() / operations));
    settings.put(YCSB + "updateproportion", decimal((summary.puts().count() + summary.deletes()) / operations));
    settings.put("workload.absentShare", decimal(summary.misses() / (double) Math.max(1, summary.gets())));
    if (summary.scans().count() > 0) {
      settings.put(YCSB + "scanproportion", decimal(summary.scans().count() / operations));
      settings.put(YCSB + "maxscanlength", Long.toString(Math.round(2 * summary.scans().mean() - 1)));
    }
    return new TraceFit(settings, Stream.concat(summary.warnings().stream()
        .map(note -> note.replaceFirst("warning: ", "The trace does not follow its source: ") + "."), Stream.of(String.format(Locale.ROOT,
        "The workload is fitted to the trace's %,d operations; its %,d keys are taken as a sample of the data. Its "
            + "%,d inserts and %,d deletes count as overwrites. Its %,d TTLs, the order of operations and the spread "
            + "of sizes (largest record: %,d B) are left out. To see their effect, replay it with workload.trace.%s",
        summary.operations(), trace.keyCount(), summary.inserts(), summary.deletes(), summary.ttlPuts(),
        summary.maxRecordBytes(), keyNote(Math.round(summary.keys().mean()), keyBytes)
            + (summary.puts().count() > 0 ? sizeNote(writtenBytes, recordBytes) : "")))).toList());
  }

  private static String sizeNote(double writtenBytes, double fittedBytes) {
    return Math.max(writtenBytes / fittedBytes, fittedBytes / writtenBytes) < 2 ? "" : String.format(Locale.ROOT,
        " Its writes of %,.0f B count as %,.0f B, the mean stored record, so the I/O per operation is unreliable.",
        writtenBytes, fittedBytes);
  }

  private static String keyNote(long recordedBytes, int fittedBytes) {
    return recordedBytes == fittedBytes ? "" : " Its keys of " + recordedBytes + " B count as " + fittedBytes
        + " B, which " + (recordedBytes > fittedBytes ? "understates" : "overstates") + " memory.";
  }

  /// The hotspot distribution of maximum likelihood. Keys are ranked on a random half of the operations and counted
  /// on the other half; otherwise chance alone would make a short uniform trace look skewed.
  private static Map<String, String> skew(Trace trace) {
    long[] counts = new long[Math.min(trace.keyCount(), MAX_OPERATIONS)];
    SplittableRandom random = new SplittableRandom(1);
    TraceCursor cursor = trace.cursor();
    while (cursor.next() && cursor.position() < MAX_OPERATIONS) {
      if (cursor.key() < counts.length) {
        counts[cursor.key()] += random.nextBoolean() ? 1L << Integer.SIZE : 1;
      }
    }
    // By the first count, descending: the number of keys and the sum of their second counts.
    SortedMap<Integer, LongSummaryStatistics> ranks = new TreeMap<>(Comparator.reverseOrder());
    double total = 0;
    double keys = 0;
    for (long count : counts) {
      // A key without operations is a cold preloaded one, unless it may occur in the unread rest of the trace.
      if (count != 0 || trace.summary().operations() <= MAX_OPERATIONS) {
        ranks.computeIfAbsent((int) (count >>> Integer.SIZE), _ -> new LongSummaryStatistics()).accept((int) count);
        total += (int) count;
        keys++;
      }
    }
    Map<String, String> best = Map.of("workload.distribution", "uniform");
    double bestDivergence = MIN_DIVERGENCE;
    for (double fraction : HOT_FRACTIONS) {
      double left = fraction * keys;
      double share = 0;
      for (LongSummaryStatistics rank : ranks.values()) {
        share += Math.clamp(left, 0.0, (double) rank.getCount()) * rank.getAverage() / (total + 1);
        left -= rank.getCount();
      }
      double divergence = share * Math.log(share / fraction) + (1 - share) * Math.log((1 - share) / (1 - fraction));
      if (share > fraction && divergence > bestDivergence) {
        bestDivergence = divergence;
        best = Map.of("workload.distribution", "hotspot", YCSB + "hotspotdatafraction", decimal(fraction),
            YCSB + "hotspotopnfraction", decimal(share));
      }
    }
    return best;
  }

  private static String decimal(double value) {
    return new BigDecimal(value, new MathContext(6)).stripTrailingZeros().toPlainString();
  }
}
