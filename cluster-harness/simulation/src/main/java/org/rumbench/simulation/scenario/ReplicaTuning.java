package org.rumbench.simulation.scenario;

import org.rumbench.cluster.ReadPolicy;
import org.rumbench.runtime.RandomStream;

/// The settings of a scenario that change the timing of replicas, and must change no guarantee.
///
/// @param readPolicy    applies unless the scenario's reads ask all replicas
/// @param jitterPercent applies unless the engines are miniature, whose sizes cannot shrink
/// @param extraLanes    further read lanes, if the scenario has one
public record ReplicaTuning(ReadPolicy readPolicy, int jitterPercent, int extraLanes) {
  /// The defaults of a cluster.
  static final ReplicaTuning NONE = new ReplicaTuning(ReadPolicy.of(ReadPolicy.Kind.ASK_R), 0, 0);

  static ReplicaTuning draw(RandomStream random) {
    ReadPolicy policy = switch (random.nextInt(6)) {
      case 0 -> ReadPolicy.of(ReadPolicy.Kind.FASTEST);
      case 1 -> new ReadPolicy(ReadPolicy.Kind.SPECULATIVE, 50 + random.nextInt(50), 0);
      case 2 -> new ReadPolicy(ReadPolicy.Kind.SPECULATIVE, ReadPolicy.DEFAULT_PERCENTILE, 50L << random.nextInt(10));
      default -> NONE.readPolicy;
    };
    return new ReplicaTuning(policy, random.nextBoolean() ? 0 : 1 + random.nextInt(50), random.nextInt(4));
  }

  @Override
  public String toString() {
    return readPolicy + ", jitter of " + jitterPercent + " %, " + extraLanes + " extra lanes";
  }
}
