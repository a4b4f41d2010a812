package org.rumbench.cluster.coordinator;

import java.time.Instant;
import java.util.ArrayDeque;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.handoff.Hints;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.QuorumCode;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.message.WriteOrigin;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.Expiry;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Clock;

/// Quorum writes: sends the write to those of the N replicas that are live, and waits for W acknowledgements.
///
/// The local replica comes last, because it may answer inside the call. A write that reached a replica but does not end
/// with success is indeterminate: it may appear later.
///
/// If a write has its quorum while one of its replicas has fallen behind, it is answered once that replica has caught
/// up or no longer answers at all. So clients are slowed down to the speed of the slowest replica, and no replica is
/// spared work. Replicas in other data centres are not waited for: their writes in transit would count as a backlog.
///
/// In a sloppy quorum stand-ins take the write for replicas that are down, and count towards the quorum.
///
/// Where keys can have siblings, one replica gets the write first ([Events]), and the others what that one answers.
///
/// An answered write stays in flight until all its replicas have answered or its time limit is over. For those that did
/// not write it, a hint is kept.
final class Writes {
  /// Requests kept for reuse.
  private static final int MOST_POOLED = 1_024;

  private final ClusterConfig config;
  private final Topology topology;
  private final TargetChoice choice;
  private final Peers peers;
  private final FlightTable<ClientRequest> table;
  private final Answering answering;
  private final Backlog backlog;
  private final Hints hints;
  private final VersionHorizon versions;
  private final Clock clock;
  private final Events events;
  private final Admission admission;
  private final ArrayDeque<WriteRequest> free = new ArrayDeque<>();
  /// Writes that have their quorum but wait for a slow replica, oldest first.
  private final ArrayDeque<WriteRequest> held = new ArrayDeque<>();
  private final ReplicaWrite order = new ReplicaWrite();
  /// The replica that last held up a write, for tracing.
  private int laggingId;
  long answeredWrites;
  long missedReplicaWrites;
  long slowReplicaWaits;
  long slowReplicaWaitNanos;

  Writes(
      ClusterConfig config, Topology topology, TargetChoice choice, Peers peers,
      FlightTable<ClientRequest> table, Answering answering, Backlog backlog, Hints hints, VersionHorizon versions,
      Clock clock) {
    this.config = config;
    this.topology = topology;
    this.choice = choice;
    this.peers = peers;
    this.admission = new Admission(peers);
    this.table = table;
    this.answering = answering;
    this.backlog = backlog;
    this.hints = hints;
    this.versions = versions;
    this.clock = clock;
    this.events = new Events(config.versionMode(), peers, table, backlog);
  }

  void begin(ClientWrite message, ClientSink sink) {
    if (message.version <= 0) {
      answering.failed(sink, message.requestId, Outcome.FAILED, false, 0, 0, "a write without a version");
      return;
    }
    if (message.expiryMillis != 0 && (events.isOn() || !peers.supportsExpiry())) {
      String text = events.isOn() ? "a TTL needs version.mode=last-write-wins" : ReplicaWrite.NO_EXPIRY;
      answering.failed(sink, message.requestId, Outcome.UNSUPPORTED, false, 0, 0, text);
      return;
    }
    long fenceMillis = topology.layout().fence().closedMillis();
    if (Expiry.hasPassed(message.expiryMillis, fenceMillis) && message.expiryMillis > clock.wallMillis()) {
      answering.failed(sink, message.requestId, Outcome.FAILED, false, 0, 0,
          "the value would expire early: the purge fence is at " + Instant.ofEpochMilli(fenceMillis)
              + ", ahead of this node's clock; check the clocks, or use a TTL that ends later");
      return;
    }
    int recordBytes = message.key.length() + message.value.length();
    if (recordBytes > config.limits().maxRecordBytes()) {
      answering.failed(
          sink, message.requestId, Outcome.TOO_LARGE, false, 0, 0,
          "a record of " + recordBytes + " bytes is over " + config.limits().maxRecordBytes());
      return;
    }
    int quorum = message.writeQuorum == 0 ? config.quorums().writeQuorum() : message.writeQuorum;
    long hash = KeyHash.of(message.key.buffer(), message.key.offset(), message.key.length());
    int partition = topology.ring().partitionOf(hash);
    Targets targets = choice.of(partition);
    int live = KeyRequest.liveAmong(targets, peers);
    if (!admission.admits(quorum, targets, live, table.isFull())) {
      answering.failed(sink, message.requestId, admission.outcome, false, 0, 0, admission.text);
      return;
    }
    missedReplicaWrites += targets.replicas() - Integer.bitCount(live & targets.oldOwners());
    WriteRequest request = free.pollLast();
    if (request == null) {
      request = new WriteRequest();
    }
    int budget = Math.min(message.budgetMillis, config.limits().requestTimeoutMillis());
    request.open(sink, message.requestId, quorum, budget);
    request.aim(targets, quorum, partition, hash);
    request.fill(message, config.versionMode());
    table.begin(request, events.isOn() ? events.wakeNanos(budget) : 0, budget * 1_000_000L);
    start(request, live);
  }

  /// Begins again with the targets of the present epoch; no earlier acknowledgement counts.
  private void restart(WriteRequest request) {
    request.isLeft = true;
    request.acknowledged = 0;
    request.declined = 0;
    request.aim(choice.of(request.partition), request.quorum, request.partition, request.keyHash);
    int live = request.liveTargets(peers);
    if (request.need.isMet(live)) {
      request.budgetMillis = Math.clamp(table.remainingNanos(request) / 1_000_000, 1, Integer.MAX_VALUE);
      table.restart(request, request.isEvent ? events.wakeNanos(request.budgetMillis) : 0);
      start(request, live);
    } else {
      fail(request, Outcome.UNAVAILABLE, true, request.need.shortfall(live));
    }
  }

  private void start(WriteRequest request, int live) {
    if (!request.isEvent) {
      request.asked = live;
      send(request, live);
    } else if (!events.make(request)) {
      fail(request, Outcome.UNAVAILABLE, request.isLeft, "no replica of the key is live, only fallback nodes");
    }
  }

  private void prepare(WriteRequest request) {
    order.requestId = request.id();
    order.epoch = request.to.epoch;
    order.partition = request.partition;
    order.keyHash = request.keyHash;
    order.origin = WriteOrigin.CLIENT;
    order.budgetMillis = request.budgetMillis;
    order.versionMode = config.versionMode().code();
    request.copyInto(order);
  }

  private void send(WriteRequest request, int live) {
    prepare(request);
    sendPrepared(request, live);
  }

  private void sendPrepared(WriteRequest request, int live) {
    int local = request.to.indexOf(peers.localId());
    for (int target = 0; target < request.to.nodes.length; target++) {
      if (target != local && (live & 1 << target) != 0) {
        sendTo(request, target);
      }
    }
    if (local >= 0 && (live & 1 << local) != 0) {
      sendTo(request, local);
    }
  }

  private void sendTo(WriteRequest request, int target) {
    order.standsInFor = request.to.standsInFor(target);
    backlog.send(request.to.nodes[target], order);
  }

  /// The event has taken long: another replica makes it too, if there is one.
  void onWake(WriteRequest request) {
    if (request.isEvent) {
      events.onLate(request);
      table.wakeAfter(request, events.wakeNanos(request.budgetMillis));
      events.make(request);
    }
  }

  /// Called with each heartbeat.
  void tick() {
    events.tick();
    releaseHeld();
  }

  void onAck(WriteRequest request, int from, ReplicaAck message) {
    int target = request.to.indexOf(from);
    if (target < 0 || !request.isWaitingFor(target)) {
      return;
    }
    if (message.status != ReplicaStatus.OK) {
      onFailure(request, target, message.status, message.text.text());
      return;
    }
    request.acknowledged |= 1 << target;
    if (request.isEvent) {
      spread(request, target, message);
    } else {
      long id = request.id();
      if (message.state.length() > 0 && events.madeAgain(request, message.state)) {
        tell(request);
      }
      if (table.find(id) == request) {
        progress(request); // As below.
      }
    }
  }

  /// Two replicas have made the event: all get the merged state.
  private void tell(WriteRequest request) {
    int targets = request.to.places();
    if (hints.isOn()) {
      hint(request, targets);
      return;
    }
    prepare(request);
    order.requestId = 0; // Nobody waits for the answers.
    order.origin = WriteOrigin.REPAIR;
    sendPrepared(request, request.liveTargets(peers) & ~request.to.standIns() & targets);
  }

  /// A replica has made the event: the others get the state that it answered with.
  private void spread(WriteRequest request, int target, ReplicaAck message) {
    long id = request.id();
    events.made(request, target, message.state);
    int others = request.liveTargets(peers) & ~request.asked;
    request.asked |= others;
    send(request, others);
    if (table.find(id) == request) {
      progress(request); // Unless the local replica has answered inside the call, and all is over.
    }
  }

  private void progress(WriteRequest request) {
    if (request.isAnswered()) {
      endIfAllAnswered(request);
      return;
    }
    if (request.isHeld) {
      return;
    }
    if (!request.need.isMet(request.acknowledged)) {
      failIfHopeless(request);
      return;
    }
    if (config.limits().slowReplicas() == SlowReplicas.WAIT && (!held.isEmpty() || isHeldUp(request))) {
      request.isHeld = true;
      request.heldNanos = table.ageNanos(request);
      held.addLast(request);
      slowReplicaWaits++;
    } else {
      succeed(request);
    }
  }

  private boolean isHeldUp(WriteRequest request) {
    int nearby = request.asked & request.to.nearby();
    for (int i = 0; i < request.to.nodes.length; i++) {
      if ((nearby & 1 << i) != 0 && backlog.isWorthWaitingFor(request.to.nodes[i])) {
        laggingId = request.to.nodes[i];
        return true;
      }
    }
    return false;
  }

  /// Answers held writes that need not wait longer; called whenever a replica has answered or is gone.
  void releaseHeld() {
    for (WriteRequest first = held.peekFirst(); first != null && !isHeldUp(first); first = held.peekFirst()) {
      held.removeFirst();
      succeed(first);
    }
  }

  private void succeed(WriteRequest request) {
    if (request.isHeld) {
      slowReplicaWaitNanos += table.ageNanos(request) - request.heldNanos;
      request.isHeld = false;
      if (request.trace != null) {
        request.trace.onReleased(laggingId);
      }
    }
    answeredWrites++;
    versions.heard(request.version);
    hint(request, (request.to.places() & ~request.asked) | request.failed);
    answering.written(
        request.takeSink(), request.clientRequestId, Integer.bitCount(request.acknowledged), versions.newest());
    endIfAllAnswered(request);
  }

  private void endIfAllAnswered(WriteRequest request) {
    if (request.unanswered() == 0 || (!hints.isOn() && !events.isOn())) {
      end(request);
    }
  }

  /// Keeps the write for the replicas whose bits are set in `missed`; if a stand-in missed it, for the replica that
  /// this one stands in for.
  private void hint(WriteRequest request, int missed) {
    if (missed == 0 || request.isEvent) {
      return; // Without an event there is nothing yet that a replica could be given later.
    }
    if (!hints.isOn()) {
      hints.gaveUp(Integer.bitCount(missed));
      return;
    }
    request.copyInto(order);
    order.keyHash = request.keyHash;
    for (int target = 0; target < request.to.nodes.length; target++) {
      if ((missed & 1 << target) != 0) {
        int absent = request.to.standsInFor(target);
        int owner = absent < 0 ? request.to.nodes[target] : absent;
        // The successor of a lost node is a target itself, unless the write is from an earlier epoch.
        if (!topology.layout().isGone(owner) || request.to.epoch != topology.epoch()) {
          hints.keep(owner, order);
        }
      }
    }
  }

  /// A replica will not acknowledge a write that has already been answered to the client.
  private void missed(WriteRequest request, int target) {
    request.failed |= 1 << target;
    hint(request, 1 << target);
    endIfAllAnswered(request);
  }

  void onPeerLost(WriteRequest request, int nodeId) {
    int target = request.to.indexOf(nodeId);
    if (target >= 0 && request.isWaitingFor(target)) {
      onFailure(request, target, ReplicaStatus.FAILED, "connection to node " + nodeId + " lost");
    }
  }

  /// A node gives no signs of life. It may still answer, but if there are too few others the write fails, because
  /// another coordinator may reach them.
  void onPeerSilent(WriteRequest request, int nodeId) {
    int target = request.to.indexOf(nodeId);
    if (target < 0 || !request.isWaitingFor(target) || request.isHeld) {
      return;
    }
    if (request.isAnswered()) {
      missed(request, target);
      return;
    }
    if (request.isEvent && events.make(request)) {
      return;
    }
    int hopeful = (request.hopeful() & request.liveTargets(peers)) | request.acknowledged;
    if (!request.need.isMet(hopeful)) {
      fail(request, Outcome.UNAVAILABLE, true, "node " + nodeId + " has stopped responding");
    }
  }

  private void onFailure(WriteRequest request, int target, ReplicaStatus status, String text) {
    if (!request.isEvent && status == ReplicaStatus.TOO_LARGE) {
      // It was asked to make the event too, and takes what another replica has made.
      prepare(request);
      sendTo(request, target);
      return;
    }
    if (request.isAnswered()) {
      missed(request, target);
      return;
    }
    if (request.to.epoch != topology.epoch() && !request.isHeld) {
      restart(request);
      return;
    }
    if (request.isEvent && status != ReplicaStatus.FAILED) {
      request.decline(target);
    } else {
      request.failed |= 1 << target;
      request.isLeft |= status == ReplicaStatus.FAILED;
    }
    if (request.failureText.isEmpty() || status == ReplicaStatus.FAILED) {
      request.failure = status;
      request.failureText = text;
    }
    if (!request.isEvent || status == ReplicaStatus.TOO_LARGE || !events.make(request)) {
      failIfHopeless(request);
    }
  }

  /// Ends a write that can no longer reach its quorum. A write that was refused for its clock waits for all answers
  /// first: its client must know whether any replica has taken it.
  private void failIfHopeless(WriteRequest request) {
    int open = request.asked & ~request.failed;
    int awaited = request.unanswered() & request.to.scope(request.quorum);
    if (request.need.isMet(request.hopeful())
        || (request.failure == ReplicaStatus.CLOCK_AHEAD && awaited != 0)) {
      return;
    }
    if (request.to.epoch != topology.epoch()) {
      restart(request); // The missing replica may have left.
      return;
    }
    boolean isIndeterminate = request.isLeft || open != 0;
    Outcome outcome = Answering.outcomeOf(request.failure);
    if (request.isBetterElsewhere(peers, request.hopeful())) {
      outcome = Outcome.UNAVAILABLE;
    } else if (outcome == Outcome.UNAVAILABLE && isIndeterminate) {
      outcome = Outcome.FAILED;
    }
    fail(request, outcome, isIndeterminate, request.failureText);
  }

  void onExpired(WriteRequest request) {
    if (request.isHeld) {
      held.remove(request);
      request.failed |= request.unanswered();
      succeed(request);
      return;
    }
    if (request.isAnswered()) {
      hint(request, request.unanswered());
      end(request);
      return;
    }
    int acknowledged = Integer.bitCount(request.acknowledged);
    fail(
        request, Outcome.TIMED_OUT, true,
        acknowledged + " of " + QuorumCode.text(request.quorum) + " replicas acknowledged in "
            + request.budgetMillis + " ms");
  }

  /// A failed write that some replica may have is kept for the others too, so that they agree in the end. Not if
  /// its version is too far ahead: replicas would accept the hint later, and it would hide the writes made meanwhile.
  private void fail(WriteRequest request, Outcome outcome, boolean isIndeterminate, String text) {
    if (isIndeterminate && request.failure != ReplicaStatus.CLOCK_AHEAD && !versions.isBeyond(request.version)) {
      hint(request, request.to.places() & ~request.acknowledged);
    }
    answering.failed(
        request.takeSink(), request.clientRequestId, outcome, isIndeterminate,
        Integer.bitCount(request.acknowledged), request.version, text);
    end(request);
  }

  private void end(WriteRequest request) {
    table.end(request);
    request.release();
    if (free.size() < MOST_POOLED) {
      free.addLast(request);
    }
  }
}
