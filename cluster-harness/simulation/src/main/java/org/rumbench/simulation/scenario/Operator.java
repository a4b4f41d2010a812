package org.rumbench.simulation.scenario;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFullException;

/// Requests the membership changes of a scenario, and insists until every dead node is replaced or removed.
final class Operator {
  private static final long RETRY_NANOS = 1_000_000_000;

  private final ScenarioNodes nodes;
  private final SimCluster cluster;
  private final Coverage coverage;
  private final RandomStream random;
  /// The nodes that have lost their data, and when each ceased to be a member.
  private final Map<Integer, Long> retiredNanos = new HashMap<>();
  private final Set<Integer> dead = new HashSet<>();
  /// The nodes that may have a bad block that is not cured yet.
  private final Set<Integer> decayed = new HashSet<>();

  Operator(ScenarioNodes nodes, Coverage coverage) {
    this.nodes = nodes;
    this.cluster = nodes.cluster();
    this.coverage = coverage;
    this.random = cluster.runtime().entropy().stream("operator");
  }

  /// Whether a node is never to be started again.
  boolean isDead(int id) {
    return dead.contains(id);
  }

  /// The beginning or the end of a membership fault.
  void onFault(Fault.Kind kind, int id, boolean isBeginning) {
    switch (kind) {
      case JOIN -> request(() -> nodes.join(id, Layout.NOBODY), () -> {});
      case LEAVE -> request(() -> cluster.change(anyMember(), ChangeRequest.leave(id)), () -> {});
      case ABORT -> {
        if (cluster.node(id) != null) {
          request(() -> cluster.change(id, ChangeRequest.abort()), () -> {});
        }
      }
      case BAD_BLOCK -> {
        nodes.engineFaults(id).setDecaying(isBeginning);
        decayed.add(id);
        if (!isBeginning) {
          cure(id, false);
        }
      }
      default -> {
        if (cluster.node(id) != null) {
          nodes.stop(id, kind == Fault.Kind.REPLACE);
        }
        if (kind == Fault.Kind.LOSE_DISK && isBeginning) {
          cluster.loseDisk(id);
          cluster.powerOn(id);
        } else {
          dead.add(id);
        }
        if (!isBeginning) {
          retire(id, kind == Fault.Kind.REMOVE);
        }
      }
    }
  }

  /// Does what `status` advises until it has nothing to say twice in a row. A bad block that nobody has noticed goes away.
  private void cure(int id, boolean wasWell) {
    Node node = nodes.running().stream().filter(each -> each.id() == id && each.state() == NodeState.SERVING).findFirst().orElse(null);
    boolean isWell = node != null && node.replica().corrupt().open().isEmpty();
    if (isDead(id) || !cluster.view().contains(id)) {
      decayed.remove(id);
      return;
    } else if (node != null && node.replica().failure() instanceof CorruptionException) {
      coverage.add(Coverage.Event.BAD_BLOCKS, nodes.engineFaults(id).heal() ? 1 : 0);
      decayed.remove(id);
      onFault(Fault.Kind.REPLACE, id, false);
      return;
    } else if (isWell && wasWell) {
      coverage.add(Coverage.Event.REFILLS, nodes.engineFaults(id).hasSkipped() ? 1 : 0);
      decayed.remove(id);
      retiredNanos.put(id, cluster.runtime().nanos());
      return;
    } else if (isWell) {
      coverage.add(Coverage.Event.BAD_BLOCKS, nodes.engineFaults(id).heal() ? 1 : 0);
    } else if (node != null && node.antiEntropy().progress().isEmpty()) {
      cluster.runtime().deliver(SimCluster.owner(id), 0, "repair", () -> node.antiEntropy().repair(_ -> {}));
    }
    cluster.runtime().schedule(RETRY_NANOS, "cure", () -> cure(id, isWell));
  }

  /// From now on, accepts a move that lacks only keys from the future, which no client uses.
  void acceptFutureKeys() {
    nodes.running().stream().filter(node -> node.changeProgress().matches(".*keys 'ahead-.* the request accept .*")
        && !node.changeProgress().contains("corrupt") && !node.changeProgress().contains("cannot read"))
        .forEach(node -> cluster.runtime().deliver(SimCluster.owner(node.id()), 0, "accept", node::acceptUnreadable));
    cluster.runtime().schedule(RETRY_NANOS, "accept", this::acceptFutureKeys);
  }

  /// Restarts a node that a full disk has failed, as a real one does by itself once there is room.
  void restartIfFull(int id) {
    Node node = cluster.node(id);
    if (node != null && !isDead(id) && (node.failure() != null || node.replica().failure() instanceof StorageFullException)) {
      coverage.add(Coverage.Event.QUOTA_HITS, 1);
      nodes.stop(id, false);
      cluster.powerOn(id);
    }
  }

  private void retire(int id, boolean isRemoving) {
    if (cluster.view().contains(id)) {
      request(() -> isRemoving ? cluster.change(anyMember(), ChangeRequest.remove(id)) : nodes.join(id, id),
          () -> cluster.runtime().schedule(
              cluster.view().contains(id) ? RETRY_NANOS : 0, "retire", () -> retire(id, false)));
    } else {
      retiredNanos.put(id, cluster.runtime().nanos());
    }
  }

  private int anyMember() {
    List<Node> serving = nodes.running().stream().filter(node -> node.state() == NodeState.SERVING).toList();
    if (serving.isEmpty()) {
      throw new IllegalArgumentException("no member is serving");
    }
    return serving.get(random.nextInt(serving.size())).id();
  }

  private void request(Supplier<MembershipChange> change, Runnable then) {
    coverage.add(Coverage.Event.CONCURRENT_CHANGES, cluster.isChanging() ? 1 : 0);
    Completion done;
    try {
      done = change.get().done();
    } catch (IllegalArgumentException refused) {
      done = new Completion();
      done.fail(refused);
    }
    done.onDone(failure -> {
      coverage.add(Coverage.Event.FAILED_CHANGES, failure == null ? 0 : 1);
      then.run();
    });
  }

  /// Whether no change is in progress or owed, and no node runs that is not a member.
  boolean isSettled() {
    return !cluster.isChanging() && decayed.isEmpty() && dead.stream().noneMatch(cluster.view()::contains)
        && IntStream.range(0, cluster.idBound()).filter(id -> !cluster.view().contains(id)).mapToObj(cluster::node)
            .allMatch(node -> node == null || node.state() == NodeState.FAILED);
  }

  /// What impaired the cluster, of faults that began at `startNanos`: a request does not, and a loss lasts until its
  /// node is no member.
  FaultSchedule impairments(FaultSchedule faults, long startNanos) {
    return new FaultSchedule(faults.faults().stream().filter(fault -> !fault.kind().isRequest()).map(fault -> {
      if (!fault.kind().isLoss()) {
        return fault;
      }
      long endNanos = retiredNanos.getOrDefault(FaultPlayer.idOf(fault.targets().getFirst()), cluster.runtime().nanos());
      return new Fault(fault.beginMillis(), (endNanos - startNanos) / 1_000_000, fault.kind(), fault.targets(), 0);
    }).toList());
  }
}
