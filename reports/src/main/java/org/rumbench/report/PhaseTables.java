package org.rumbench.report;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.PhaseBytes;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.Phase;
import org.rumbench.result.ProcessUse;
import org.rumbench.result.Steadiness;
import org.rumbench.result.SteadyRate;

/// What happened in each phase, in addition to its figures: outcomes, how steady the rate was, and what machine and
/// process did.
final class PhaseTables {
  private PhaseTables() {}

  /// The operations that did not succeed, with their response times; empty if all did.
  static String errors(View view) {
    Table outcomes = outcomeTable("Operations of which some did not succeed");
    Table lost = new Table("Response times of unsuccessful operations, ms; not in the "
        + "percentiles above", List.of("cell", "phase", "count", "p50", "p99", "max"));
    for (Cell cell : view.run().cells()) {
      for (Phase phase : cell.phases()) {
        phase.operations().stream().filter(count -> count.notOk() > 0)
            .forEach(count -> outcome(outcomes, cell, phase, count));
        phase.latency(Phase.NOT_OK, LatencyKind.PROBE).filter(late -> late.count() > 0 && !cell.ranSideBySide())
            .ifPresent(late -> lost.row(cell.id(), List.of(PhaseNames.of(phase), Text.count(late.count()),
                Text.percentile(late.count(), 0.5, late.p50Nanos()),
                Text.percentile(late.count(), 0.99, late.p99Nanos()), Text.millis(late.maxNanos()))));
      }
    }
    return html(outcomes, lost);
  }

  static String html(View view) {
    Table outcomes = outcomeTable("Operations by type and outcome");
    Table rates = new Table("Closed loops: throughput of the final seconds, with its drift and noise",
        List.of("cell", "phase", "op/s", "seconds", "drift, %", "noise, %", "steady"));
    Table machine = new Table("Resource use by the kernel's count, for the driver and all nodes that it started. "
        + "Scheduling delay is how late an idle thread woke up. Device writes count whole pages when they become dirty",
        List.of("cell", "phase", "scheduling delay p99, ms", "CPU, µs per operation",
            "CPU time of other processes, s", "steal time, s", "throttled, s", "host pauses, s", "resident", "device reads", "device writes"));
    for (Cell cell : view.run().cells()) {
      for (Phase phase : cell.phases()) {
        phase.operations().forEach(count -> outcome(outcomes, cell, phase, count));
        if (cell.ranSideBySide()) {
          continue;
        }
        rate(rates, cell, phase);
        machine(machine, cell, phase);
      }
    }
    return html(outcomes, rates, machine);
  }

  private static String html(Table... tables) {
    return Stream.of(tables).filter(table -> !table.isEmpty()).map(Table::html).collect(Collectors.joining());
  }

  /// What the phases wrote and read; empty unless the experiment has named some of its own.
  static String bytesHtml(View view) {
    if (view.summaries().stream().allMatch(summary -> summary.otherPhases().isEmpty())) {
      return "";
    }
    Table table = new Table("File bytes of all replicas per operation, with the background work during the phase",
        List.of("design", "phase", "written, B", "read, B"));
    for (CellSummary summary : view.summaries()) {
      for (String phase : summary.shown().phases().stream().filter(Phase::isMeasured).map(Phase::name).toList()) {
        Stream<String> values = PhaseBytes.in(phase).stream()
            .map(metric -> summary.estimate(metric).map(each -> Text.number(each.median())).orElse("–"));
        table.row(summary.name(), Stream.concat(Stream.of(phase), values).toList());
      }
    }
    return Page.folded("Bytes per operation, by phase", table.html());
  }

  private static Table outcomeTable(String caption) {
    return new Table(caption, List.of("cell", "phase", "operation", "offered, op/s", "achieved, op/s", "ok",
        "not found", "read during its insert", "unavailable", "timed out", "failed", "unsupported", "not started"));
  }

  private static void outcome(Table table, Cell cell, Phase phase, OperationCount count) {
    Double target = phase.targetOperationsPerSecond();
    table.row(cell.id(), List.of(PhaseNames.of(phase), count.operation(),
        target == null ? "closed loop" : Text.number(target),
        cell.ranSideBySide() ? "–" : Text.number(phase.achievedOperationsPerSecond()),
        Text.count(count.ok()), Text.count(count.notFound()), Text.count(count.absent() - count.notFound()),
        Text.count(count.unavailable()), Text.count(count.timedOut()), Text.count(count.failed()),
        Text.count(count.unsupported()), Text.count(count.notStarted())));
  }

  private static void rate(Table table, Cell cell, Phase phase) {
    SteadyRate rate = phase.steadyRate();
    if (rate != null) {
      table.row(cell.id(), List.of(PhaseNames.of(phase), Text.number(rate.operationsPerSecond()),
          Integer.toString(rate.seconds()), Text.number(100 * rate.driftRatio()), Text.number(100 * rate.noiseRatio()),
          steadiness(rate)));
    }
  }

  private static String steadiness(SteadyRate rate) {
    if (Steadiness.of(rate).isDrifting()) {
      return "no";
    }
    return rate.isSteady() ? "yes" : "undecided";
  }

  private static void machine(Table table, Cell cell, Phase phase) {
    ProcessUse use = phase.process();
    if (use != null) {
      table.row(cell.id(), List.of(PhaseNames.of(phase),
          phase.latency(Phase.HICCUP, LatencyKind.PROBE)
              .map(late -> Text.percentile(late.count(), 0.99, late.p99Nanos())).orElse("–"),
          Text.number(1e6 * use.processorSeconds() / Math.max(1, phase.okOperations())),
          seconds(use.otherProcessorSeconds()), seconds(use.stolenSeconds()),
          use.throttledSeconds() == null ? "–" : seconds(use.throttledSeconds()), seconds(use.pausedSeconds()), bytes(use.residentBytes()),
          bytes(use.deviceReadBytes()), bytes(use.deviceWrittenBytes())));
    }
  }

  private static String seconds(@Nullable Double seconds) {
    return seconds == null ? "not available" : Text.number(seconds);
  }

  private static String bytes(@Nullable Long bytes) {
    return bytes == null ? "not available" : Text.bytes(bytes.longValue());
  }
}
