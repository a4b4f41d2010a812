package org.rumbench.cluster.coordinator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaScan;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.ring.Ring;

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
  private final Ring ring;
  private final Peers peers;
  private final FlightTable<ClientRequest> table;
  private final Answering answering;
  private final int[] nodeIds;
  private final Outstanding outstanding;
  private final ReplicaScan ask = new ReplicaScan();
  private List<Integer> cover = List.of();
  private int coverQuorum;
  private long coverEpoch = -1;
  long answeredScans;

  Scans(
      ClusterConfig config, Ring ring, Peers peers, FlightTable<ClientRequest> table, Answering answering,
      int[] nodeIds, Outstanding outstanding) {
    this.config = config;
    this.ring = ring;
    this.peers = peers;
    this.table = table;
    this.answering = answering;
    this.nodeIds = nodeIds;
    this.outstanding = outstanding;
  }

  void begin(ClientScan message, ClientSink sink) {
    int needed = message.readQuorum == 0 ? config.quorums().readQuorum() : message.readQuorum;
    if (needed > ring.replicas()) {
      answering.scanFailed(
          sink, message.requestId, Outcome.FAILED,
          "read quorum " + needed + " is above " + ring.replicas() + " replicas");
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
    long epoch = peers.livenessEpoch() + outstanding.epoch();
    if (coverQuorum != needed || coverEpoch != epoch || cover.isEmpty() || !request.excluded.isEmpty()) {
      List<Integer> prompt = coveringSet(request, false);
      cover = prompt.isEmpty() ? coveringSet(request, true) : prompt;
      coverQuorum = needed;
      coverEpoch = request.excluded.isEmpty() ? epoch : -1;
    }
    if (cover.isEmpty()) {
      fail(request, Outcome.UNAVAILABLE, "some partition has fewer than " + needed + " live replicas");
      return;
    }
    request.begin(cover);
    if (request.count == 0) {
      finish(request);
    } else {
      advance(request);
    }
  }

  /// Starts the page again under another id, so that pages still sent for the old id are ignored.
  private void restart(ScanRequest request) {
    long remainingNanos = table.remainingNanos(request);
    table.end(request);
    table.begin(request, 0, remainingNanos);
    start(request);
  }

  /// Live nodes such that every partition has a quorum of them; empty if there is no such set. The most useful nodes
  /// are chosen first and asked last; among equally useful ones the local node is preferred.
  private List<Integer> coveringSet(ScanRequest request, boolean withStuck) {
    int[] missing = new int[ring.partitionCount()];
    Arrays.fill(missing, request.quorum);
    int open = missing.length;
    List<Integer> candidates = new ArrayList<>();
    for (int i = 0; i < nodeIds.length; i++) {
      // Each coordinator starts with itself, so that different coordinators ask different nodes.
      int nodeId = nodeIds[(i + indexOfLocal()) % nodeIds.length];
      if (peers.isLive(nodeId) && !request.excluded.contains(nodeId) && (withStuck || !outstanding.isStuck(nodeId))) {
        candidates.add(nodeId);
      }
    }
    List<Integer> chosen = new ArrayList<>();
    while (open > 0) {
      int best = -1;
      int bestGain = 0;
      for (int i = 0; i < candidates.size(); i++) {
        int gain = gain(candidates.get(i), missing);
        if (gain > bestGain) {
          best = i;
          bestGain = gain;
        }
      }
      if (best < 0) {
        return List.of();
      }
      int nodeId = candidates.get(best);
      candidates.removeIf(candidate -> candidate == nodeId);
      for (int partition = 0; partition < missing.length; partition++) {
        if (missing[partition] > 0 && ring.rankOf(partition, nodeId) >= 0 && --missing[partition] == 0) {
          open--;
        }
      }
      chosen.addFirst(nodeId);
    }
    return chosen;
  }

  private int indexOfLocal() {
    for (int i = 0; i < nodeIds.length; i++) {
      if (nodeIds[i] == peers.localId()) {
        return i;
      }
    }
    return 0;
  }

  private int gain(int nodeId, int[] missing) {
    int gain = 0;
    for (int partition = 0; partition < missing.length; partition++) {
      if (missing[partition] > 0 && ring.rankOf(partition, nodeId) >= 0) {
        gain++;
      }
    }
    return gain;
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
      if (request.merge()) {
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
    request.excluded.add(nodeId);
    if (outcome == Outcome.UNSUPPORTED || coveringSet(request, true).isEmpty()) {
      fail(request, outcome, text);
    } else {
      restart(request);
    }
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
