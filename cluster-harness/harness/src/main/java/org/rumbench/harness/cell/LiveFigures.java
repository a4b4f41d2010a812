package org.rumbench.harness.cell;

/// What a cell is doing at present, sent to its parent once a second and kept nowhere.
///
/// @param phase               name of the phase
/// @param isSettling          no operations are sent, because background work is waited for
/// @param share               of the phase that is done, 0 to 1; 0 also means that there are no figures yet
/// @param operationsPerSecond operations that ended well in the latest second
/// @param p99Nanos            their response time; 0 when there were none
/// @param baseRate            the base rate in op/s that its study has chosen for all designs; 0 until then
public record LiveFigures(
    String phase, boolean isSettling, double share, long operationsPerSecond, long p99Nanos, double baseRate) {
  /// Without a base rate.
  public LiveFigures(String phase, boolean isSettling, double share, long operationsPerSecond, long p99Nanos) {
    this(phase, isSettling, share, operationsPerSecond, p99Nanos, 0);
  }

  /// At the begin of a phase.
  public static LiveFigures begin(String phase) {
    return new LiveFigures(phase, false, 0, 0, 0);
  }

  /// The same when more is done.
  LiveFigures at(double share) {
    return new LiveFigures(phase, isSettling, share, operationsPerSecond, p99Nanos);
  }

  /// The same while background work is waited for.
  LiveFigures settling() {
    return new LiveFigures(phase, true, share, operationsPerSecond, p99Nanos);
  }

  LiveFigures withBaseRate(double chosen) {
    return new LiveFigures(phase, isSettling, share, operationsPerSecond, p99Nanos, chosen);
  }

  /// As one line.
  String encode() {
    return phase + ' ' + isSettling + ' ' + share + ' ' + operationsPerSecond + ' ' + p99Nanos + ' ' + baseRate;
  }

  /// Reads what [#encode] wrote.
  static LiveFigures decode(String line) {
    String[] parts = line.split(" ", -1);
    return new LiveFigures(parts[0], Boolean.parseBoolean(parts[1]), Double.parseDouble(parts[2]),
        Long.parseLong(parts[3]), Long.parseLong(parts[4]), Double.parseDouble(parts[5]));
  }
}
