package org.rumbench.cluster.change;

import java.util.BitSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.runtime.RandomStream;

/// Single-decree Paxos on the layout that follows the present one, as proposer and as acceptor. An acceptor syncs its
/// promise or vote before it answers.
///
/// Source: Lamport, *Paxos Made Simple*, 2001.
final class Paxos {
  private static final int ROUND_TICKS = 4;
  private static final int MAX_BACKOFF = 4;

  private final VoteHost host;
  private final ViewStore store;
  private final RandomStream random;
  private final Supplier<@Nullable Layout> wanted;
  private final BitSet replies = new BitSet();
  private long highestBallot;
  /// The ballot of the round in progress; 0 for none.
  private long ballot;
  private @Nullable Layout value;
  private long valueBallot;
  private boolean isAccepting;
  private boolean hasProposed;
  private int rounds;
  private int pauseTicks;

  /// `wanted` gives the layout that this node would like to follow, or null.
  Paxos(VoteHost host, ViewStore store, RandomStream random, Supplier<@Nullable Layout> wanted) {
    this.host = host;
    this.store = store;
    this.random = random;
    this.wanted = wanted;
  }

  private Layout layout() {
    return store.file().layout();
  }

  /// A new epoch has begun.
  void reset() {
    ballot = 0;
    rounds = 0;
    pauseTicks = 0;
    hasProposed = false;
  }

  /// Whether a layout that this node proposed may still be decided.
  boolean hasProposed() {
    return hasProposed;
  }

  void tick() {
    pauseTicks = Math.max(0, pauseTicks - 1);
  }

  /// Begins a round if there is something to decide, which includes a vote whose proposer has fallen silent.
  void propose() {
    if (pauseTicks > 0 || (store.file().accepted == null && wanted.get() == null)) {
      return;
    }
    rounds++;
    pause();
    long round = Math.max(highestBallot, store.file().promisedBallot) / Topology.ID_BOUND + 1;
    ballot = round * Topology.ID_BOUND + host.localId();
    highestBallot = ballot;
    value = null;
    valueBallot = 0;
    isAccepting = false;
    askVoters(message(Kind.PREPARE, ballot, null));
  }

  private void pause() {
    pauseTicks = (ROUND_TICKS + random.nextInt(ROUND_TICKS)) * Math.clamp(rounds, 1, MAX_BACKOFF);
  }

  private void askVoters(MembershipMessage message) {
    replies.clear();
    layout().voters().forEach(voter -> host.send(voter, message));
  }

  private MembershipMessage message(Kind kind, long number, @Nullable Layout carried) {
    MembershipMessage message = MembershipMessage.of(kind, layout().epoch());
    message.ballot = number;
    return carried == null ? message : message.with(LayoutCodec.encode(carried));
  }

  void onMessage(int from, MembershipMessage message) {
    if (message.epoch != layout().epoch() || message.ballot <= 0) {
      return;
    }
    highestBallot = Math.max(highestBallot, message.ballot);
    if (message.kind == Kind.PREPARE || message.kind == Kind.ACCEPT) {
      vote(from, message);
    } else if (message.ballot == ballot && message.kind == (isAccepting ? Kind.ACCEPTED : Kind.PROMISE)) {
      count(from, message);
    }
  }

  private void vote(int proposer, MembershipMessage message) {
    ViewFile state = store.file();
    boolean isPrepare = message.kind == Kind.PREPARE;
    // A ballot is promised once, so that a restarted proposer cannot use it for a second value.
    if (message.ballot < state.promisedBallot + (isPrepare ? 1 : 0)) {
      host.send(proposer, message(Kind.REJECTED, state.promisedBallot, null));
      return;
    }
    if (!isPrepare) {
      Layout proposed = LayoutCodec.decode(message.payload);
      if (proposed == null) {
        return;
      }
      state.accepted = proposed;
      state.acceptedBallot = message.ballot;
    }
    state.promisedBallot = message.ballot;
    pause();
    MembershipMessage reply = isPrepare
        ? message(Kind.PROMISE, message.ballot, state.accepted)
        : message(Kind.ACCEPTED, message.ballot, null);
    reply.acceptedBallot = state.acceptedBallot;
    store.save(() -> host.send(proposer, reply));
  }

  private void count(int voter, MembershipMessage reply) {
    if (!isAccepting && reply.acceptedBallot > valueBallot) {
      valueBallot = reply.acceptedBallot;
      value = LayoutCodec.decode(reply.payload);
    }
    replies.set(voter);
    if (replies.cardinality() <= layout().voters().size() / 2) {
      return;
    }
    if (!isAccepting && valueBallot == 0) {
      value = wanted.get();
      value = value == null ? store.file().accepted : value;
    }
    Layout chosen = value;
    if (chosen == null) {
      ballot = 0;
    } else if (isAccepting) {
      ballot = 0;
      host.onDecided(chosen);
    } else {
      isAccepting = true;
      hasProposed = true;
      askVoters(message(Kind.ACCEPT, ballot, chosen));
    }
  }
}
