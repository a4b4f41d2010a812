package org.rumbench.result;

import java.util.List;

/// What several drivers did of one cell, against the cell.
final class DriverChecks {
  private final Cell cell;
  private final String place;
  private final Findings findings;

  DriverChecks(Cell cell, String place, Findings findings) {
    this.cell = cell;
    this.place = place;
    this.findings = findings;
  }

  void run() {
    List<DriverShare> drivers = cell.drivers();
    if (drivers == null) {
      return;
    }
    String where = place + " drivers";
    for (Phase phase : cell.phases()) {
      findings.equal(phase.okOperations(),
          drivers.stream().flatMap(driver -> driver.phases().stream())
              .filter(each -> each.phase().equals(phase.name())).mapToLong(DriverPhase::okOperations).sum(),
          Relation.OPERATION_SUM, place + " phases " + phase.name() + " ok operations", "the sum of the drivers");
    }
    boolean isWhole = drivers.stream().allMatch(driver -> driver.drivers() == drivers.size());
    findings.check(isWhole != cell.hasMark(MarkKind.SHARE), Relation.MARK, place + " marks SHARE",
        isWhole ? "present though all drivers are there" : "missing although a driver's part is absent");
    String hash = DriverShare.streamHash(drivers);
    findings.check(!isWhole || hash.isEmpty() || hash.equals(cell.workload().operationStreamHash()), Relation.REFERENCE, where,
        "their operations are not those of the workload: " + hash + " / " + cell.workload().operationStreamHash());
  }
}
