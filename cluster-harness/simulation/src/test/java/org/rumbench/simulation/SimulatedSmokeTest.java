package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Seeds;
import org.rumbench.simulation.SimulatedSmoke.Result;
import org.rumbench.storage.sim.DeviceModel;
import org.rumbench.storage.sim.HostModel;

class SimulatedSmokeTest {
  @Test
  void everyDesignKeepsWhatItAcknowledgedAndRepeatsItselfExactly() {
    Map<Long, String> seen = new TreeMap<>();
    for (EngineFactory factory : Designs.real()) {
      Seeds.of(2).forEach(seed -> {
        Result first = Designs.run(factory, seed);
        assertThat(first.violations()).as(first.line()).isEmpty();
        assertThat(first.background().flushes()).as(first.line()).isPositive();
        assertThat(first.background().isReorganising()).as(first.line()).isTrue();
        assertThat(first.background().failures()).as(first.line()).isZero();
        assertThat(first.failedOperations()).as("the outage shows: %s", first.line()).isPositive();
        assertThat(Designs.run(factory, seed)).isEqualTo(first);
        assertThat(seen.put(first.traceHash(), first.line())).as(first.line()).isNull();
      });
    }
    assertThat(seen).isNotEmpty();
  }

  @Test
  @Tag("deep")
  void faultsOnAModelledDeviceLoseNothingAndOneSeedHasOneHash() {
    HostModel host = HostModel.of(DeviceModel.CLOUD, 32 << 10);
    for (EngineFactory factory : Designs.real()) {
      Seeds.of(1).forEach(seed -> {
        Supplier<Result> run =
            () -> SimulatedSmoke.runOn(host, factory, seed, SimWorkload.halfAndHalf(seed, 200, 1_500, 1_000));
        Result first = run.get();

        assertThat(first.violations()).as(first.line()).isEmpty();
        assertThat(first.background().failures()).as(first.line()).isZero();
        assertThat(run.get()).isEqualTo(first);
      });
    }
  }

  @Test
  void testEnginesRunTooAndRepeatThemselves() {
    EngineFactory noop = Designs.named("noop");
    Seeds.of(2).forEach(seed -> assertThat(Designs.run(noop, seed)).isEqualTo(Designs.run(noop, seed)));
  }

  @Test
  void anEngineThatKeepsNothingOverAPowerCutIsCaught() {
    EngineFactory heap = Designs.named("stall");
    Seeds.pinned(2).forEach(seed -> {
      Result result = SimulatedSmoke.run(
          heap, SimulatedSmoke.scaledDown(heap), seed, SimWorkload.halfAndHalf(seed, 100, 600, 100),
          SimulatedSmoke.Scenario.OUTAGE, true);
      assertThat(result.violations())
          .as(result.line())
          .anySatisfy(line -> assertThat(line).contains("after the workload", "read nothing"))
          .allSatisfy(line -> assertThat(line).contains("was acknowledged"));
    });
  }

  /// One lost write of 300 keys is enough, so each design is caught by at least one of the seeds.
  @Test
  @Tag("deep")
  void aDesignWhoseDiskLiesAboutSyncsIsCaught() {
    for (EngineFactory factory : Designs.real()) {
      EngineFactory lying = new LyingDisk(factory);
      long caught = Seeds.pinned(2).filter(seed -> isCaught(lying, seed)).count();
      assertThat(caught).as(factory.name()).isPositive();
    }
  }

  private static boolean isCaught(EngineFactory lying, long seed) {
    try {
      return !Designs.run(lying, seed).isGood();
    } catch (IllegalStateException damaged) {
      assertThat(damaged).hasMessageContaining("not whole");
      return true;
    }
  }
}
