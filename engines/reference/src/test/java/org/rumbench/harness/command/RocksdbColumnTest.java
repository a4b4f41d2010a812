package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.rumbench.harness.cell.PreparedStore;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.run.PlanText;

/// The terms on which RocksDB joins `ycsb-suite`.
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
@ExtendWith(LargeMachine.class)
@Tag("deep")
class RocksdbColumnTest {
  private static final String DESIGN = "rocksdb-leveled";

  private static ExperimentPlan plan(Map<String, String> settings) {
    Map<String, String> given = new HashMap<>(Map.of("target", "embedded", "points", "a,b,c,d,e,f"));
    given.putAll(settings);
    return ExperimentPlan.of(
        ExperimentFile.find("ycsb-suite", Path.of("../../workloads/experiments")), given, Engines.all());
  }

  private static List<Turns.Group> groups(String key, String value) {
    return Turns.groups(plan(
        Map.of("storage", "direct-reads", "engines", "leveled," + DESIGN, "points", "a", key, value))
        .withoutAgeing().cells());
  }

  @Test
  void itTakesTurnsOnlyWhileItStartsItsWriteback() {
    assertThat(groups("jvm.heapMiB", "256")).singleElement().matches(Turns.Group::isInTurns);
    assertThat(groups("engine." + DESIGN + ".writebackBytes", "0").getFirst().obstacle()).contains("another's turn");
  }

  @Test
  void tunedGetsShareTheTurnsOfThePointThatAsksForTheDriversCost() {
    ExperimentPlan plan = ExperimentPlan.of(
        ExperimentFile.find("engines-vs-rocksdb", Path.of("../../workloads/experiments")),
        Map.of("points", "read-100,read-100-tuned", "run.repeats", "1"), Engines.all());

    assertThat(Turns.groups(plan.cells())).singleElement().matches(Turns.Group::isInTurns);
  }

  @Test
  void itHasTheSizesOfOurLeveledTree() {
    Map<String, String> settings = plan(Map.of()).cells().getFirst().configuration().texts();

    for (String option : List.of("memtableBytes", "maxImmutableMemtables", "baseLevelBytes", "tableBytes")) {
      assertThat(settings).containsEntry("engine." + DESIGN + "." + option, settings.get("engine.leveled." + option));
    }
  }

  @Test
  void underAnotherNameItHasTheSameTerms() {
    ExperimentPlan named = plan(Map.of("engines", "leveled,mine", "engine.mine.design", DESIGN));
    ExperimentPlan plain = plan(Map.of("engines", "leveled," + DESIGN));
    PlannedCell cell = named.cells().stream().filter(each -> each.design().equals("mine")).toList().getLast();

    assertThat(cell.configuration().under("engine.mine.")).containsAllEntriesOf(
        plain.cells().getLast().configuration().under("engine." + DESIGN + "."));
    assertThat(named.cells()).map(PlannedCell::script)
        .isEqualTo(plain.cells().stream().map(PlannedCell::script).toList());
    assertThat(named.notices()).isEqualTo(plain.notices());
    assertThat(PreparedStore.immutableFiles(cell)).isPresent();
  }

  @Test
  void aSimulationOmitsItWithANotice() {
    ExperimentPlan plan = plan(Map.of("target", "simulated", "device", "nvme"));

    assertThat(plan.designs()).hasSize(4).doesNotContain(DESIGN);
    assertThat(plan.notices()).contains(DESIGN + " is skipped: it cannot be simulated");
  }

  @Test
  void itsCacheFollowsTheBudgetAndNotTheSizes() {
    Configuration settings =
        plan(Map.of("memory.budgetMiB", "128", "memory.sizesMiB", "64")).cells().getFirst().configuration();

    assertThat(settings.longOf("engine." + DESIGN + ".blockCacheBytes")).isBetween(120L << 20, 128L << 20);
  }

  @Test
  void aGivenBlockCacheHoldsOnlyBlocks() {
    ExperimentPlan plan = plan(Map.of("engines", "rocksdb-blobdb", "engine.rocksdb-blobdb.blockCacheBytes", "1m"));

    assertThat(plan.base().texts()).containsEntry("engine.rocksdb-blobdb.sharedCache", "false");
    assertThat(plan.notices()).anyMatch(notice -> notice.contains("caches no blobs"));
  }

  /// This run has taken 20.4 GB.
  @Test
  void theDiskForecastOfTheGigabyteIsEnoughAndWithinThirtyPercent() {
    assertThat(PlanText.lines(plan(Map.of("workload.dataBytes", "1GB", "points", "a,c,e"))))
        .anyMatch(line -> line.matches("disk: about 2[1-6] GB.*"));
  }
}
