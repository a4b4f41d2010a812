package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.simulation.SimCluster;

/// Looks at what nodes make of each other. A node is suspected only where a fault keeps the observer from hearing it, and
/// down only where that holds for two observers; that an observer stood still itself is no reason.
///
/// It looks regularly, and after every event while a node that stood still goes on: what that one then takes for silence is
/// over with the next message that it reads.
final class SuspicionWatch {
  private static final long INTERVAL_NANOS = 50_000_000;
  private static final long NANOS_PER_MILLI = 1_000_000;
  /// After a fault connections may be a while in coming back.
  private static final long GRACE_MILLIS = 8_000;
  /// Who says nothing for less than this is not taken for silent: a second without the time between two heartbeats, and
  /// some for slow links.
  private static final long LEAST_SILENCE_MILLIS = 600;
  /// Within this time a node that goes on has read what arrived meanwhile.
  private static final long AWAKENING_NANOS = 20_000_000;

  private final SimCluster cluster;
  private final FaultSchedule faults;
  private final long startNanos;
  private final Map<String, Violation> violations = new LinkedHashMap<>();
  private boolean isOver;

  /// Looks at `cluster` from now on, when the clock of `faults` begins.
  SuspicionWatch(SimCluster cluster, FaultSchedule faults) {
    this.cluster = cluster;
    this.faults = faults;
    this.startNanos = cluster.runtime().nanos();
    look();
  }

  /// Runs the cluster for so long, then looks no more and returns what was wrong.
  List<Violation> runFor(long nanos, Runnable afterEvent) {
    long endNanos = cluster.runtime().nanos() + nanos;
    Fault[] pauses = faults.of(Fault.Kind.PAUSE).toArray(Fault[]::new);
    cluster.runtime().runUntil(() -> {
      afterEvent.run();
      for (Fault pause : pauses) {
        lookAtAwakened(pause);
      }
      return false;
    }, nanos);
    cluster.runtime().runFor(endNanos - cluster.runtime().nanos());
    isOver = true;
    return new ArrayList<>(violations.values());
  }

  private void lookAtAwakened(Fault pause) {
    long sinceNanos = cluster.runtime().nanos() - startNanos - pause.endMillis() * NANOS_PER_MILLI;
    if (sinceNanos >= 0 && sinceNanos < AWAKENING_NANOS) {
      look(Integer.parseInt(pause.targets().getFirst().substring("node-".length())));
    }
  }

  private void look() {
    if (isOver) {
      return;
    }
    for (int observer = 0; observer < cluster.spec().nodes(); observer++) {
      look(observer);
    }
    cluster.runtime().schedule(INTERVAL_NANOS, "look", this::look);
  }

  private void look(int observer) {
    Node node = observer < cluster.spec().nodes() ? cluster.node(observer) : null;
    for (int id = 0; id < cluster.spec().nodes() && node != null && node.state() == NodeState.SERVING; id++) {
      if (node.health(id) != Health.UP && cluster.layout().isActive(id) && cluster.layout().isActive(observer)) {
        judge(observer, id, node.health(id));
      }
    }
  }

  private void judge(int observer, int nodeId, Health health) {
    long millis = (cluster.runtime().nanos() - startNanos) / NANOS_PER_MILLI;
    int reasons = 0;
    for (int id = 0; id < cluster.idBound(); id++) {
      reasons += id != nodeId && isHidden(nodeId, id, observer, millis) ? 1 : 0;
    }
    if (!isHidden(nodeId, observer, observer, millis) || (health == Health.DOWN && reasons < 2)) {
      String what = SimCluster.owner(observer) + " takes " + SimCluster.owner(nodeId) + " for " + health;
      violations.putIfAbsent(what, new Violation(
          "suspicion", what + " " + millis + " ms after the load began, when " + reasons + " nodes had reason to", List.of()));
    }
  }

  /// Whether faults keep an observer from hearing a node, or did a moment ago as far as `judge` can know.
  private boolean isHidden(int nodeId, int observer, int judge, long millis) {
    String hidden = SimCluster.owner(nodeId);
    String from = SimCluster.owner(observer);
    long silentMillis = 0;
    for (Fault fault : faults.faults()) {
      if (fault.beginMillis() <= millis && (fault.kind().isLoss() || millis < graceEndMillis(fault, observer, judge))) {
        boolean isOfHidden = fault.targets().contains(hidden);
        boolean isOfObserver = fault.targets().contains(from);
        long lastedMillis = Math.min(millis, fault.endMillis()) - fault.beginMillis();
        silentMillis += switch (fault.kind()) {
          case PAUSE -> isOfHidden ? lastedMillis : 0;
          case CLOG -> isOfHidden && isOfObserver ? lastedMillis : 0;
          case SLOW_DISK, REPLACE, REMOVE, LOSE_DISK, BAD_BLOCK -> isOfHidden ? LEAST_SILENCE_MILLIS : 0;
          case POWER_CUT, KILL, ISOLATE, DISK_QUOTA -> isOfHidden || isOfObserver ? LEAST_SILENCE_MILLIS : 0;
          case CUT, CUT_ONE_WAY -> isOfHidden && isOfObserver ? LEAST_SILENCE_MILLIS : 0;
          case PARTITION -> isOfHidden != isOfObserver ? LEAST_SILENCE_MILLIS : 0;
          // A node cannot start on such a disk.
          case FULL_DISK, FAILED_SYNC -> isOfHidden && hasRestartedDuring(fault) ? LEAST_SILENCE_MILLIS : 0;
          default -> 0;
        };
      }
    }
    return silentMillis >= LEAST_SILENCE_MILLIS;
  }

  /// A paused node neither notices a fault nor reconnects, so its pauses do not count towards the grace period.
  private long graceEndMillis(Fault fault, int observer, int judge) {
    long endMillis = fault.endMillis() + GRACE_MILLIS;
    long countedMillis = fault.endMillis();
    for (Fault pause : faults.faults()) {
      if (pause.kind() == Fault.Kind.PAUSE && pause.beginMillis() < endMillis && pause.endMillis() > countedMillis
          && List.of(observer, judge).contains(FaultPlayer.idOf(pause.targets().getFirst()))) {
        endMillis += pause.endMillis() - Math.max(countedMillis, pause.beginMillis());
        countedMillis = pause.endMillis();
      }
    }
    return endMillis;
  }

  private boolean hasRestartedDuring(Fault fault) {
    return faults.faults().stream().anyMatch(stop ->
        stop.kind().isEndOfLife() && stop.targets().equals(fault.targets()) && fault.isOnAt(stop.endMillis()));
  }
}
