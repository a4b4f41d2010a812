package org.rumbench.cluster.change;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.topology.ChangeRequest;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.topology.Transitions;
import org.rumbench.runtime.Completion;
import org.rumbench.runtime.RandomStream;

/// The membership changes that were requested at one node, and its part in the one in progress. Belongs to its loop.
///
/// Requests wait here, in order, until they have an epoch. From then on they no longer depend on this node.
public final class Changes {
  /// Heartbeats for which a request waits for a majority, or for a stopped node to be missed: 3 s.
  private static final int GRACE_TICKS = 12;

  private static final class Pending {
    final ChangeRequest request;
    final BooleanSupplier isWanted;
    final Layout requestedAt;
    final Completion done = new Completion();
    @Nullable Layout next;
    boolean hasBegun;
    int blockedTicks;

    Pending(ChangeRequest request, BooleanSupplier isWanted, Layout requestedAt) {
      this.request = request;
      this.isWanted = isWanted;
      this.requestedAt = requestedAt;
    }
  }

  private final ChangeHost host;
  private final Topology topology;
  private final ViewStore store;
  private final Paxos paxos;
  private final List<Pending> queue = new ArrayList<>();
  private @Nullable MoveProgress move;

  /// Takes no part until the store's directory is admitted and [#onEpoch] has been called.
  public Changes(ChangeHost host, Topology topology, ViewStore store, RandomStream random) {
    this.host = host;
    this.topology = topology;
    this.store = store;
    this.paxos = new Paxos(host, store, random, this::wanted);
  }

  /// Queues a request, which is dropped once it is no longer wanted. The completion is done when the change has
  /// finished or, for a join, has begun.
  public Completion request(ChangeRequest request, BooleanSupplier isWanted) {
    Pending pending = new Pending(request, isWanted, topology.layout());
    queue.add(pending);
    review(pending);
    paxos.propose();
    return pending.done;
  }

  /// The node has started, or its topology has a new epoch.
  public void onEpoch() {
    Layout layout = topology.layout();
    paxos.reset();
    if (move != null && (!layout.isChanging() || move.fenceEpoch != layout.history().fenceEpoch())) {
      move.end();
      move = null;
    }
    queue.forEach(pending -> pending.next = null);
    List.copyOf(queue).forEach(this::review);
    if (layout.isActive(host.localId())) {
      if (move == null && layout.isChanging()) {
        move = new MoveProgress(host, topology);
        store.save(move::onStored);
      }
      paxos.propose();
    }
  }

  private void review(Pending pending) {
    Layout layout = topology.layout();
    ChangeRequest request = pending.request;
    int leavingId = request.leavingId();
    boolean isLeave = request.joining() == null && !request.isAbort();
    int abortedSince = layout.aborted() - pending.requestedAt.aborted();
    if (request.isAbort() && (abortedSince > 0 || layout.finished() > pending.requestedAt.finished())) {
      end(pending, abortedSince > 0 ? "" : "the membership change finished before it could be aborted");
    } else if (layout.hasAdmitted(request.joiningId(), request.directoryId())
        || (isLeave && layout.retired().contains(leavingId) && pending.requestedAt.view().contains(leavingId))) {
      end(pending, "");
    } else if (isLeave && layout.leavingId() == leavingId && (!request.isLost() || layout.isGone(leavingId))) {
      pending.hasBegun = true;
    } else if (pending.hasBegun) {
      end(pending, "the leave of node " + leavingId + " was aborted");
    } else {
      try {
        pending.next = Transitions.towards(layout, request);
      } catch (IllegalArgumentException e) {
        end(pending, String.valueOf(e.getMessage()));
      }
    }
  }

  private void end(Pending pending, String failure) {
    if (!queue.remove(pending)) {
      return;
    }
    if (failure.isEmpty()) {
      pending.done.complete();
    } else {
      pending.done.fail(new IllegalStateException(failure));
    }
  }

  /// Why a request cannot be proposed now; empty if it can.
  private String obstacle(ChangeRequest request) {
    List<Integer> voters = topology.layout().voters();
    long reached = voters.stream().filter(host::reaches).count();
    if (reached <= voters.size() / 2) {
      return "a membership change needs a majority, but node " + host.localId() + " reaches only " + reached + " of "
          + voters.size() + " members; start or reconnect the others";
    }
    return request.isLost() && host.reaches(request.leavingId())
        ? "node " + request.leavingId() + " is running; stop it before it is replaced or removed"
        : "";
  }

  private @Nullable Layout wanted() {
    for (Pending pending : queue) {
      if (pending.next != null && pending.isWanted.getAsBoolean() && obstacle(pending.request).isEmpty()) {
        return pending.next;
      }
    }
    return move == null ? host.nextFence() : move.ending();
  }

  /// Starts a vote if there is something to decide.
  public void propose() {
    paxos.propose();
  }

  /// Takes a vote or a progress report.
  public void onMessage(int from, MembershipMessage message) {
    if (message.kind != Kind.FENCED && message.kind != Kind.READY) {
      paxos.onMessage(from, message);
    } else if (move != null) {
      move.onReport(from, message);
      paxos.propose();
    }
  }

  /// Goes on without waiting for the next heartbeat: a peer has connected, or the barrier may have been passed.
  public void advance() {
    if (move != null) {
      move.report();
      move.advance();
    }
  }

  /// Called with each heartbeat.
  public void tick() {
    for (Pending pending : List.copyOf(queue)) {
      // A refusal promises that nothing changes, which nobody can promise of a proposal that is out.
      String obstacle = pending.hasBegun || paxos.hasProposed() ? "" : obstacle(pending.request);
      pending.blockedTicks = obstacle.isEmpty() ? 0 : pending.blockedTicks + 1;
      if (pending.blockedTicks > GRACE_TICKS) {
        end(pending, obstacle);
      } else if (!pending.isWanted.getAsBoolean()) {
        end(pending, "the request was withdrawn");
      }
    }
    if (move != null) {
      move.tick();
    }
    paxos.tick();
    paxos.propose();
  }

  /// Has the move in progress go on without the keys that this node could not copy, and returns their description.
  public List<String> accept() {
    return move == null ? List.of() : move.accept();
  }

  /// One line on what the move in progress waits for; empty if there is none.
  public String progress() {
    return move == null ? "" : move.describe();
  }

  /// The node stops.
  public void stop() {
    if (move != null) {
      move.end();
    }
    String line = "node " + host.localId() + " stopped; if the change had begun, the other members carry it on";
    List.copyOf(queue).forEach(pending -> end(pending, line));
  }
}
