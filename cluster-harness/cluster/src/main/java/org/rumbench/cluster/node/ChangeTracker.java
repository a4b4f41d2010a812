package org.rumbench.cluster.node;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.runtime.Completion;

/// Follows membership changes from outside, for whoever runs several nodes. Unlike a node's own completions, these
/// outlive the node that was asked. Any thread.
public final class ChangeTracker {
  private final Map<MembershipChange, ChangeRequest> open = new LinkedHashMap<>();
  private Layout newest;

  /// Starts with this layout.
  public ChangeTracker(Layout first) {
    newest = first;
  }

  /// The newest layout that any node has had.
  public synchronized Layout layout() {
    return newest;
  }

  /// Whether a change is in progress or waiting.
  public synchronized boolean isChanging() {
    return newest.isChanging() || !open.isEmpty();
  }

  /// Follows a node from now on; call it on the node's loop.
  public void watch(Node node) {
    node.topology().onChange(() -> observe(node.topology().layout()));
  }

  /// Follows a request that the caller is about to make. Throws [IllegalArgumentException] with one line if it is
  /// impossible, unless earlier changes may still make it possible.
  public synchronized MembershipChange expect(ChangeRequest request) {
    if (!isChanging()) {
      Transitions.towards(newest, request);
    }
    int nodeId = request.joining() == null ? request.leavingId() : request.joiningId();
    MembershipChange change = new MembershipChange(nodeId, new Completion());
    open.put(change, request);
    return change;
  }

  /// Takes the outcome at the node that was asked. Once a change has begun, the layouts decide instead.
  public synchronized void onOutcome(MembershipChange change, @Nullable RuntimeException failure) {
    ChangeRequest request = open.get(change);
    if (request != null && !isMoving(newest, request)) {
      end(change, failure);
    }
  }

  private static boolean isMoving(Layout layout, ChangeRequest request) {
    return layout.isChanging() && layout.joiningId() == request.joiningId() && layout.leavingId() == request.leavingId()
        && (!request.isLost() || layout.isGone(request.leavingId()));
  }

  private synchronized void observe(Layout layout) {
    Layout former = newest;
    if (layout.epoch() <= former.epoch()) {
      return;
    }
    newest = layout;
    new LinkedHashMap<>(open).forEach((change, request) -> {
      if (isMoving(former, request) && !isMoving(layout, request)) {
        boolean isJoin = request.joining() != null;
        String aborted = "the " + (isJoin ? "join" : "leave") + " of node " + change.nodeId() + " was aborted";
        end(change, layout.view().contains(change.nodeId()) == isJoin ? null : new IllegalStateException(aborted));
      }
    });
  }

  private void end(MembershipChange change, @Nullable RuntimeException failure) {
    if (open.remove(change) != null) {
      Startup.settle(change.done(), failure);
    }
  }

  /// A running member to ask for a change, if possible one that stays.
  public synchronized int memberToAsk(ChangeRequest request, IntPredicate isRunning) {
    return newest.voters().stream().filter(isRunning::test)
        .min(Comparator.comparing((Integer id) -> id == request.leavingId()
            || open.values().stream().anyMatch(other -> other.leavingId() == id)))
        .orElseThrow(() -> new IllegalStateException("a membership change needs a majority, but no member is running"));
  }

  /// Throws [IllegalArgumentException] if a running member would be stopped for a replacement that then has no majority.
  public synchronized void checkMajorityWithout(int nodeId, IntPredicate isRunning) {
    List<Integer> voters = newest.voters();
    long others = voters.stream().filter(id -> id != nodeId && isRunning.test(id)).count();
    if (voters.contains(nodeId) && isRunning.test(nodeId) && others <= voters.size() / 2) {
      throw new IllegalArgumentException("replacing node " + nodeId + " needs a majority, but only " + others + " of "
          + voters.size() + " members would be running; start or add a node first");
    }
  }
}
