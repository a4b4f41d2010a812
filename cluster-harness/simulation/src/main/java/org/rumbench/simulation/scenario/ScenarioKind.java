package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.Locale;
import org.rumbench.engine.EngineFactory;

/// The families of scenarios that a seed can be drawn from.
public enum ScenarioKind {
  /// Any cluster of fixed members under any faults.
  ANY,
  /// The same with requests of the level STRONG.
  STRONG,
  /// Nodes also join, leave and are replaced; a third of the seeds use the level STRONG.
  MEMBERSHIP,
  /// The same with TTLs, long absences and purges of tombstones.
  PURGE;

  /// A search of this many seeds meets everything that [#missingFrom] asks for.
  private static final int LONG_SEARCH_SEEDS = 100;

  /// As it is written on the command line.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// The scenario of a seed, with one of `designs`.
  public Scenario draw(long seed, List<EngineFactory> designs) {
    Scenario drawn = ScenarioDraw.scenario(seed, designs);
    return switch (this) {
      case ANY -> drawn;
      case STRONG -> drawn.strong();
      case MEMBERSHIP -> MembershipDraw.scenario(drawn);
      case PURGE -> MembershipDraw.scenario(drawn).purging();
    };
  }

  /// What a search of so many drawn seeds must have met to prove anything, but did not.
  public List<String> missingFrom(Coverage coverage, long seeds) {
    List<Coverage.Event> required = switch (this) {
      case ANY, STRONG -> List.of();
      case MEMBERSHIP -> List.of(Coverage.Event.FINISHED_CHANGES, Coverage.Event.ABORTED_CHANGES);
      case PURGE -> List.of(Coverage.Event.FINISHED_CHANGES, Coverage.Event.PURGES);
    };
    return required.stream().filter(event -> seeds >= LONG_SEARCH_SEEDS && coverage.count(event) == 0)
        .map(Coverage.Event::text).toList();
  }
}
