package org.rumbench.result;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;

/// The checks of the command `verify`: every stored figure takes part in at least one relation.
///
/// Relations between figures come first, digests last, so that an altered figure is reported by what it breaks.
public final class RunChecks {
  private RunChecks() {}

  /// Checks a run directory and returns what is broken, empty when it is sound. Reads every file of the run.
  /// A [summary][RunArchive#packSummary] is not checked against histogram logs and event files.
  public static List<Violation> verify(Path directory) {
    return verify(directory, new RunSchema());
  }

  /// As [#verify(Path)]; if the run is sound, returns what `furtherChecks` find in it, without parsing it again.
  public static List<Violation> verify(Path directory, Function<StoredRun, List<Violation>> furtherChecks) {
    return verify(directory, new RunSchema(), furtherChecks);
  }

  static List<Violation> verify(Path directory, RunSchema schema) {
    return verify(directory, schema, _ -> List.of());
  }

  private static List<Violation> verify(
      Path directory, RunSchema schema, Function<StoredRun, List<Violation>> furtherChecks) {
    Findings findings = new Findings();
    StoredRun run = null;
    JsonNode tree;
    try {
      tree = RunJson.tree(Files.readString(directory.resolve(RunStore.RECORD_FILE)));
    } catch (IOException | IllegalArgumentException e) {
      findings.add(Relation.FILE, RunStore.RECORD_FILE, "cannot be read: " + e.getMessage());
      return findings.toList();
    }
    schema.check(tree, findings);
    if (findings.isEmpty()) {
      try {
        run = checkRecord(directory, RunJson.fromTree(tree), findings);
      } catch (IllegalArgumentException e) {
        findings.add(Relation.SCHEMA, RunStore.RECORD_FILE, String.valueOf(e.getMessage()));
      }
    }
    for (String section : Digests.mismatches(tree)) {
      findings.add(Relation.DIGEST, section, "the section was altered after it was written");
    }
    return run != null && findings.isEmpty() ? furtherChecks.apply(run) : findings.toList();
  }

  private static StoredRun checkRecord(Path directory, RunRecord record, Findings findings) {
    checkReferences(record, findings);
    checkEqualWork(record, findings);
    TurnChecks.check(record.cells(), findings);
    checkFloor(directory, record.floor(), findings);
    List<TimelineRow> timeline;
    try {
      timeline = RunStore.loadTimeline(directory);
    } catch (IOException e) {
      findings.add(Relation.FILE, RunStore.TIMELINE_FILE, String.valueOf(e.getMessage()));
      timeline = List.of();
    }
    int index = 0;
    for (Cell cell : record.cells()) {
      String place = "cells[" + index + "] " + cell.id();
      new LedgerChecks(cell, place, findings).run();
      new AmplificationChecks(cell, place, findings).run();
      new CopyChecks(record.provenance(), cell, place, findings).run();
      new PhaseChecks(directory, cell, place, findings).run();
      new DriverChecks(cell, place, findings).run();
      new TimelineChecks(cell, timeline, place, findings).run();
      new OutageChecks(directory, cell, timeline, place, findings).run();
      index++;
    }
    Set<String> ids = new HashSet<>(record.cells().stream().map(Cell::id).toList());
    for (TimelineRow row : timeline) {
      if (!ids.contains(row.cell())) {
        findings.add(Relation.REFERENCE, RunStore.TIMELINE_FILE, "unknown cell " + row.cell());
        break;
      }
    }
    return new StoredRun(directory, record, timeline);
  }

  private static void checkReferences(RunRecord record, Findings findings) {
    Set<String> ids = new HashSet<>();
    Set<String> seeds = new HashSet<>();
    for (Cell cell : record.cells()) {
      Long seed = cell.workload().seed();
      findings.check(seed == null || seeds.add(Cell.idOf(cell.design(), cell.sweep(), 0) + " " + seed),
          Relation.REFERENCE, "cells " + cell.id(), "another repeat has the same seed " + seed);
      findings.check(ids.add(cell.id()), Relation.REFERENCE, "cells", "two cells are named " + cell.id());
      findings.check(cell.id().equals(Cell.idOf(cell.design(), cell.sweep(), cell.repeat())), Relation.REFERENCE,
          "cells " + cell.id(), "the id does not follow from design, sweep and repeat " + cell.repeat());
      findings.check(cell.repeat() <= record.experiment().repeats(), Relation.RANGE, "cells " + cell.id(),
          "repeat " + cell.repeat() + " of " + record.experiment().repeats());
      findings.check(record.experiment().designs().contains(cell.design()), Relation.REFERENCE, "cells " + cell.id(),
          "design " + cell.design() + " is not in the experiment");
    }
    Set<String> ordered = new HashSet<>();
    for (String id : record.provenance().cellOrder()) {
      findings.check(ids.contains(id), Relation.REFERENCE, "provenance.cellOrder", "unknown cell " + id);
      findings.check(ordered.add(id), Relation.REFERENCE, "provenance.cellOrder", "cell " + id + " ran twice");
    }
  }

  /// Amplifications of the warm-up are comparable only if every design did the same.
  private static void checkEqualWork(RunRecord record, Findings findings) {
    Map<String, Long> operations = new HashMap<>();
    for (Cell cell : record.cells()) {
      cell.phase(Phase.WARM_UP).filter(phase -> cell.isComplete()).ifPresent(phase -> {
        // A design that cannot scan is aged without the scans.
        long offered = phase.offeredOperations() - phase.operations().stream()
            .filter(count -> AgedStore.isAgeing(cell) && count.operation().equals("SCAN"))
            .mapToLong(OperationCount::successful).sum();
        Long first = operations.putIfAbsent(Cell.idOf("", cell.sweep(), cell.repeat()), offered);
        findings.equal(offered, first == null ? offered : first,
            Relation.OPERATION_SUM, "cells " + cell.id() + " phases warmUp offeredOperations", "that of the other designs");
      });
    }
  }

  private static void checkFloor(Path directory, Floor floor, Findings findings) {
    Double noop = floor.noopOperationsPerSecond();
    Double bare = floor.bareExchangeOperationsPerSecond();
    findings.close(floor.noopShareOfBareExchangeRatio(), noop == null || bare == null ? null : Ratio.of(noop, bare),
        Relation.AMPLIFICATION, "floor.noopShareOfBareExchangeRatio", "its numerator over its denominator");
    for (LatencySummary latency : floor.latencies()) {
      PhaseChecks.checkAgainstLog(directory, latency, "floor.latencies " + latency.operation(), findings);
    }
    for (Phase phase : Objects.requireNonNullElse(floor.phases(), List.<Phase>of())) {
      phase.latencies().forEach(latency -> PhaseChecks.checkAgainstLog(
          directory, latency, "floor.phases " + phase.name() + " " + latency.operation(), findings));
    }
    for (Prediction each : floor.predictions()) {
      Prediction expected =
          Prediction.of(each.design(), each.floorNanosPerOperation(), each.bareNanosPerOperation(),
              each.achievedOperationsPerSecond());
      String place = "floor.predictions " + each.design();
      findings.close(each.predictedOperationsPerSecond(), expected.predictedOperationsPerSecond(),
          Relation.OPERATION_SUM, place + " predictedOperationsPerSecond", "1e9 over the sum of the costs");
      findings.close(each.achievedOverPredictedRatio(), expected.achievedOverPredictedRatio(), Relation.OPERATION_SUM,
          place + " achievedOverPredictedRatio", "its numerator over its denominator");
    }
  }
}
