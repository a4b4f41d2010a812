package org.rumbench.report;

import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.DriverPhase;
import org.rumbench.result.DriverShare;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// What each of several drivers did of the load that they shared, beside the sum.
final class DriversSection {
  private DriversSection() {}

  /// Empty when one driver did everything.
  static String html(RunRecord run) {
    Table table = new Table("Drivers by phase. Scheduling delay is how late an idle thread woke up",
        List.of("cell", "phase", "driver", "host", "ok", "op/s", "p99", "max"))
        .groups(List.of("", "", "", "", "operations", "scheduling delay, ms"), List.of(1, 1, 1, 1, 2, 2));
    for (Cell cell : run.cells()) {
      List<DriverShare> drivers = cell.drivers();
      if (drivers != null) {
        cell.phases().forEach(phase -> rows(table, cell, phase, drivers));
      }
    }
    return table.isEmpty()
        ? ""
        : Page.section("drivers", "Drivers", Page.paragraph("note",
            "Several drivers shared the load. Operations and histograms of the run are their sums, and percentiles are read from "
                + "the summed histograms. Total throughput uses the time of the slowest driver, so it can be below "
                + "the sum. Check any driver that is much slower than the others or has longer scheduling delays.")
            + table.html());
  }

  private static void rows(Table table, Cell cell, Phase phase, List<DriverShare> drivers) {
    for (DriverShare driver : drivers) {
      for (DriverPhase each : driver.phases()) {
        if (each.phase().equals(phase.name())) {
          table.row(cell.id(), List.of(PhaseNames.of(phase), driver.driver() + " of " + driver.drivers(), driver.host(),
              Text.count(each.okOperations()), Text.number(each.operationsPerSecond()), Text.millis(each.hiccupP99Nanos()),
              Text.millis(each.hiccupMaxNanos())));
        }
      }
    }
    if (drivers.size() > 1) {
      table.rowOf(Table.Value.of(cell.id()), Stream.of(PhaseNames.of(phase), "all", "",
          Text.count(phase.okOperations()),
          Text.number(phase.achievedOperationsPerSecond()),
          phase.latency(Phase.HICCUP, LatencyKind.PROBE)
              .map(late -> Text.percentile(late.count(), 0.99, late.p99Nanos())).orElse("–"),
          phase.latency(Phase.HICCUP, LatencyKind.PROBE).map(late -> Text.millis(late.maxNanos())).orElse("–"))
          .map(text -> new Table.Value(text, "", "sum")).toList());
    }
  }
}
