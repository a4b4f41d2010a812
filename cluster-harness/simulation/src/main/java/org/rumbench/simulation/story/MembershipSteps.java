package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.node.MembershipChange;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.simulation.SimCluster;

/// The prompt's membership commands. A change that is held up continues in the background, and a later step reports
/// how it ended.
final class MembershipSteps {
  private static final int MAX_NODES = 12;
  private static final long WAIT_NANOS = 10 * StoryCluster.STEP_NANOS;

  private record Pending(String name, MembershipChange change) {}

  private final SimCluster cluster;
  private final IntConsumer onNewNode;
  private final Set<Integer> lostDisks = new HashSet<>();
  private final List<Pending> pending = new ArrayList<>();
  private final Map<Integer, Long> transferred = new HashMap<>();

  MembershipSteps(SimCluster cluster, IntConsumer onNewNode) {
    this.cluster = cluster;
    this.onNewNode = onNewNode;
  }

  List<String> join() {
    if (cluster.view().size() + pending.size() >= MAX_NODES) {
      throw new Mistake("the prompt runs at most " + MAX_NODES + " nodes");
    }
    return run("the join of node " + cluster.idBound(), cluster::join);
  }

  List<String> leave(int id) {
    if (cluster.node(id) == null && !isLost(id)) {
      throw new Mistake("node " + id + " is not running; start it, or give up its data with lose-disk " + id);
    }
    return run("the leave of node " + id, () -> isLost(id) ? cluster.remove(id) : cluster.leave(id));
  }

  List<String> replace(int id) {
    if (cluster.node(id) != null) {
      throw new Mistake("node " + id + " is running; stop it first with kill " + id + " or lose-disk " + id);
    }
    return run("the replacement of node " + id + " by node " + cluster.idBound(), () -> cluster.replace(id));
  }

  List<String> abort() {
    if (!cluster.layout().isChanging()) {
      throw new Mistake("no change is in progress");
    }
    return run("the abort", cluster::abort);
  }

  List<String> loseDisk(int id) {
    cluster.loseDisk(id);
    lostDisks.add(id);
    return List.of("node " + id + " has stopped and its disk is empty; replace " + id + " rebuilds its copies");
  }

  /// Whether a member can never start again.
  boolean isLost(int id) {
    return lostDisks.contains(id) || cluster.layout().isGone(id);
  }

  private List<String> run(String name, Supplier<MembershipChange> request) {
    Layout before = cluster.layout();
    int nextId = cluster.idBound();
    long beginNanos = cluster.runtime().nanos();
    long recordsBefore = transferredRecords();
    if (before.voters().stream().filter(id -> cluster.node(id) != null).count() * 2 <= before.voters().size()) {
      throw new Mistake("a change needs a majority of " + Plain.nodes(before.voters()) + "; start more of them");
    }
    MembershipChange change;
    try {
      change = request.get();
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new Mistake(String.valueOf(e.getMessage()));
    }
    IntStream.range(nextId, cluster.idBound()).forEach(onNewNode);
    Map<Integer, Layout> epochs = new TreeMap<>();
    cluster.runtime().runUntil(() -> {
      epochs.putIfAbsent(cluster.layout().epoch(), cluster.layout());
      return change.done().isDone();
    }, WAIT_NANOS);
    epochs.remove(before.epoch());
    List<String> lines = new ArrayList<>(epochs.values().stream().map(MembershipSteps::describe).toList());
    if (change.done().isDone() && change.done().failure() == null) {
      lines.add(name + " is complete after " + Plain.millis(cluster.runtime().nanos() - beginNanos) + "; "
          + Plain.count(Math.toIntExact(transferredRecords() - recordsBefore), "record") + " streamed");
      return lines;
    }
    if (!change.done().isDone()) {
      lines.add(name + " is waiting for " + (before.isChanging() ? "an earlier change" : "an unreachable node")
          + "; start or heal what is down, or abort");
    }
    pending.add(new Pending(name, change));
    return lines;
  }

  /// Includes the last count of nodes that have left, so that a leave does not lower it.
  private long transferredRecords() {
    IntStream.range(0, cluster.idBound()).mapToObj(cluster::node).filter(Objects::nonNull).forEach(
        node -> transferred.put(node.id(), node.metrics().replica().accepted().row(WriteOrigin.TRANSFER).records()));
    return transferred.values().stream().mapToLong(Long::longValue).sum();
  }

  private static String describe(Layout layout) {
    Ring ring = layout.ring();
    return layout.describe() + (layout.isChanging()
        ? ": " + Placement.moved(ring.table(), layout.next().table()) + " of " + ring.partitionCount() * ring.replicas()
            + " copies move, under joint quorums"
        : "");
  }

  /// A line for each pending change that has ended since the last call.
  List<String> takeOutcomes() {
    List<String> lines = new ArrayList<>();
    for (Pending each : List.copyOf(pending)) {
      RuntimeException failure = each.change().done().failure();
      if (each.change().done().isDone()) {
        pending.remove(each);
        lines.add(each.name() + (failure == null ? " is complete" : " failed: " + failure.getMessage()));
      }
    }
    return lines;
  }
}
