package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rumbench.result.Cell;
import org.rumbench.result.DriverPhase;
import org.rumbench.result.DriverShare;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// What each of several drivers did in the measured phases, beside the sum, as a table for the terminal.
final class DriverTable {
  private static final List<String> HEADER = List.of("cell", "phase", "driver", "op/s", "delay p99", "max", "host");

  private DriverTable() {}

  /// The table with a line that says what the columns are; empty when no drivers shared a load.
  static String render(RunRecord record) {
    List<List<String>> rows = new ArrayList<>(List.of(HEADER));
    for (Cell cell : record.cells()) {
      List<DriverShare> drivers = cell.drivers();
      if (drivers == null) {
        continue;
      }
      for (Phase phase : cell.phases().stream().filter(Phase::isMeasured).toList()) {
        for (DriverShare driver : drivers) {
          driver.phases().stream().filter(each -> each.phase().equals(phase.name()))
              .forEach(each -> rows.add(row(cell, driver.driver() + "/" + driver.drivers(), each, driver.host())));
        }
        rows.add(row(cell, "all", DriverPhase.of(phase), ""));
      }
    }
    return rows.size() == 1 ? "" : TextTable.render(rows, 3) + "delay: scheduling delay of an idle driver thread\n";
  }

  private static List<String> row(Cell cell, String driver, DriverPhase phase, String host) {
    return List.of(cell.id(), phase.phase(), driver, String.format(Locale.ROOT, "%,.0f", phase.operationsPerSecond()),
        RunText.time(phase.hiccupP99Nanos()), RunText.time(phase.hiccupMaxNanos()), host);
  }
}
