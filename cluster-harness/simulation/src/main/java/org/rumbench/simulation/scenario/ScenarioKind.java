package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;

/// The families of scenarios that a seed can be drawn from.
public enum ScenarioKind {
  /// A fixed cluster, in which one node loses its power and restarts.
  OUTAGE,
  /// The same cluster under continual power cuts and clogged links.
  CHAOS,
  /// Any cluster under any faults. Its members are fixed, but a node that a lasting fault fails is replaced.
  ANY,
  /// Fixed members with requests of the level STRONG.
  STRONG,
  /// Nodes also join, leave and are replaced; a third of the seeds use the level STRONG.
  MEMBERSHIP,
  /// The same with TTLs, long absences and purges of tombstones.
  PURGE;

  /// A search of this many seeds meets everything that [#missingFrom] asks for.
  private static final int LONG_SEARCH_SEEDS = 100;
  /// The same for [#ANY], which has lasting faults in fewer seeds.
  private static final int LONG_ANY_SEARCH_SEEDS = 500;

  /// As it is written on the command line.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether cluster and load are fixed, and the user chooses the design and the size.
  public boolean isFixed() {
    return this == OUTAGE || this == CHAOS;
  }

  /// The scenario of a seed, with one of `designs`.
  public Scenario draw(long seed, List<EngineFactory> designs) {
    return draw(seed, designs, 300, 2_000);
  }

  /// The same; the sizes are for the kinds that are [#isFixed].
  public Scenario draw(long seed, List<EngineFactory> designs, int records, int operations) {
    Scenario drawn = ScenarioDraw.scenario(seed, designs);
    return switch (this) {
      case OUTAGE, CHAOS -> FixedScenarios.scenario(seed, drawn.design(), records, operations);
      case ANY -> ScenarioDraw.allowsLastingFaults(drawn) ? drawn.withDeployment(Deployment.ELASTIC) : drawn;
      case STRONG -> drawn.strong();
      case MEMBERSHIP -> MembershipDraw.scenario(drawn);
      case PURGE -> MembershipDraw.scenario(drawn).purging();
    };
  }

  /// What goes wrong in a scenario of this kind.
  public FaultSchedule faults(Scenario scenario) {
    return switch (this) {
      case OUTAGE -> new FaultSchedule(FixedScenarios.outage(scenario));
      case CHAOS -> new FaultSchedule(FixedScenarios.chaos(scenario));
      case ANY -> ScenarioDraw.faultsWithoutChanges(scenario);
      case STRONG, MEMBERSHIP, PURGE -> ScenarioDraw.faults(scenario);
    };
  }

  /// What a search of so many drawn seeds with all designs must have met to prove anything, but did not.
  public List<String> missingFrom(Coverage coverage, long seeds) {
    return missingFrom(coverage, seeds, true);
  }

  /// The same. Lasting faults are required only with all designs: one may never read a file, or skip no bad block.
  public List<String> missingFrom(Coverage coverage, long seeds, boolean hasAllDesigns) {
    List<Coverage.Event> changes = switch (this) {
      case OUTAGE, CHAOS, ANY, STRONG -> List.of();
      case MEMBERSHIP -> List.of(Coverage.Event.FINISHED_CHANGES, Coverage.Event.ABORTED_CHANGES);
      case PURGE -> List.of(Coverage.Event.FINISHED_CHANGES, Coverage.Event.PURGES);
    };
    List<Coverage.Event> lasting = switch (this) {
      case OUTAGE, CHAOS, STRONG -> List.of();
      case ANY -> List.of(Coverage.Event.BAD_BLOCKS, Coverage.Event.QUOTA_HITS, Coverage.Event.FUTURE_RECORDS);
      case MEMBERSHIP, PURGE ->
          List.of(Coverage.Event.BAD_BLOCKS, Coverage.Event.REFILLS, Coverage.Event.QUOTA_HITS, Coverage.Event.FUTURE_RECORDS);
    };
    int longSeeds = this == ANY ? LONG_ANY_SEARCH_SEEDS : LONG_SEARCH_SEEDS;
    return Stream.concat(changes.stream(), lasting.stream().filter(_ -> hasAllDesigns))
        .filter(event -> seeds >= longSeeds && coverage.count(event) == 0).map(Coverage.Event::text).toList();
  }
}
