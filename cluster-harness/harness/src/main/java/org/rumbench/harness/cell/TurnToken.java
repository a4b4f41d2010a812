package org.rumbench.harness.cell;

import org.rumbench.study.TurnVerdict;

/// What the parent sends to a stopped cell to give it a turn.
///
/// @param untilNanos the time of its phase at which the turn ends
/// @param baseRate   the base rate for all cells; 0 if there is none yet
/// @param verdict    on the cell's previous turn
public record TurnToken(long untilNanos, double baseRate, TurnVerdict verdict) {
  /// Tells the cell to end with what it has measured.
  public static final TurnToken END = new TurnToken(-1, 0);

  /// Tells the cell to end its phase, and to run until the barrier before the next.
  public static final TurnToken END_OF_PHASE = new TurnToken(-2, 0);

  /// A token that drops no round.
  public TurnToken(long untilNanos, double baseRate) {
    this(untilNanos, baseRate, TurnVerdict.KEEP_ALL);
  }

  /// This token with another verdict.
  public TurnToken with(TurnVerdict other) {
    return new TurnToken(untilNanos, baseRate, other);
  }

  boolean endsPhase() {
    return untilNanos == END_OF_PHASE.untilNanos;
  }

  String encode() {
    return untilNanos + " " + baseRate + " " + verdict.round() + " " + verdict.worstKept();
  }

  static TurnToken decode(String line) {
    String[] parts = line.split(" ", -1);
    return new TurnToken(Long.parseLong(parts[0]), Double.parseDouble(parts[1]),
        new TurnVerdict(TurnVerdict.Round.valueOf(parts[2]), TurnVerdict.Round.valueOf(parts[3])));
  }
}
