package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;

/// Five nodes with synced writes under reads and updates in equal parts, at about one operation per millisecond.
final class FixedScenarios {
  private static final int NODES = 5;
  private static final int IN_FLIGHT = 16;
  private static final int CHAOS_FAULTS = 64;

  private FixedScenarios() {}

  /// The seed chooses the lanes, and whether devices are modelled.
  static Scenario scenario(long seed, String design, int records, int operations) {
    RandomStream random = Entropy.of(seed).child("scenario").stream("fixed");
    Scenario.Options usual = Scenario.Options.DEFAULT;
    return new Scenario(seed, design, NODES, 3, 2, 2, ReadRepair.ASYNCHRONOUS, false, CoordinatorChoice.REPLICA,
        random.nextInt(3), Durability.SYNCED, 2_000, false, false, SlowReplicas.WAIT, true, false,
        VersionMode.LAST_WRITE_WINS, false, false, Collections.nCopies(NODES + 1, new Scenario.WallClock(0, 0)),
        new Scenario.Load(1, IN_FLIGHT, records, 1_000, IN_FLIGHT * 1_000, 50, 0, 0, false, operations),
        new Scenario.Options(usual.queuedRequests(), usual.hintAgeMillis(), false, null, usual.deployment(),
            usual.heartbeats(), null, random.nextInt(3) == 0, ReplicaTuning.NONE));
  }

  /// One node's power is off for the middle third.
  static List<Fault> outage(Scenario scenario) {
    long thirdMillis = Math.ceilDiv(scenario.load().operations(), 3);
    String node = SimCluster.owner(faults(scenario).nextInt(NODES));
    return List.of(new Fault(thirdMillis, 2 * thirdMillis, Fault.Kind.POWER_CUT, List.of(node), 0));
  }

  /// Overlapping power cuts and clogged links throughout.
  static List<Fault> chaos(Scenario scenario) {
    RandomStream random = faults(scenario);
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < CHAOS_FAULTS; i++) {
      long beginMillis = random.nextInt(scenario.load().operations());
      long endMillis = beginMillis + 1 + random.nextInt(Math.ceilDiv(scenario.load().operations(), 10));
      int id = random.nextInt(NODES);
      String other = SimCluster.owner((id + 1 + random.nextInt(NODES - 1)) % NODES);
      faults.add(random.nextInt(3) == 0
          ? new Fault(beginMillis, endMillis, Fault.Kind.CLOG, List.of(SimCluster.owner(id), other), 0)
          : new Fault(beginMillis, endMillis, Fault.Kind.POWER_CUT, List.of(SimCluster.owner(id)), 0));
    }
    return faults;
  }

  private static RandomStream faults(Scenario scenario) {
    return Entropy.of(scenario.seed()).child("scenario").stream("faults");
  }
}
