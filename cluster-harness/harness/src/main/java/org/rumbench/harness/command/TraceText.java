package org.rumbench.harness.command;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceSummary;
import org.rumbench.workload.trace.TraceSummary.Sizes;

/// The summary of a trace for the terminal.
final class TraceText {
  private TraceText() {}

  static List<String> lines(Trace trace) {
    TraceSummary summary = trace.summary();
    List<String> lines = new ArrayList<>();
    lines.add(row("format", summary.format()));
    lines.add(row("source", sourceOperations(summary.sourceOperations())));
    if (summary.sample() < 1) {
      lines.add(row("sample", BigDecimal.valueOf(summary.sample()).stripTrailingZeros().toPlainString()
          + " of the keys"));
    }
    lines.add(row("operations", count(summary.operations())));
    lines.add(row("  get", share(summary, summary.gets()) + ", " + count(summary.misses()) + " of an absent key"));
    lines.add(row("  put", share(summary, summary.puts().count()) + ", " + count(summary.inserts())
        + " of an absent key, " + count(summary.ttlPuts()) + " with a TTL"));
    lines.add(row("  delete", share(summary, summary.deletes())));
    lines.add(row("  scan", share(summary, summary.scans().count())));
    lines.add(row("time", time(summary)));
    lines.add(row("distinct keys", count(summary.keys().count())));
    lines.add(row("skew", String.format(Locale.ROOT,
        "the hottest 1 %% of the keys get %.1f %% of the operations, the hottest 20 %% get %.1f %%",
        100 * summary.hottest1Share(), 100 * summary.hottest20Share())));
    lines.add(row("key bytes", sizes(summary.keys())));
    lines.add(row("put value bytes", sizes(summary.puts())));
    lines.add(row("scan lengths", sizes(summary.scans())));
    lines.add(row("preloaded", records(summary.preloaded())));
    lines.add(row("live at the end", records(summary.live())));
    lines.add(row("largest record", count(summary.maxRecordBytes()) + " B with its key"));
    lines.add(row("digest", trace.digest()));
    lines.add(summary.notes().isEmpty() ? "nothing was mapped, assumed or dropped" : "");
    summary.notes().forEach((note, times) -> lines.add(
        String.format(Locale.ROOT, summary.warnings().contains(note) ? "%2$s (%1$,d operations)" : "%,15d  %s", times, note)));
    return lines;
  }

  private static String row(String name, String text) {
    return String.format(Locale.ROOT, "%-15s  %s", name, text);
  }

  private static String count(long count) {
    return String.format(Locale.ROOT, "%,d", count);
  }

  private static String sourceOperations(Map<String, Long> counts) {
    return count(counts.values().stream().mapToLong(Long::longValue).sum()) + " operations: "
        + counts.entrySet().stream().sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .map(entry -> entry.getKey() + " " + count(entry.getValue())).collect(Collectors.joining(", "));
  }

  private static String share(TraceSummary summary, long count) {
    return String.format(Locale.ROOT, "%,d (%.1f %%)", count, 100.0 * count / summary.operations());
  }

  private static String time(TraceSummary summary) {
    if (!summary.hasTimes()) {
      return "no timestamps";
    }
    double seconds = summary.durationMicros() / 1e6;
    return String.format(Locale.ROOT, "%,.3f s, %,.1f op/s%s", seconds, summary.operations() / seconds,
        summary.tickMicros() > 1 ? "; recorded in whole seconds, spread randomly within each, in order" : "");
  }

  private static String sizes(Sizes sizes) {
    return sizes.count() == 0 ? "-" : String.format(Locale.ROOT,
        "min %,d, median %,d, mean %,.1f, p99 %,d, max %,d, total %,d",
        sizes.min(), sizes.median(), sizes.mean(), sizes.p99(), sizes.max(), sizes.total());
  }

  private static String records(Sizes sizes) {
    return count(sizes.count()) + " records, " + count(sizes.total()) + " B with keys";
  }
}
