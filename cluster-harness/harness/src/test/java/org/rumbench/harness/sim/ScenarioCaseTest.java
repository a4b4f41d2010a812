package org.rumbench.harness.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.StorageEngine;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.Step;
import org.rumbench.simulation.scenario.Scenario;
import org.rumbench.simulation.scenario.ScenarioKind;

class ScenarioCaseTest {
  private static ScenarioCase.Verdict run(ScenarioKind kind, EngineFactory design, long seed, boolean isTwice) {
    Scenario scenario = kind.draw(seed, List.of(design), 100, 600);
    return new ScenarioCase(scenario, kind.faults(scenario), design, isTwice).run();
  }

  @Test
  @Tag("deep")
  void eachDesignRepeatsItselfAndSeedsDiffer() {
    Set<String> seen = new TreeSet<>();
    for (EngineFactory factory : Engines.all()) {
      if (factory.isTestEngine()) {
        continue;
      }
      for (long seed : Seeds.pinned(2).toArray()) {
        ScenarioCase.Verdict verdict = run(ScenarioKind.OUTAGE, factory, seed, true);

        assertThat(verdict.isGood()).as("%s", verdict.lines()).isTrue();
        assertThat(verdict.lines()).singleElement().asString()
            .contains("seed " + seed + " trace ", factory.name(), "no violations");
        String hash = verdict.lines().getFirst().replaceAll(".* trace ([0-9a-f]{16}) .*", "$1");
        // Designs that differ by a policy do the same as long as nothing is merged; the seeds of one never do.
        assertThat(seen.add(factory.name() + " " + hash)).as(hash).isTrue();
      }
    }
    assertThat(seen).hasSizeGreaterThanOrEqualTo(8);
  }

  @Test
  void aClusterThatNeverGetsWholeIsAVerdict() {
    ScenarioCase.Verdict verdict = run(ScenarioKind.CHAOS, new Unopenable(Engines.named("bitcask")), 1, false);

    assertThat(verdict.isGood()).isFalse();
    assertThat(verdict.lines()).filteredOn(line -> line.contains("BROKEN")).singleElement().asString()
        .contains("not whole", "no such luck").doesNotContain("\n");
  }

  @Test
  void aTestEngineIsNotHeldToItsWrites() {
    assertThat(run(ScenarioKind.OUTAGE, Engines.named("stall"), 1, true).isGood()).isTrue();
  }

  /// A design that cannot open its files.
  private record Unopenable(EngineFactory design) implements EngineFactory {
    @Override
    public String name() {
      return design.name();
    }

    @Override
    public String summary() {
      return design.summary();
    }

    @Override
    public Set<Capability> capabilities() {
      return design.capabilities();
    }

    @Override
    public List<OptionSpec> options() {
      return design.options();
    }

    @Override
    public OpenJob open(EngineContext context) {
      return new OpenJob() {
        @Override
        public String name() {
          return "open";
        }

        @Override
        public Step step(long budgetBytes) {
          throw new IllegalStateException("no such luck");
        }

        @Override
        public StorageEngine engine() {
          throw new IllegalStateException("never open");
        }
      };
    }
  }
}
