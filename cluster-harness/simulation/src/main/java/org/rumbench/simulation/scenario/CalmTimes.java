package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.rumbench.analysis.history.Span;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.simulation.SimCluster;

/// When every operation has to succeed: from some seconds after a change of the faults to the next one, if all that
/// lasts meanwhile affects so few nodes that every quorum can do without them. Slow disks are exempt, because
/// coordinators wait for them by design, and so are clocks that are off by about as much as replicas refuse.
final class CalmTimes {
  private static final long NANOS_PER_MILLI = 1_000_000;
  /// Leaves room for the permanent errors of two clocks.
  private static final long HARMLESS_SKEW_MILLIS = HybridTime.MAX_AHEAD_MILLIS - 3_000;

  private CalmTimes() {}

  /// The calm times of a load that begins at `startNanos` and ends at `endNanos`, if `absent` more nodes are impaired.
  static List<Span> of(
      Scenario scenario, FaultSchedule schedule, long startNanos, long endNanos, long graceNanos, int absent) {
    TreeSet<Long> changes = new TreeSet<>(Set.of(0L, (endNanos - startNanos) / NANOS_PER_MILLI));
    for (Fault fault : schedule.faults()) {
      changes.add(fault.beginMillis());
      changes.add(fault.endMillis());
    }
    long firstFaultMillis = schedule.faults().isEmpty() ? Long.MAX_VALUE : schedule.faults().getFirst().beginMillis();
    Deployment deployment = scenario.options().deployment();
    int spare = deployment.readsLocally()
        ? (Collections.min(deployment.replicasPerCentre()) - 1) / 2
        : scenario.replicas() - Math.max(readers(scenario), scenario.writeQuorum());
    List<Span> calm = new ArrayList<>();
    for (long change : changes) {
      Long next = changes.higher(change);
      long fromNanos = startNanos + change * NANOS_PER_MILLI + (change < firstFaultMillis ? 0 : graceNanos);
      if (next != null && startNanos + next * NANOS_PER_MILLI > fromNanos
          && impaired(schedule, change) <= spare - absent) {
        calm.add(new Span(fromNanos, startNanos + next * NANOS_PER_MILLI));
      }
    }
    return calm;
  }

  /// Replicas that a read needs.
  private static int readers(Scenario scenario) {
    int quorum = scenario.readQuorum();
    return scenario.readRepair() == ReadRepair.BLOCKING ? Math.max(quorum, scenario.replicas() - quorum + 1) : quorum;
  }

  /// Nodes that are impaired at a time, counting one end of a faulty link; more than there are if nothing is promised.
  private static int impaired(FaultSchedule schedule, long millis) {
    Set<String> nodes = new HashSet<>();
    long skewMillis = 0;
    for (Fault fault : schedule.faults()) {
      if (fault.isOnAt(millis)) {
        List<String> own = fault.targets().stream().filter(SimCluster::isNode).toList();
        switch (fault.kind()) {
          case CLIENT_RESTART -> {}
          case WALL_CLOCK -> skewMillis += Math.abs(fault.amount());
          case CUT, CUT_ONE_WAY, CLOG -> own.stream().limit(1).forEach(nodes::add);
          default -> {
            if (fault.kind() == Fault.Kind.SLOW_DISK || own.size() < fault.targets().size()) {
              return Integer.MAX_VALUE;
            }
            nodes.addAll(own);
          }
        }
      }
    }
    return skewMillis > HARMLESS_SKEW_MILLIS ? Integer.MAX_VALUE : nodes.size();
  }
}
