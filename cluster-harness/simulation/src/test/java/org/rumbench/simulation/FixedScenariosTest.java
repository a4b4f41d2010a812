package org.rumbench.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.history.Violation;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Seeds;
import org.rumbench.simulation.scenario.Coverage.Event;
import org.rumbench.simulation.scenario.ScenarioKind;
import org.rumbench.simulation.scenario.ScenarioRun.Result;

class FixedScenariosTest {
  @Test
  @Tag("deep")
  void everyDesignKeepsWhatItAcknowledgedAndRepeatsItselfExactly() {
    Map<Long, String> seen = new TreeMap<>();
    for (EngineFactory factory : Designs.real()) {
      Seeds.of(2).forEach(seed -> {
        Result first = Designs.run(factory, seed);
        assertThat(first.violations()).as(first.line()).isEmpty();
        assertThat(first.coverage().count(Event.FLUSHES)).as(first.line()).isPositive();
        assertThat(first.coverage().count(Event.COMPACTIONS)).as(first.line()).isPositive();
        assertThat(first.coverage().count(Event.ENGINE_FAILURES)).as(first.line()).isZero();
        assertThat(first.notDone()).as("the outage shows: %s", first.line()).isPositive();
        assertThat(Designs.run(factory, seed)).isEqualTo(first);
        assertThat(seen.put(first.traceHash(), first.line())).as(first.line()).isNull();
      });
    }
    assertThat(seen).isNotEmpty();
  }

  @Test
  @Tag("deep")
  void faultsOnAModelledDeviceLoseNothingAndOneSeedHasOneHash() {
    for (EngineFactory factory : Designs.real()) {
      Seeds.of(1).forEach(from -> {
        long seed = LongStream.iterate(from, each -> each + 1)
            .filter(each -> ScenarioKind.CHAOS.draw(each, List.of(factory)).options().hasDevice()).findFirst().orElseThrow();
        Supplier<Result> run = () -> Designs.run(ScenarioKind.CHAOS, factory, seed, 200, 1_500);
        Result first = run.get();

        assertThat(first.violations()).as(first.line()).isEmpty();
        assertThat(first.coverage().count(Event.ENGINE_FAILURES)).as(first.line()).isZero();
        assertThat(run.get()).isEqualTo(first);
      });
    }
  }

  @Test
  void everyRecordIsLoadedAndThenHalfOfTheOperationsWrite() {
    Result result = Designs.run(ScenarioKind.OUTAGE, Designs.named("bitcask"), 7, 50, 2_000);
    long keys = result.coverage().count(Event.KEYS);

    assertThat(keys).isGreaterThanOrEqualTo(50);
    assertThat(result.operations()).as("load, mix, fresh keys and two reads of each key").isEqualTo(50 + 2_000 + 8 + 2 * keys);
    assertThat(result.coverage().count(Event.READS) - 2 * keys).isBetween(900L, 1_100L);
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
      Result result = Designs.runSmall(heap, seed);
      assertThat(result.violations()).as(result.line()).extracting(Violation::rule).contains("durability", "survival")
          .doesNotContain("whole");
    });
  }

  /// One lost write of 300 keys is enough, so each design is caught by at least one of the seeds.
  @Test
  @Tag("deep")
  void aDesignWhoseDiskLiesAboutSyncsIsCaught() {
    for (EngineFactory factory : Designs.real()) {
      EngineFactory lying = new LyingDisk(factory);
      long caught = Seeds.pinned(2).filter(seed -> Designs.run(lying, seed).violations().stream()
          .anyMatch(broken -> !broken.rule().equals("whole") || broken.text().contains("not whole"))).count();
      assertThat(caught).as(factory.name()).isPositive();
    }
  }
}
