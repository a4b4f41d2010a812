package org.rumbench.cluster.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.QuorumCode;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.topology.Topology;

/// Scans in key order: asks a covering set of nodes, in which every partition has R replicas, for their own keys in the
/// range, and merges their pages by key. For each key the highest version wins; where keys can have siblings, the
/// states of all replicas are merged, and clients get them as they are.
///
/// The covering set is chosen greedily, without stuck nodes if possible, and kept until liveness changes. A page starts
/// again with another set if one of its nodes falls silent, gets stuck, fails or loses its connection. Scans find
/// stale replicas but do not repair them.
final class Scans {
  /// Records of a page that is longer than what is wanted.
  private static final int MOST_RECORDS = 10_000;

  private final ClusterConfig config;
  private final Topology topology;
  private final Peers peers;
  private final FlightTable<ClientRequest> table;
  private final Answering answering;
  private final TargetChoice choice;
  private final Outstanding outstanding;
  private final LongSupplier expiryClock;
  private final ReplicaScan ask = new ReplicaScan();
  private List<Integer> cover = List.of();
  private int coverQuorum;
  private long coverEpoch = -1;
  long answeredScans;

  Scans(
      ClusterConfig config, Topology topology, Peers peers, FlightTable<ClientRequest> table, Answering answering,
      TargetChoice choice, Outstanding outstanding, LongSupplier expiryClock) {
    this.config = config;
    this.topology = topology;
    this.peers = peers;
    this.table = table;
    this.answering = answering;
    this.choice = choice;
    this.outstanding = outstanding;
    this.expiryClock = expiryClock;
  }

  void begin(ClientScan message, ClientSink sink) {
    int needed = message.readQuorum == 0 ? config.quorums().readQuorum() : message.readQuorum;
    if (QuorumCode.exceeds(needed, topology.ring().replicas())) {
      answering.scanFailed(
          sink, message.requestId, Outcome.FAILED,
          "read quorum " + needed + " is above " + topology.ring().replicas() + " replicas");
      return;
    }
    if (table.isFull()) {
      answering.scanFailed(sink, message.requestId, Outcome.OVERLOADED, "too many requests in flight");
      return;
    }
    ScanRequest request = new ScanRequest(message.count, message.from, config.versionMode());
    int budget = Math.min(message.budgetMillis, config.limits().requestTimeoutMillis());
    request.open(sink, message.requestId, needed, budget);
    table.begin(request, 0, budget * 1_000_000L);
    start(request);
  }

  private void start(ScanRequest request) {
    int needed = request.quorum;
    long epoch = peers.livenessEpoch() + outstanding.epoch() + topology.epoch();
    if (coverQuorum != needed || coverEpoch != epoch || cover.isEmpty() || !request.excluded.isEmpty()) {
      List<Integer> prompt = coveringSet(request, false);
      cover = prompt.isEmpty() ? coveringSet(request, true) : prompt;
      coverQuorum = needed;
      coverEpoch = request.excluded.isEmpty() ? epoch : -1;
    }
    if (cover.isEmpty() && !coveringSet(request, id -> peers.isLive(id) || peers.isCongested(id)).isEmpty()) {
      fail(request, Outcome.UNAVAILABLE, ClientAnswer.CONGESTED);
      return;
    }
    if (cover.isEmpty()) {
      fail(request, Outcome.UNAVAILABLE, "some partition has fewer than " + QuorumCode.text(needed) + " live replicas");
      return;
    }
    request.begin(cover, topology.layout());
    if (request.count == 0) {
      finish(request);
    } else {
      advance(request);
    }
  }

  /// Starts the page again under another id, so that pages still sent for the old id are ignored.
  private void restart(ScanRequest request) {
    table.restart(request, 0);
    start(request);
  }

  /// Live nodes such that every partition has a quorum of them; empty if there is no such set. The most useful nodes
  /// are chosen first and asked last; among equally useful ones the local node is preferred.
  private List<Integer> coveringSet(ScanRequest request, boolean withStuck) {
    return coveringSet(request, id -> peers.isLive(id) && (withStuck || !outstanding.isStuck(id)));
  }

  private List<Integer> coveringSet(ScanRequest request, IntPredicate isCandidate) {
    List<Member> members = topology.view().members();
    int local = Math.max(0, topology.view().placeOf(peers.localId()));
    List<Integer> candidates = new ArrayList<>();
    for (int i = 0; i < members.size(); i++) {
      // Each coordinator starts with itself, so that different coordinators ask different nodes.
      int nodeId = members.get((i + local) % members.size()).id();
      if (isCandidate.test(nodeId) && !request.excluded.contains(nodeId)) {
        candidates.add(nodeId);
      }
    }
    List<Integer> chosen = new ArrayList<>();
    int[] covered = new int[topology.ring().partitionCount()];
    for (int[] gains = gains(request, covered); gains != null; gains = gains(request, covered)) {
      int best = -1;
      for (int nodeId : candidates) {
        best = gains[nodeId] > (best < 0 ? 0 : gains[best]) ? nodeId : best;
      }
      if (best < 0) {
        return List.of();
      }
      for (int partition = 0; partition < covered.length; partition++) {
        int target = choice.ownersOf(partition).indexOf(best);
        covered[partition] |= target < 0 ? 0 : 1 << target;
      }
      chosen.addFirst(best);
    }
    return List.copyOf(chosen);
  }

  /// By node, the partitions that it would bring closer to their quorums; null if the `covered` targets meet them all.
  private int @Nullable [] gains(ScanRequest request, int[] covered) {
    int[] gains = new int[topology.view().idBound()];
    boolean isCovered = true;
    for (int partition = 0; partition < covered.length; partition++) {
      Targets owners = choice.ownersOf(partition);
      Quorum need = owners.quorum(request.quorum);
      isCovered &= need.isMet(covered[partition]);
      for (int useful = need.useful(covered[partition]); useful != 0; useful &= useful - 1) {
        gains[owners.nodes[Integer.numberOfTrailingZeros(useful)]]++;
      }
    }
    return isCovered ? null : gains;
  }

  /// Merges and asks for pages until the request has ended or waits for another node. The local replica answers inside
  /// the call that asks it, which leads back here. This is a loop and not a recursion, since a scan over deletions has
  /// no bound.
  private void advance(ScanRequest request) {
    if (request.isAdvancing) {
      return;
    }
    request.isAdvancing = true;
    long id = request.id();
    while (request.id() == id && !request.isWaiting()) {
      if (request.merge(expiryClock.getAsLong())) {
        finish(request);
        return;
      }
      ScanRequest.Source local = null;
      for (ScanRequest.Source source : request.sources) {
        source.isWaiting = source.needsPage();
      }
      for (ScanRequest.Source source : request.sources) {
        if (source.isWaiting && source.nodeId == peers.localId()) {
          local = source;
        } else if (source.isWaiting) {
          ask(request, source);
        }
      }
      if (local != null) {
        ask(request, local);
      }
    }
    request.isAdvancing = false;
  }

  private void ask(ScanRequest request, ScanRequest.Source source) {
    ask.requestId = request.id();
    ask.epoch = request.epoch;
    ask.budgetMillis = request.budgetMillis;
    // Deletions count here and not for the client: so that many of them are passed in a few pages, each is longer.
    long wanted = (long) request.count - request.merged.recordCount();
    ask.count = (int) Math.max(wanted, Math.min(MOST_RECORDS, wanted << source.pages));
    ask.from.wrap(source.from(), 0, source.from().capacity());
    outstanding.sent(source.nodeId);
    if (!peers.send(source.nodeId, ask)) {
      outstanding.unsent(source.nodeId);
    }
  }

  void onPage(ScanRequest request, int from, ReplicaPage message) {
    for (ScanRequest.Source source : request.sources) {
      if (source.nodeId == from && source.isWaiting) {
        if (message.status != ReplicaStatus.OK) {
          exclude(request, from, Answering.outcomeOf(message.status), message.text.text());
          return;
        }
        if (!source.take(message)) {
          exclude(request, from, Outcome.FAILED, "node " + from + " sent a corrupt page");
          return;
        }
        request.pages++;
      }
    }
    if (!request.isWaiting()) {
      advance(request);
    }
  }

  /// Restarts the page without a node that failed, or reports its failure if the others do not cover its partitions.
  private void exclude(ScanRequest request, int nodeId, Outcome outcome, String text) {
    if (request.epoch != topology.epoch()) {
      restart(request);
      return;
    }
    request.excluded.add(nodeId);
    if (outcome == Outcome.UNSUPPORTED || coveringSet(request, true).isEmpty()) {
      fail(request, outcome == Outcome.FAILED && isBetterElsewhere(request) ? Outcome.UNAVAILABLE : outcome, text);
    } else {
      restart(request);
    }
  }

  /// Whether the coordinator's own replica has failed, and it cannot reach some member. Another coordinator may.
  private boolean isBetterElsewhere(ScanRequest request) {
    return request.excluded.contains(peers.localId())
        && topology.view().members().stream().anyMatch(member -> !peers.isLive(member.id()));
  }

  /// A node is gone or silent.
  void onPeerLost(ScanRequest request, int nodeId) {
    for (ScanRequest.Source source : request.sources) {
      if (source.nodeId == nodeId && !source.isWhole()) {
        restart(request);
        return;
      }
    }
  }

  /// A node answers neither reads nor scans; it is waited for only if no other nodes have its keys.
  void onPeerStuck(ScanRequest request, int nodeId) {
    if (!coveringSet(request, false).isEmpty()) {
      onPeerLost(request, nodeId);
    }
  }

  void onExpired(ScanRequest request) {
    fail(request, Outcome.TIMED_OUT, "the scan took longer than " + request.budgetMillis + " ms");
  }

  private void finish(ScanRequest request) {
    answeredScans++;
    answering.scanned(
        request.takeSink(), request.clientRequestId, request.pages, request.hasMore, request.merged);
    table.end(request);
  }

  private void fail(ScanRequest request, Outcome outcome, String text) {
    answering.scanFailed(request.takeSink(), request.clientRequestId, outcome, text);
    table.end(request);
  }
}
