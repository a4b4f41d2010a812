package org.rumbench.harness.run;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.harness.cell.CellMain;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;

/// The permanent lines of a run's cells. With details, a cell has a heading and a line for each phase. Otherwise it has
/// one line, with what it found. Any thread.
final class CellLines {
  private static final String INDENT = "      ";

  private final PrintStream terminal;
  private final boolean isBrief;
  private final boolean showsTimings;
  /// The quickstart's table takes only the tails from its simulation.
  private final boolean showsCounts;
  /// The heading of the present cell, until it is printed.
  private String heading = "";

  CellLines(PrintStream terminal, boolean isBrief, ExperimentPlan plan) {
    this.terminal = terminal;
    this.isBrief = isBrief;
    this.showsTimings = plan.showsTimings();
    this.showsCounts = !plan.experiment().name().equals(QuickstartTails.EXPERIMENT);
  }

  /// The lines that follow are those of a cell with this heading.
  synchronized void begin(String text) {
    heading = text;
    if (!isBrief) {
      printHeading();
    }
  }

  /// The same for a heading that is printed only before a note.
  synchronized void beginIfNoted(String text) {
    heading = text;
  }

  /// Prints a line that is no cell's.
  synchronized void between(String line) {
    heading = "";
    terminal.println(line);
  }

  /// Prints a line on the present cell.
  synchronized void note(String line) {
    printHeading();
    terminal.println(INDENT + line);
  }

  /// The same for a line that only the details have.
  void detail(String line) {
    if (!isBrief) {
      note(line);
    }
  }

  /// Prints a line of progress from a cell.
  synchronized void onProgress(String line) {
    if (line.startsWith(CellMain.PHASE)) {
      detail(line.substring(CellMain.PHASE.length()));
    } else {
      note(line);
    }
  }

  /// The present cell has ended.
  synchronized void end(Cell cell) {
    if (isBrief && cell.isComplete()) {
      terminal.println((heading.isEmpty() ? INDENT : heading + ": ") + found(cell));
      heading = "";
    }
    printHeading();
  }

  private void printHeading() {
    if (!heading.isEmpty()) {
      terminal.println(heading);
      heading = "";
    }
  }

  /// Only values that the cell has itself, and that the answer shows as they are.
  private String found(Cell cell) {
    List<String> parts = new ArrayList<>();
    if (MetricChoice.onlyLoads(cell)) {
      part("write amplification of the load ", Metric.ENGINE_WRITE_LOAD, "", cell).ifPresent(parts::add);
    } else if (showsCounts && !AgedStore.isPrepared(cell)) {
      part("write amplification ", Metric.ENGINE_WRITE, "", cell).ifPresent(parts::add);
      part("space amplification ", Metric.ENGINE_SPACE_MEAN, "", cell).ifPresent(parts::add);
    }
    if (showsCounts) {
      part("", Metric.DISK_READS, " disk reads per get", cell)
          .or(() -> part("", Metric.FILE_READS, " file reads per get", cell)).ifPresent(parts::add);
    }
    if (showsTimings) {
      String kind = cell.isSimulated() ? "modelled " : "";
      Optional<String> throughput = part(kind + "throughput ", Saturation.of(Metric.MAX_THROUGHPUT), " op/s", cell)
          .or(() -> part(kind + "throughput ", Metric.MAX_THROUGHPUT, " op/s", cell));
      throughput.or(() -> part(kind + "read p99 ", Metric.READ_P99, " ms", cell)).ifPresent(parts::add);
    }
    return parts.isEmpty() ? "done" : String.join(", ", parts);
  }

  private static Optional<String> part(String before, Metric metric, String after, Cell cell) {
    Value value = Value.alone(metric, new CellSummary(cell.design(), cell.sweep(), List.of(cell)));
    return Optional.of(before + value.number() + after).filter(_ -> value.isPresent());
  }
}
