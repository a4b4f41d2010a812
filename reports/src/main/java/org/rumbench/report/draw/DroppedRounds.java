package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;

/// Consecutive rounds that were dropped, as a shaded band on an axis of time.
public record DroppedRounds(double beginSeconds, double endSeconds) {
  /// Their entry in a legend.
  public static final Figures.Key KEY = new Figures.Key("bar dropped", "dropped rounds, not in the table");

  /// See [PhaseTurns].
  private static final double ROUND_SECONDS = 0.25;

  /// Those of a phase that begins at `startSeconds` on the axis.
  public static List<DroppedRounds> of(Phase phase, double startSeconds) {
    PhaseTurns turns = phase.turns();
    List<DroppedRounds> bands = new ArrayList<>();
    int next = -1;
    for (int round : turns == null ? List.<Integer>of() : turns.droppedRounds()) {
      double beginSeconds = round == next ? bands.removeLast().beginSeconds : startSeconds + round * ROUND_SECONDS;
      next = round + 1;
      bands.add(new DroppedRounds(beginSeconds, startSeconds + next * ROUND_SECONDS));
    }
    return bands;
  }

  void draw(Svg svg, Scale x, double top, double bottom) {
    double left = x.at(beginSeconds);
    svg.rectangle("dropped", left, top, x.at(endSeconds) - left, bottom - top, "");
  }
}
