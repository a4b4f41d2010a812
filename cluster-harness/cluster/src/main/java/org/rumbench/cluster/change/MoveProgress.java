package org.rumbench.cluster.change;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.topology.Transitions;

/// One node's part in one move, and what it has heard of the others' parts.
///
/// A move has no leader. Each node passes its barrier, copies its new partitions once their old owners have passed
/// theirs, and tells all members how far it is. None of this is stored: after a restart it is done again, and the
/// transfer sends only what is still missing.
final class MoveProgress {
  private static final int RETRY_TICKS = 4;
  private static final int MAX_BACKOFF_SHIFT = 6;
  /// Heartbeats without the joining node after which its join is aborted: 30 s.
  private static final int ABSENT_TICKS = 120;

  final int fenceEpoch;
  private final ChangeHost host;
  private final Topology topology;
  private final BitSet fenced = new BitSet();
  private final BitSet ready = new BitSet();
  /// The nodes that receive a partition or leave.
  private final BitSet awaited = new BitSet();
  private final Map<Integer, BitSet> sources = new TreeMap<>();
  private String failure = "";
  private boolean isStored;
  private boolean isCopying;
  private boolean isCopied;
  private boolean isEnded;
  private int retryTicks;
  private int failedTransfers;
  /// The keys that the last transfer could not read, if nothing else failed.
  private List<String> unreadable = List.of();
  private int absentTicks;
  private int completeTicks;

  MoveProgress(ChangeHost host, Topology topology) {
    this.host = host;
    this.topology = topology;
    Layout joint = topology.layout();
    fenceEpoch = joint.history().fenceEpoch();
    for (int partition = 0; partition < joint.ring().partitionCount(); partition++) {
      int newOwner = joint.newOwner(partition);
      if (newOwner != Layout.NOBODY) {
        awaited.set(newOwner);
      }
      if (newOwner == host.localId()) {
        // Any one old owner may have missed an acknowledged write.
        for (int oldOwner : joint.ring().preferences(partition)) {
          sources.computeIfAbsent(oldOwner, _ -> new BitSet()).set(partition);
        }
      }
    }
    if (joint.leavingId() != Layout.NOBODY) {
      awaited.set(joint.leavingId());
    }
    isCopied = sources.isEmpty();
  }

  /// The joint view is durable here, so the fence survives a restart.
  void onStored() {
    isStored = true;
    advance();
  }

  void onReport(int from, MembershipMessage report) {
    if (report.epoch == topology.epoch()) {
      fenced.set(from);
      ready.set(from, report.kind == Kind.READY || ready.get(from));
      advance();
    }
  }

  void tick() {
    int joiningId = topology.layout().joiningId();
    List<Integer> voters = topology.layout().voters();
    // A member in a minority cannot tell whether the joining node is absent.
    boolean isIsolated = voters.stream().filter(host::reaches).count() <= voters.size() / 2;
    absentTicks = joiningId == Layout.NOBODY || host.reaches(joiningId) || isIsolated ? 0 : absentTicks + 1;
    completeTicks += isComplete() ? 1 : 0;
    retryTicks = Math.max(0, retryTicks - 1);
    report();
    advance();
  }

  void advance() {
    int id = host.localId();
    if (isEnded || !isStored || !host.hasPassedBarrier()) {
      return;
    }
    boolean isReady = isCopied && (id != topology.layout().leavingId() || host.isDrained());
    if (!fenced.get(id) || (isReady && !ready.get(id))) {
      fenced.set(id);
      ready.set(id, isReady);
      report();
    }
    sources.keySet().removeAll(topology.layout().lost());
    if (!isCopied && !isCopying && retryTicks == 0
        && sources.keySet().stream().allMatch(source -> fenced.get(source) && host.reaches(source))) {
      isCopying = true;
      host.transfer(new TreeMap<>(sources), report -> {
        isCopying = false;
        isCopied |= report.isComplete();
        failure = isCopied ? "" : report.failures().getFirst();
        unreadable = report.lacksOnlyUnreadable() && !isCopied ? report.unreadable() : List.of();
        // A transfer that did not begin, or lost a node, says nothing about the next one.
        boolean mayRecur = report.durationNanos() > 0 && !report.hasLostANode();
        failedTransfers = mayRecur ? failedTransfers + 1 : 0;
        retryTicks = RETRY_TICKS << Math.clamp(failedTransfers - 1, 0, MAX_BACKOFF_SHIFT);
        advance();
      });
    }
  }

  /// Goes on without the keys that could not be read, and returns what it gave up; empty if it waits for no such thing.
  List<String> accept() {
    List<String> accepted = unreadable;
    if (!accepted.isEmpty()) {
      unreadable = List.of();
      failure = "";
      isCopied = true;
      host.cancelTransfer();
      advance();
    }
    return accepted;
  }

  void report() {
    if (fenced.get(host.localId())) {
      Kind kind = ready.get(host.localId()) ? Kind.READY : Kind.FENCED;
      topology.layout().activeIds().forEach(member -> host.send(member, MembershipMessage.of(kind, topology.epoch())));
    }
  }

  private boolean isComplete() {
    return awaited.stream().allMatch(id -> ready.get(id) || topology.layout().isGone(id));
  }

  /// The layout that ends the move, if it is this node's turn to propose it: members with lower ids go first.
  @Nullable Layout ending() {
    Layout joint = topology.layout();
    long turnTicks = 2 * joint.voters().stream().filter(id -> id < host.localId() && host.reaches(id)).count();
    if (isComplete()) {
      return completeTicks >= turnTicks ? Transitions.end(joint, true) : null;
    }
    return absentTicks >= ABSENT_TICKS + turnTicks ? Transitions.end(joint, false) : null;
  }

  String describe() {
    List<Integer> members = topology.layout().activeIds();
    List<Integer> busy = members.stream().filter(id -> awaited.get(id) && !ready.get(id)).toList();
    List<Integer> away = members.stream().filter(id -> !fenced.get(id) || !host.reaches(id)).toList();
    return (busy.isEmpty() ? "waiting for the final vote" : "waiting for the transfers or hints of nodes " + busy)
        + (away.isEmpty() ? "" : "; nodes " + away + " are unreachable or have not passed the barrier")
        + (!unreadable.isEmpty() ? "; node " + host.localId() + " has copied all that can be read, but " + String.join("; ", unreadable)
            + "; the request accept finishes the move, although those keys may be stale or missing"
            : failure.isEmpty() ? "" : "; the last transfer to node " + host.localId() + " failed: " + failure);
  }

  void end() {
    isEnded = true;
    if (isCopying) {
      host.cancelTransfer();
    }
  }
}
