package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;

/// Scenarios that once failed. Those that are written out outlive changes to the draw.
class RegressionScheduleTest {
  private static final Scenario SEED_820118 = new Scenario(
      820118, "size-tiered", 7, 3, 2, 2, ReadRepair.BLOCKING, false, CoordinatorChoice.ROUND_ROBIN, 2,
      Durability.BUFFERED, 2_000, false, false, SlowReplicas.WAIT, true, false, VersionMode.LAST_WRITE_WINS, false,
      false,
      clocks(8, 109, -5, -118, 15, -28, -6, 135, -2, -145, 6, 30, -16, -53, -3, 192, -16, 11, -6, 33, 12, -79),
      new Scenario.Load(4, 3, 64, 40, 20_000, 51, 15, 10, false), Scenario.Options.DEFAULT);

  private static List<Scenario.WallClock> clocks(int... offsetsAndDrifts) {
    return IntStream.range(0, offsetsAndDrifts.length / 2)
        .mapToObj(i -> new Scenario.WallClock(offsetsAndDrifts[2 * i], offsetsAndDrifts[2 * i + 1])).toList();
  }

  private static Coverage run(String... schedule) {
    ScenarioRun.Result result =
        new SeedJudge().run(SEED_820118, FaultSchedule.parse(List.of(schedule), SEED_820118.owners()));
    assertThat(result.violations()).as(result.line()).isEmpty();
    return result.coverage();
  }

  /// Seed 820118: the refused put was kept as a hint, came within the accepted minute and hid acknowledged puts.
  @Test
  void aPutRefusedForItsClockDoesNotReturnAsAHint() {
    Coverage coverage = run(
        "879 7162 wall-clock client-3 63304",
        "3286 3354 clog node-1 client-1",
        "3841 7102 isolate node-0",
        "6382 7232 isolate node-0",
        "7201 12851 isolate node-6");
    assertThat(coverage.count(Coverage.Event.CLOCK_REFUSALS)).isPositive();
    assertThat(coverage.count(Coverage.Event.REFUSED_PUTS_READ)).isZero();
  }

  @Test
  void oneHostWithAWrongClockAffectsOnlyTheKeysItWrote() {
    Coverage coverage = run("1000 1500 wall-clock node-0 600000", "1000 1500 wall-clock client-0 600000");
    assertThat(coverage.count(Coverage.Event.FUTURE_KEYS)).isBetween(1L, 32L);
  }

  private static void replay(ScenarioKind family, long seed) {
    SeedJudge judge = new SeedJudge() {
      @Override
      ScenarioKind kind() {
        return family;
      }
    };
    assertThat(judge.apply(seed)).as("seed %d", seed).isEmpty();
  }

  @Test
  void blockingReadRepairDoesNotCountACopyWhoseFsyncFailed() {
    replay(ScenarioKind.ANY, 39_004_991);
  }

  @Test
  @Tag("deep")
  void aSlowDiskRecoversAndAFutureKeyBlocksNoOtherWhenItsTimeNears() {
    replay(ScenarioKind.ANY, 49_104_447);
    replay(ScenarioKind.STRONG, 49_200_795);
  }

  @Test
  @Tag("deep")
  void writesOfAnEarlierEpochReachASuccessorAndOutliveALeavingReplica() {
    replay(ScenarioKind.MEMBERSHIP, 49_301_999);
    replay(ScenarioKind.MEMBERSHIP, 49_302_045);
  }

  @Test
  @Tag("deep")
  void checksAllowForLateStallDetectionPausedObserversAndJoinHandshakes() {
    replay(ScenarioKind.ANY, 39_000_034);
    replay(ScenarioKind.ANY, 39_001_259);
    replay(ScenarioKind.PURGE, 43_001_504);
  }
}
