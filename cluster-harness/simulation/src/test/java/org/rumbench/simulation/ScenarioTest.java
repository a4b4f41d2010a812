package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Seeds;
import org.rumbench.simulation.scenario.Coverage;
import org.rumbench.simulation.scenario.Fault;
import org.rumbench.simulation.scenario.FaultSchedule;
import org.rumbench.simulation.scenario.Scenario;
import org.rumbench.simulation.scenario.ScenarioDraw;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.scenario.ScenarioRun;

@Tag("deep")
class ScenarioTest {
  private static final Set<String> OWNERS = Set.of("node-0", "node-1", "client-0");

  private static ScenarioRun.Result run(long seed, EngineFactory design) {
    Scenario scenario = ScenarioDraw.scenario(seed, List.of(design));
    return ScenarioRun.run(scenario, ScenarioDraw.faults(scenario), design);
  }

  @Test
  void oneSeedGivesOneRun() {
    EngineFactory design = Designs.named("leveled");
    Seeds.of(2).forEach(seed -> {
      ScenarioRun.Result first = run(seed, design);
      assertThat(first.operations()).as(first.line()).isGreaterThan(100);
      assertThat(first.violations()).isEmpty();
      assertThat(run(seed, design)).isEqualTo(first);
    });
  }

  @Test
  void aRunWithMembershipChangesRepeatsItself() {
    EngineFactory design = Designs.named("bitcask");
    Seeds.of(1).forEach(seed -> {
      Scenario scenario = ScenarioKind.MEMBERSHIP.draw(seed, List.of(design));
      ScenarioRun.Result first = ScenarioRun.run(scenario, ScenarioDraw.faults(scenario), design);
      assertThat(first.violations()).as(first.line()).isEmpty();
      assertThat(ScenarioRun.run(scenario, first.faults(), design)).isEqualTo(first);
    });
  }

  @Test
  void aLongSearchWithoutMembershipChangesFails() {
    assertThat(ScenarioKind.MEMBERSHIP.missingFrom(new Coverage(), 100))
        .containsExactly("membership changes finished", "membership changes aborted", "bad blocks read",
            "bad blocks refilled by a repair", "nodes that ran out of space under a quota", "records stored a year ahead");
    assertThat(ScenarioKind.MEMBERSHIP.missingFrom(new Coverage(), 1)).isEmpty();
  }

  @Test
  void aLongSearchNeedsTheLastingFaultsUnlessItsDesignsWereChosen() {
    assertThat(ScenarioKind.ANY.missingFrom(new Coverage(), 100)).isEmpty();
    assertThat(ScenarioKind.ANY.missingFrom(new Coverage(), 500))
        .containsExactly("bad blocks read", "nodes that ran out of space under a quota", "records stored a year ahead");
    assertThat(ScenarioKind.ANY.missingFrom(new Coverage(), 500, false)).isEmpty();
    assertThat(ScenarioKind.MEMBERSHIP.missingFrom(new Coverage(), 500, false))
        .containsExactly("membership changes finished", "membership changes aborted");
  }

  @Test
  void anyAddsLastingFaultsToThoseOfFixedMembersAndSurvivesEach() {
    EngineFactory design = Designs.named("leveled");
    Map<Fault.Kind, Coverage.Event> unmet = new TreeMap<>(Map.of(Fault.Kind.BAD_BLOCK, Coverage.Event.BAD_BLOCKS,
        Fault.Kind.DISK_QUOTA, Coverage.Event.QUOTA_HITS, Fault.Kind.FUTURE_VERSION, Coverage.Event.FUTURE_RECORDS));
    Seeds.pinned(200).forEach(seed -> {
      Scenario scenario = ScenarioKind.ANY.draw(seed, List.of(design));
      FaultSchedule faults = ScenarioKind.ANY.faults(scenario);
      assertThat(faults.faults()).containsAll(ScenarioDraw.faults(ScenarioDraw.scenario(seed, List.of(design))).faults());
      if (faults.faults().stream().anyMatch(fault -> unmet.containsKey(fault.kind()))) {
        ScenarioRun.Result result = ScenarioRun.run(scenario, faults, design);
        assertThat(result.violations()).as(result.line()).isEmpty();
        unmet.values().removeIf(event -> result.coverage().count(event) > 0);
      }
    });
    assertThat(unmet).isEmpty();
  }

  @Test
  void aSeedDrawsTheSameClusterForEveryDesignAndEveryFaultIsDrawn() {
    Set<Fault.Kind> kinds = new TreeSet<>();
    Seeds.pinned(200).forEach(seed -> {
      Scenario one = ScenarioDraw.scenario(seed, List.of(Designs.named("leveled")));
      Scenario all = ScenarioDraw.scenario(seed, Designs.real());
      assertThat(one.clocks()).isEqualTo(all.clocks());
      assertThat(ScenarioDraw.faults(one)).isEqualTo(ScenarioDraw.faults(all));
      for (ScenarioKind kind : ScenarioKind.values()) {
        Scenario scenario = kind.draw(seed, List.of(Designs.named("leveled")));
        FaultSchedule drawn = kind.faults(scenario);
        drawn.faults().forEach(fault -> kinds.add(fault.kind()));
        assertThat(FaultSchedule.parse(drawn.lines(), scenario.owners())).isEqualTo(drawn);
      }
    });
    assertThat(kinds).containsExactly(Fault.Kind.values());
  }

  @Test
  void everyVersionModeIsDrawnAndLastWriteWinsMostOften() {
    Map<VersionMode, Long> drawn = Seeds.pinned(200)
        .mapToObj(seed -> ScenarioDraw.scenario(seed, Designs.real()).versionMode())
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    assertThat(drawn).containsOnlyKeys(VersionMode.values());
    assertThat(drawn.get(VersionMode.LAST_WRITE_WINS)).isGreaterThan(100);
  }

  @Test
  void aScheduleIsReadBackFromItsText() {
    Seeds.of(50).forEach(seed -> {
      Scenario scenario = ScenarioDraw.scenario(seed, Designs.real());
      FaultSchedule drawn = ScenarioDraw.faults(scenario);
      assertThat(FaultSchedule.parse(drawn.lines(), scenario.owners())).isEqualTo(drawn);
    });
    assertThat(FaultSchedule.parse(List.of("# nothing", ""), OWNERS).faults()).isEmpty();
  }

  @Test
  void badTextIsRefusedWithItsLine() {
    for (String bad : List.of(
        "x", "1 2 pause", "1 2 rain node-0", "1 1 pause node-0", "-1 2 pause node-0", "1 2 pause node-7",
        "1 2 pause client-0", "1 2 cut node-0", "1 2 cut node-0 node-0", "1 2 pause node-0 5", "1 2 slow-disk node-0",
        "1 2 slow-disk node-0 0", "1 2 wall-clock node-0 many", "one 2 pause node-0", "1 2 client-restart node-0",
        "1 2 leave client-0", "1 2 partition")) {
      assertThatThrownBy(() -> FaultSchedule.parse(List.of("", bad), OWNERS)).as(bad)
          .isInstanceOf(IllegalArgumentException.class).hasMessageStartingWith("line 2: ").hasMessageNotContaining("\n");
    }
  }

  @Test
  void aDeleteThatIsTreatedAsAbsenceIsCaughtAsALoss() {
    EngineFactory forgetting = new ForgottenDeletes(Designs.named("bitcask"));
    long caught = Seeds.pinned(8).filter(seed -> run(seed, forgetting).violations().stream()
        .anyMatch(violation -> violation.rule().equals("loss") && violation.text().contains("later delete"))).count();
    assertThat(caught).isPositive();
  }

  /// Everybody's power is cut at the end of each run.
  @Test
  void aDesignWhoseDiskLiesAboutSyncsIsCaught() {
    EngineFactory lying = new LyingDisk(Designs.named("leveled"));
    long caught = Seeds.pinned(4).filter(seed -> !run(seed, lying).violations().isEmpty()).count();
    assertThat(caught).isPositive();
  }
}
