package org.rumbench.cluster.coordinator;

import java.util.ArrayDeque;
import java.util.function.LongSupplier;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.flight.UsualTime;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.QuorumCode;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaRead;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.runtime.Clock;

/// Quorum reads: asks the live replicas that the [ReadPolicy] chooses, takes the answer with the highest version, and
/// has stale replicas repaired. The local replica is among them, unless they are chosen by latency.
///
/// A stuck replica is asked last. One that refuses, loses its connection or takes longer than usual is replaced by one
/// that has not been asked yet; if it still answers, that counts too. With blocking repair the client is answered once
/// enough replicas hold the winner, whichever they are.
///
/// In a sloppy quorum stand-ins are asked if there are too few replicas. If a stand-in answers that it does not know
/// the key, this counts only together with the answer of a replica.
///
/// Every method sends to the local replica last, because that one may answer inside the call and so end the request.
final class Reads {
  /// Requests kept for reuse, each with its buffers.
  private static final int MOST_POOLED = 1_024;
  private static final String NOT_STRONG = "STRONG needs strict quorums, last-write-wins and durability=synced";
  private static final String OLDER_ONLY = "no replica that answers has what the session has seen of the key";
  private static final String NO_REPLICA = "no replica of the key answered, and no fallback node has it";

  private final ClusterConfig config;
  private final Topology topology;
  private final TargetChoice choice;
  private final Peers peers;
  private final FlightTable<ClientRequest> table;
  private final Answering answering;
  private final Repairs repairs;
  private final Outstanding outstanding;
  private final Clock clock;
  private final LongSupplier expiryClock;
  private final ReadPolicy policy;
  private final RecentPercentile recent;
  private final ReplicaLatencies latencies = new ReplicaLatencies();
  private final Admission admission;
  private final UsualTime usual = new UsualTime();
  private final ArrayDeque<ReadRequest> free = new ArrayDeque<>();
  private final ReplicaRead ask = new ReplicaRead();
  private int turn;
  long answeredReads;
  long staleReads;
  long extraReads;

  Reads(
      ClusterConfig config, Topology topology, TargetChoice choice, Peers peers, FlightTable<ClientRequest> table, Answering answering,
      Repairs repairs, Outstanding outstanding, Clock clock, LongSupplier expiryClock) {
    this.config = config;
    this.topology = topology;
    this.choice = choice;
    this.peers = peers;
    this.admission = new Admission(peers);
    this.table = table;
    this.answering = answering;
    this.repairs = repairs;
    this.outstanding = outstanding;
    this.clock = clock;
    this.expiryClock = expiryClock;
    this.policy = config.reads().policy();
    this.recent = new RecentPercentile(policy.retryPercentile());
  }

  void begin(ClientRead message, ClientSink sink, boolean isSynced) {
    if (message.isStrong && (config.quorums().isSloppy() || config.versionMode().hasSiblings() || !isSynced)) {
      answering.failed(sink, message.requestId, Outcome.FAILED, false, 0, 0, NOT_STRONG);
      return;
    }
    long hash = KeyHash.of(message.key.buffer(), message.key.offset(), message.key.length());
    int partition = topology.ring().partitionOf(hash);
    Targets targets = choice.of(partition);
    int quorum = message.isStrong ? ConsistencyLevel.STRONG.quorumOf(targets.replicas())
        : message.readQuorum == 0 ? config.quorums().readQuorum() : message.readQuorum;
    // If this many replicas hold the winner, any later read of R replicas is certain to meet one of them.
    // A QuorumCode is above any N, so it stands for the holders too.
    int holders = message.isVersionOnly || (config.reads().repair() != ReadRepair.BLOCKING && !message.isStrong)
        ? 0
        : Math.max(quorum, targets.replicas() - quorum + 1);
    int needed = Math.max(quorum, holders);
    int live = KeyRequest.liveAmong(targets, peers) & targets.scope(needed);
    if (!admission.admits(needed, targets, live, table.isFull())) {
      answering.failed(sink, message.requestId, admission.outcome, false, 0, 0, admission.text);
      return;
    }
    ReadRequest request = free.pollLast();
    if (request == null) {
      request = new ReadRequest(config.versionMode());
    }
    int budget = Math.min(message.budgetMillis, config.limits().requestTimeoutMillis());
    request.open(sink, message.requestId, quorum, budget);
    request.aim(targets, needed, partition, hash);
    request.fill(message.key, holders);
    request.isVersionOnly = message.isVersionOnly;
    request.isDurable = (holders > 0 || message.isInSession) && !message.isVersionOnly;
    request.leastVersion = unlessPurged(message.leastVersion);
    int first = firstTargets(request, live);
    table.begin(request, first == live ? 0 : retryNanos(), budget * 1_000_000L);
    askAll(request, first);
  }

  /// The time after which a read first asks another replica.
  private long retryNanos() {
    long nanos = policy.retryMicros() > 0 ? policy.retryMicros() * 1_000 : recent.nanos();
    return policy.kind() == ReadPolicy.Kind.SPECULATIVE && nanos > 0 ? nanos : usual.nanos();
  }

  /// Up to the fence every owner has what a session has seen, though a tombstone now reads as version 0.
  private long unlessPurged(long leastVersion) {
    return leastVersion <= topology.layout().fence().purgedVersion() ? 0 : leastVersion;
  }

  /// Begins again with the targets of the present epoch; no earlier answer counts.
  private void restart(ReadRequest request) {
    extraReads += request.neededAsks;
    request.aim(choice.of(request.partition), request.needed(), request.partition, request.keyHash);
    request.forgetAnswers();
    request.leastVersion = unlessPurged(request.leastVersion);
    int live = request.liveInScope(peers);
    if (request.need.isMet(live)) {
      table.restart(request, retryNanos());
      askAll(request, firstTargets(request, live));
    } else {
      fail(request, Outcome.UNAVAILABLE, request.need.shortfall(live));
    }
  }

  /// Those of the given replicas that are not stuck.
  private int promptAmong(ReadRequest request, int replicas) {
    int prompt = replicas;
    for (int i = 0; i < request.to.nodes.length; i++) {
      if (outstanding.isStuck(request.to.nodes[i])) {
        prompt &= ~(1 << i);
      }
    }
    return prompt;
  }

  private int firstTargets(ReadRequest request, int all) {
    if (config.reads().asksAll()) {
      return all;
    }
    int prompt = promptAmong(request, all);
    int live = request.need.isMet(prompt) ? prompt : all;
    boolean areReplicasEnough = request.need.isMet(live & request.to.oldOwners());
    live &= areReplicasEnough ? request.to.oldOwners() : -1;
    if (policy.kind() == ReadPolicy.Kind.FASTEST && areReplicasEnough) {
      request.timed = latencies.choose(request.to.nodes, request.need, live, clock.nanos());
      return request.timed;
    }
    int local = request.to.indexOf(peers.localId());
    int chosen = local < 0 ? 0 : live & 1 << local;
    int count = request.to.nodes.length;
    // Replicas take turns, those in this data centre first; if others are needed, the replicas come first.
    int start = areReplicasEnough ? turn++ & 0xffff : 0;
    int nearby = live & request.to.nearby();
    for (int i = 0; i < 2 * count; i++) {
      chosen |= (i < count ? nearby : live) & request.need.useful(chosen) & (1 << ((start + i) % count));
    }
    return chosen;
  }

  private void askAll(ReadRequest request, int targets) {
    int local = request.to.indexOf(peers.localId());
    for (int target = 0; target < request.to.nodes.length; target++) {
      if (target != local && (targets & 1 << target) != 0) {
        ask(request, target);
      }
    }
    if (local >= 0 && (targets & 1 << local) != 0) {
      ask(request, local);
    }
  }

  private void ask(ReadRequest request, int target) {
    if (request.need.isMet(request.asked)) {
      extraReads++;
    } else {
      request.neededAsks++;
    }
    request.asked |= 1 << target;
    ask.requestId = request.id();
    ask.epoch = request.to.epoch;
    ask.partition = request.partition;
    ask.keyHash = request.keyHash;
    ask.budgetMillis = request.budgetMillis;
    ask.standsInFor = request.to.standsInFor(target);
    ask.isVersionOnly = request.isVersionOnly;
    ask.isDurable = request.isDurable;
    ask.key.wrap(request.key, 0, request.keyLength);
    int nodeId = request.to.nodes[target];
    outstanding.sent(nodeId);
    if (!peers.send(nodeId, ask)) {
      outstanding.unsent(nodeId);
    }
  }

  /// Asks a replica that has not been asked yet, if there is one; the request may have ended when this returns.
  private boolean askAnother(ReadRequest request) {
    int spare = request.liveInScope(peers) & ~request.asked;
    if (spare == 0) {
      return false;
    }
    request.isHedged = true;
    int useful = Targets.prefer(spare, request.need.useful(request.answers.answered()));
    int prompt = Targets.prefer(useful, promptAmong(request, useful));
    ask(request, Integer.numberOfTrailingZeros(Targets.prefer(prompt, request.to.nearby())));
    return true;
  }

  /// The answers take longer than usual. A read that is answered already ends here: the missing answers only serve
  /// repair.
  void onWake(ReadRequest request) {
    if (request.isAnswered()) {
      finish(request);
    } else {
      table.wakeAfter(request, usual.nanos());
      askAnother(request);
    }
  }

  /// A node gives no signs of life. It may still answer, but if there are too few others the read fails, because
  /// another coordinator may reach them.
  void onPeerSilent(ReadRequest request, int nodeId) {
    int target = request.to.indexOf(nodeId);
    if (target < 0 || !request.isWaitingFor(target) || request.isAnswered() || askAnother(request)) {
      return;
    }
    int hopeful = (request.asked & ~request.failed & request.liveInScope(peers)) | request.answers.answered();
    if (isOlderOnly(request, hopeful)) {
      fail(request, Outcome.UNAVAILABLE, OLDER_ONLY);
    } else if (!request.need.isMet(hopeful)) {
      fail(request, Outcome.UNAVAILABLE, "node " + nodeId + " has stopped responding");
    }
  }

  /// A node does not answer reads.
  void onPeerStuck(ReadRequest request, int nodeId) {
    int target = request.to.indexOf(nodeId);
    if (target >= 0 && request.isWaitingFor(target) && !request.isAnswered()) {
      askAnother(request);
    }
  }

  void onValue(ReadRequest request, int from, ReplicaValue message) {
    int target = request.to.indexOf(from);
    if (target < 0 || !request.isWaitingFor(target)) {
      return;
    }
    if (message.status != ReplicaStatus.OK) {
      onFailure(request, target, message.status, message.text.text());
      return;
    }
    recordLatency(request, target, 0);
    if (message.state == RecordState.VALUE && !request.isVersionOnly && !isStoredForm(message.value)) {
      onFailure(request, target, ReplicaStatus.FAILED, "node " + from + " answered a value that is not in stored form");
      return;
    }
    if (request.repairing == 0) {
      request.answers.add(target, message.state, message.version, message.expiryMillis, message.value);
    } else {
      request.answers.addLater(target, message.state, message.version, message.value);
    }
    progress(request);
  }

  private void recordLatency(ReadRequest request, int target, long leastNanos) {
    if ((request.timed & 1 << target) != 0) {
      request.timed &= ~(1 << target);
      latencies.add(request.to.nodes[target], Math.max(leastNanos, table.ageNanos(request)));
    }
  }

  /// A replica that has failed or is still silent counts as slow.
  private void end(ReadRequest request) {
    while (request.timed != 0) {
      recordLatency(request, Integer.numberOfTrailingZeros(request.timed), UsualTime.LEAST_NANOS);
    }
    table.end(request);
  }

  private boolean isStoredForm(ByteRegion value) {
    return value.length() >= StoredValue.HEADER_BYTES
        && StoredValue.isReadable(value.buffer().getByte(value.offset()), config.versionMode())
        && (!config.versionMode().hasSiblings() || VersionsCodec.decode(
            config.versionMode(), value.buffer(), value.offset(), value.length()) != null);
  }

  private void progress(ReadRequest request) {
    if (isUnfounded(request)) {
      if (!request.isWaiting() && !askAnother(request)) {
        fail(request, Outcome.UNAVAILABLE, NO_REPLICA);
      }
      return;
    }
    if (!request.isAnswered() && request.need.isMet(request.answers.answered())) {
      if (!request.isNewEnough()) {
        if (!request.isWaiting() && !askAnother(request)) {
          fail(request, Outcome.UNAVAILABLE, OLDER_ONLY);
        }
        return;
      }
      if (request.holdersNeeded > 0 && !request.need.isMet(request.answers.holders())) {
        spread(request);
        return;
      }
      answer(request);
      if (request.isWaiting()) {
        table.wakeAfter(request, usual.nanos());
      }
    } else if (!request.isAnswered() && !request.isWaiting()) {
      // In a joint quorum, the replica that was asked in place of another may count for one side only.
      if (!askAnother(request)) {
        fail(request, Outcome.UNAVAILABLE, request.need.shortfall(request.answers.answered()));
      }
      return;
    }
    endIfQuiet(request);
  }

  /// Whether enough replicas have answered, but only with older records than the client has seen, and none of the
  /// `hopeful` can still have it.
  private static boolean isOlderOnly(ReadRequest request, int hopeful) {
    return request.need.isMet(request.answers.answered()) && !request.isNewEnough()
        && (hopeful & ~request.answers.answered()) == 0;
  }

  /// Whether only stand-ins have answered and none of them knows the key: they would not know an older record either.
  private static boolean isUnfounded(ReadRequest request) {
    int answered = request.answers.answered();
    return !request.isAnswered() && request.answers.state() == RecordState.ABSENT && answered != 0
        && (answered & request.to.oldOwners()) == 0;
  }

  /// Replicas disagree, and too few hold the winner: writes it to those that are behind and asks the remaining ones, so
  /// that a single replica that refuses it does not fail the read.
  private void spread(ReadRequest request) {
    int behind = request.answers.stale() & ~request.repairing & ~request.failed;
    if (behind == 0) {
      return;
    }
    request.repairing |= behind;
    int others = request.liveInScope(peers) & ~request.asked;
    request.asked |= others;
    int local = request.to.indexOf(peers.localId());
    int localBit = local < 0 ? 0 : 1 << local;
    for (int target = 0; target < request.to.nodes.length; target++) {
      int bit = 1 << target & ~localBit;
      if ((behind & bit) != 0) {
        repairs.send(request, target, request.id());
      } else if ((others & bit) != 0) {
        ask(request, target);
      }
    }
    if ((behind & localBit) != 0) {
      repairs.send(request, local, request.id());
    } else if ((others & localBit) != 0) {
      ask(request, local);
    }
  }

  private void answer(ReadRequest request) {
    if ((++answeredReads & 7) == 0 && !request.isHedged) {
      usual.add(table.ageNanos(request));
    }
    if (policy.kind() == ReadPolicy.Kind.SPECULATIVE) {
      recent.add(table.ageNanos(request));
    }
    boolean isDisagreed = (request.answers.stale() & request.to.oldOwners()) != 0 || request.repairing != 0;
    if (isDisagreed) {
      staleReads++;
    }
    if (request.isVersionOnly) {
      answering.found(request.takeSink(), request.clientRequestId, false, false, request.answers.answeredCount(),
          request.answers.version(), request.answers.value(), 0, 0);
      return;
    }
    long expiryMillis = request.answers.expiryMillis();
    boolean isFound = request.answers.state() == RecordState.VALUE
        && (expiryMillis == 0 || expiryMillis > expiryClock.getAsLong());
    // A client gets all siblings of a key, and the clock, in stored form.
    int header = isFound && !config.versionMode().hasSiblings() ? StoredValue.HEADER_BYTES : 0;
    answering.found(
        request.takeSink(), request.clientRequestId, isFound,
        isDisagreed && (request.repairing != 0 || repairs.isDue(request)), request.answers.answeredCount(),
        request.answers.version(), request.answers.value(), header,
        isFound ? request.answers.valueLength() - header : 0);
  }

  /// Ends the request if it is answered and no replica is waited for any longer; replicas that are still behind are
  /// repaired then. Missing answers are waited for as long as answers usually take.
  private void endIfQuiet(ReadRequest request) {
    if (request.isAnswered() && !request.isWaiting()) {
      finish(request);
    }
  }

  private void finish(ReadRequest request) {
    end(request);
    int behind = request.isVersionOnly ? 0 : request.answers.stale() & ~request.repairing & request.to.oldOwners();
    if (behind != 0 && repairs.isDue(request)) {
      repairs.sendAll(request, behind & request.liveInScope(peers));
    }
    recycle(request);
  }

  private void recycle(ReadRequest request) {
    if (free.size() < MOST_POOLED) {
      free.addLast(request);
    }
  }

  /// The answer to a blocking repair.
  void onAck(ReadRequest request, int from, ReplicaAck message) {
    int target = request.to.indexOf(from);
    if (target < 0 || (request.repairing & 1 << target) == 0 || request.isAnswered()) {
      return;
    }
    if (message.status != ReplicaStatus.OK) {
      onFailure(request, target, message.status, message.text.text());
      return;
    }
    request.answers.repaired(target);
    progress(request);
  }

  void onPeerLost(ReadRequest request, int nodeId) {
    int target = request.to.indexOf(nodeId);
    boolean isRepairing =
        target >= 0 && (request.repairing & ~request.answers.holders() & 1 << target) != 0 && !request.isAnswered();
    if (target >= 0 && (request.isWaitingFor(target) || isRepairing)) {
      onFailure(request, target, ReplicaStatus.FAILED, "connection to node " + nodeId + " lost");
    }
  }

  /// A replica will not answer, or will not take the winner.
  private void onFailure(ReadRequest request, int target, ReplicaStatus status, String text) {
    request.failed |= 1 << target;
    request.failure = status;
    request.failureText = text;
    if (request.isAnswered()) {
      endIfQuiet(request);
    } else if (request.to.epoch != topology.epoch()) {
      restart(request);
    } else if (!askAnother(request)) {
      int hopeful = (request.asked & ~request.failed) | request.answers.holders();
      if (isOlderOnly(request, hopeful)) {
        fail(request, Outcome.UNAVAILABLE, OLDER_ONLY);
      } else if (!request.need.isMet(hopeful) || (isUnfounded(request) && !request.isWaiting())) {
        fail(request, request.isBetterElsewhere(peers, hopeful) ? Outcome.UNAVAILABLE : Answering.outcomeOf(request.failure),
            request.failureText);
      }
    }
  }

  void onExpired(ReadRequest request) {
    if (request.isAnswered()) {
      finish(request);
    } else {
      fail(
          request, Outcome.TIMED_OUT,
          request.answers.answeredCount() + " of " + QuorumCode.text(request.needed())
              + " replicas answered in " + request.budgetMillis + " ms");
    }
  }

  private void fail(ReadRequest request, Outcome outcome, String text) {
    answering.failed(
        request.takeSink(), request.clientRequestId, outcome, false, request.answers.answeredCount(), 0, text);
    end(request);
    recycle(request);
  }
}
