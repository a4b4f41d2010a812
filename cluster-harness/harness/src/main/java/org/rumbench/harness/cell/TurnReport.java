package org.rumbench.harness.cell;

/// What a cell that takes turns tells its parent before it stops.
///
/// @param phase      the phase that it has reached
/// @param phaseNanos how long that phase has run by the cell's clock; 0 at the barrier before it
/// @param baseRate   the base rate that it was given, or that its own throughput suggests; 0 if there is none yet
/// @param sample     the turn that has ended; without meaning at a barrier
public record TurnReport(String phase, long phaseNanos, double baseRate, TurnSample sample) {
  /// The step that follows the drain: the cell writes its result, and the floor measures a bare exchange.
  public static final String EXIT = "exit";

  String encode() {
    return phase + ' ' + phaseNanos + ' ' + baseRate + ' ' + sample.encode();
  }

  static TurnReport decode(String line) {
    String[] parts = line.split(" ", 4);
    return new TurnReport(parts[0], Long.parseLong(parts[1]), Double.parseDouble(parts[2]), TurnSample.decode(parts[3]));
  }
}
