package org.rumbench.harness.cell;

/// What the parent sends to a stopped cell to give it a turn.
///
/// @param untilNanos the time of its phase at which the turn ends
/// @param baseRate   the base rate for all cells; 0 if there is none yet
public record TurnToken(long untilNanos, double baseRate) {
  /// Tells the cell to end with what it has measured.
  public static final TurnToken END = new TurnToken(-1, 0);

  /// Tells the cell to end its phase, and to run until the barrier before the next.
  public static final TurnToken END_OF_PHASE = new TurnToken(-2, 0);

  String encode() {
    return untilNanos + " " + baseRate;
  }

  static TurnToken decode(String line) {
    String[] parts = line.split(" ", -1);
    return new TurnToken(Long.parseLong(parts[0]), Double.parseDouble(parts[1]));
  }
}
