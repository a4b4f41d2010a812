package org.rumbench.harness.run;

import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.workload.trace.TraceSummary;

/// The plan's lines about a trace, which `run.json` and the report keep. Each is empty for a generated workload.
final class TraceText {
  private TraceText() {}

  static String identity(PlannedCell cell) {
    return of(cell, summary -> String.format(Locale.ROOT, "%s format, %,d operations on %,d keys%s, %s; SHA-256 %s",
        summary.format(), summary.operations(), summary.keys().count(),
        summary.sample() < 1 ? " (a key sample of " + Units.number(100 * summary.sample()) + " %)" : "",
        summary.hasTimes() ? "over " + Units.number(summary.durationMicros() / 1e6) + " s" : "without timestamps",
        cell.configuration().text(TraceSettings.DIGEST)));
  }

  static String records(PlannedCell cell) {
    return of(cell, summary -> String.format(Locale.ROOT,
        "%,d preloaded; %s with keys", summary.preloaded().count(),
        Units.dataSize((double) summary.preloaded().total())));
  }

  static String largestRecord(PlannedCell cell) {
    return of(cell, summary -> String.format(Locale.ROOT, "needs cluster.maxRecordBytes=%d (%s)",
        summary.maxRecordBytes(),
        cell.configuration().target().isBare() ? "no cluster in this run" : "this run: " + cell.configuration().text("cluster.maxRecordBytes")));
  }

  static String importNotes(PlannedCell cell) {
    return of(cell, summary -> summary.notes().entrySet().stream().filter(note -> !summary.warnings().contains(note.getKey()))
        .map(note -> String.format(Locale.ROOT, "%s (%,d)", note.getKey(), note.getValue()))
        .collect(Collectors.joining("; ")));
  }

  static String warnings(PlannedCell cell) {
    return of(cell, summary -> summary.warnings().stream().map(note -> note.replaceFirst("warning: ", "")).collect(Collectors.joining("; ")));
  }

  static String assumptions(PlannedCell cell) {
    return of(cell, summary -> "the store holds only the trace's keys; values are generated with compressibility "
        + cell.configuration().text("workload.valueCompressibility")
        + (summary.tickMicros() > 1 && cell.phases().stream().anyMatch(phase -> phase.isRecorded(cell.configuration()))
            ? "; operations that share a timestamp are spread over its interval" : "")
        + "; no warm-up, so phase " + cell.phases().getFirst().name() + " includes JIT compilation");
  }

  static String ttls(PlannedCell cell) {
    return of(cell, summary -> summary.ttlPuts() == 0
        ? ""
        : String.format(Locale.ROOT, "on %,d of %,d puts; %s", summary.ttlPuts(), summary.puts().count(),
            expiry(cell, summary)));
  }

  private static String expiry(PlannedCell cell, TraceSummary summary) {
    Configuration settings = cell.configuration();
    if (!settings.booleanOf(TraceSettings.TTL)) {
      return "ignored (" + TraceSettings.TTL + "=false), so nothing expires";
    }
    if (!summary.hasTimes()) {
      return "nothing expires, because the trace has no timestamps";
    }
    return "scaled to the pace of the replay"
        + (cell.phases().stream().anyMatch(phase -> phase.isClosed(settings)) ? ", which a closed loop estimates" : "");
  }

  private static String of(PlannedCell cell, Function<TraceSummary, String> text) {
    return summary(cell).map(text).orElse("");
  }

  /// Empty for a generated workload.
  static Optional<TraceSummary> summary(PlannedCell cell) {
    return Optional.of(cell.configuration()).filter(TraceSettings::isOn)
        .map(settings -> TraceSettings.replay(settings).trace().summary());
  }
}
