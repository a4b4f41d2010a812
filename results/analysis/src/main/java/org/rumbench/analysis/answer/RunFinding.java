package org.rumbench.analysis.answer;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.warning.DriverTime;
import org.rumbench.analysis.warning.HarnessShare;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunRecord;

/// What qualifies the metrics of a run: its conditions, in words.
public final class RunFinding {
  private final RunRecord run;
  private final List<Metric> metrics;

  /// Analyses the headline metrics of a run.
  public RunFinding(RunRecord run) {
    this.run = run;
    this.metrics = Headlines.of(run);
  }

  /// Why nothing may be concluded from the run.
  public Optional<String> refusal() {
    return hasMark(MarkKind.PROFILED)
        ? Optional.of("A profiler slowed these runs down: use the flame graphs, and do not compare the metrics.")
        : Optional.of("This is the part of one of several drivers: merge the parts before you compare anything.")
            .filter(_ -> hasMark(MarkKind.SHARE));
  }

  /// The conditions under which the metrics hold.
  public List<String> conditions() {
    return Stream.of(Footprint.describe(run), PairedFinding.droppedRounds(run),
        HarnessShare.sentence(run)
            .filter(_ -> run.experiment().showsTimings() && DriverTime.sentence(run).isEmpty()).orElse(""),
        String.join(" ", new PairedFinding(run, metrics).remarks()),
        Headlines.hasBinding(CellSummary.of(run), metrics) ? Headlines.BINDING : "",
        Footprint.hasFewKeys(run)
            ? "With so few keys, preallocated files inflate the peak space amplification, "
                + "and the memory per key may not scale."
            : "",
        run.cells().stream().anyMatch(Cell::isSimulated)
            ? "Throughput and latency come from a timing model."
            : "").filter(text -> !text.isEmpty()).toList();
  }

  private boolean hasMark(MarkKind kind) {
    return run.cells().stream().anyMatch(cell -> cell.hasMark(kind));
  }
}
