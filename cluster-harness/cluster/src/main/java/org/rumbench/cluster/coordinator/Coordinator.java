package org.rumbench.cluster.coordinator;

import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.handoff.Hints;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.ReplicaAck;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.message.ReplicaStatus;
import org.rumbench.cluster.message.ReplicaValue;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.trace.RemoteTrace;
import org.rumbench.cluster.trace.TraceEndpoint;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.Storage;

/// The coordinator of one node. Any node that serves can coordinate requests for any key. Owned by the node's loop.
///
/// A client's message is answered exactly once through its sink, at the latest when its time limit is over. Answers of
/// replicas that come too late find no request and are dropped.
public final class Coordinator {
  /// A client's page of a scan ends once it has this many bytes.
  public static final int PAGE_BYTES = 512 * 1024;

  /// All coordinators together may fill one part in this many of a replica's queue before they wait for the replica.
  /// That leaves room for what is under way, and it is little enough to be done within the time limit of a write.
  private static final int QUEUE_SHARE = 8;

  /// Heartbeats without an answer after which other replicas are asked: about a second.
  private static final int READ_QUIET_TICKS = 4;

  /// A speculative retry may be due within a fraction of a millisecond.
  private static final long SPECULATIVE_SLACK_NANOS = 20_000;

  private final FlightTable<ClientRequest> table;
  private final Answering answering;
  private final Peers peers;
  private boolean isSynced = true;
  private final Topology topology;
  private final Backlog backlog;
  private final Outstanding readsAndScans;
  private final Repairs repairs;
  private final Reads reads;
  private final Writes writes;
  private final Hints hints;
  private final Scans scans;
  private @Nullable TraceEndpoint tracing;
  private boolean isInTransit;

  /// A coordinator without requests; `versions` are the node's, and `hintStorage` keeps the writes that other nodes
  /// miss.
  public Coordinator(
      ClusterConfig config, Topology topology, Environment environment, Peers peers, VersionHorizon versions,
      Storage hintStorage) {
    this.peers = peers;
    this.topology = topology;
    topology.onChange(() ->
        isInTransit = topology.layout().isInTransit(peers.localId()) || topology.layout().isGone(peers.localId()));
    answering = new Answering(config.versionMode());
    long slackNanos = config.reads().policy().kind() == ReadPolicy.Kind.SPECULATIVE
        ? SPECULATIVE_SLACK_NANOS
        : FlightTable.DEFAULT_SLACK_NANOS;
    table = new FlightTable<>(environment, config.limits().maxRequestsInFlight(), slackNanos, new TimeEvents());
    long heartbeats = config.limits().requestTimeoutMillis() * 1_000_000L / FailureDetector.HEARTBEAT_NANOS;
    backlog = new Backlog(
        peers, topology, (int) Math.max(READ_QUIET_TICKS, heartbeats),
        config.limits().maxQueuedRequests() / QUEUE_SHARE);
    readsAndScans = new Outstanding(Topology.ID_BOUND, READ_QUIET_TICKS);
    hints = new Hints(config, topology, environment, hintStorage, backlog::send, peers.localId(), versions);
    repairs = new Repairs(config, peers, backlog, versions);
    TargetChoice choice = new TargetChoice(topology, peers, config.quorums().isSloppy());
    LongSupplier expiryClock =
        () -> Math.max(environment.clock().wallMillis(), topology.layout().fence().expiredMillis());
    reads = new Reads(
        config, topology, choice, peers, table, answering, repairs, readsAndScans, environment.clock(), expiryClock);
    writes = new Writes(config, topology, choice, peers, table, answering, backlog, hints, versions, environment.clock());
    scans = new Scans(config, topology, peers, table, answering, choice, readsAndScans, expiryClock);
  }

  /// Traces clients' requests; the node then reports each message to a replica with [#onSending].
  public void trace(TraceEndpoint endpoint) {
    tracing = endpoint;
  }

  /// A message with this request id is about to be sent to a replica.
  public void onSending(int nodeId, long requestId) {
    if (tracing == null || !tracing.isEnabled()) {
      return;
    }
    ClientRequest request = table.find(requestId);
    if (request != null && !request.isAnswered()) {
      RemoteTrace trace = request.trace;
      if (trace == null || trace.requestId() != requestId) { // A scan restarts under a new id.
        trace = tracing.beginRequest(requestId, trace == null ? request.beginNanos() : trace.beginNanos());
        request.trace = trace;
      }
      trace.onSent(nodeId);
    }
  }

  /// The writes that are kept for other nodes.
  public Hints hints() {
    return hints;
  }

  /// Whether all replicas have answered what they were sent, and live ones have received what they missed before.
  public boolean isSettled() {
    return backlog.total() == 0 && hints.isEmptyFor(id -> peers.isLive(id) || topology.layout().isGone(id));
  }

  /// A client's read.
  public void read(ClientRead message, ClientSink sink) {
    if (serves(sink, message.requestId)) {
      reads.begin(message, sink, isSynced);
    }
  }

  /// Says whether its node fsyncs each write, without which it refuses the level STRONG.
  public void setSynced(boolean synced) {
    isSynced = synced;
  }

  /// A client's put or delete.
  public void write(ClientWrite message, ClientSink sink) {
    if (serves(sink, message.requestId)) {
      writes.begin(message, sink);
    }
  }

  /// Answers a client's read or scan as overloaded, without beginning it.
  public void shed(Message request, ClientSink sink, String reason) {
    if (request instanceof ClientScan scan) {
      answering.scanFailed(sink, scan.requestId, Outcome.OVERLOADED, reason);
    } else {
      answering.failed(sink, ((ClientRead) request).requestId, Outcome.OVERLOADED, false, 0, 0, reason);
    }
  }

  private boolean serves(ClientSink sink, long requestId) {
    boolean isServing = isServing();
    if (!isServing) {
      answering.failed(sink, requestId, Outcome.UNAVAILABLE, false, 0, 0, notServing());
    }
    return isServing;
  }

  private boolean isServing() {
    return peers.isLive(peers.localId()) && !isInTransit;
  }

  private String notServing() {
    int id = peers.localId();
    return "node " + id + (id == topology.layout().leavingId() ? " is leaving" : " does not serve yet");
  }

  /// Whether it has no request in flight and no hint, so that nothing is lost if its node leaves.
  public boolean isDrained() {
    return table.size() == 0 && hints.isEmptyFor(_ -> true);
  }

  /// A client's scan.
  public void scan(ClientScan message, ClientSink sink) {
    if (isServing()) {
      scans.begin(message, sink);
    } else {
      answering.scanFailed(sink, message.requestId, Outcome.UNAVAILABLE, notServing());
    }
  }

  /// A replica's answer to a read.
  public void onValue(int from, ReplicaValue message) {
    readsAndScans.answered(from, message.status == ReplicaStatus.OK);
    if (table.find(message.requestId) instanceof ReadRequest request) {
      request.traceReply(from);
      reads.onValue(request, from, message);
    }
  }

  /// A replica's answer to a write or a repair.
  public void onAck(int from, ReplicaAck message) {
    backlog.answered(from, message.status == ReplicaStatus.OK);
    // After an answer to a hint the next one is sent; the local replica may then fill the message anew.
    boolean isOfHint = message.requestId < 0;
    hints.onAck(from, message);
    ClientRequest request = isOfHint ? null : table.find(message.requestId);
    if (request instanceof WriteRequest write) {
      if (!write.isHeld) {
        write.traceReply(from);
      }
      writes.onAck(write, from, message);
    } else if (request instanceof ReadRequest read) {
      read.traceReply(from);
      reads.onAck(read, from, message);
    }
    writes.releaseHeld();
  }

  /// A replica's answer to a scan.
  public void onPage(int from, ReplicaPage message) {
    readsAndScans.answered(from, message.status == ReplicaStatus.OK);
    if (table.find(message.requestId) instanceof ScanRequest request) {
      request.traceReply(from);
      scans.onPage(request, from, message);
    }
  }

  /// The connection to a node is gone: the node will not answer what it was asked.
  public void onPeerLost(int nodeId) {
    backlog.lost(nodeId);
    hints.onLost(nodeId);
    readsAndScans.lost(nodeId);
    table.forEach(
        request -> {
          switch (request) {
            case ReadRequest read -> reads.onPeerLost(read, nodeId);
            case WriteRequest write -> writes.onPeerLost(write, nodeId);
            case ScanRequest scan -> scans.onPeerLost(scan, nodeId);
          }
        });
    writes.releaseHeld();
  }

  /// A node no longer gives signs of life: others are asked in its place, though it may still answer.
  public void onPeerSilent(int nodeId) {
    table.forEach(
        request -> {
          switch (request) {
            case ReadRequest read -> reads.onPeerSilent(read, nodeId);
            case ScanRequest scan -> scans.onPeerLost(scan, nodeId);
            case WriteRequest write -> writes.onPeerSilent(write, nodeId);
          }
        });
    writes.releaseHeld();
  }

  /// Called with each heartbeat.
  public void tick() {
    backlog.tick();
    readsAndScans.tick(this::onPeerStuck);
    writes.tick();
    hints.tick(peers::isLive);
  }

  /// A node gives signs of life but no answers: others are asked in its place.
  private void onPeerStuck(int nodeId) {
    table.forEach(
        request -> {
          switch (request) {
            case ReadRequest read -> reads.onPeerStuck(read, nodeId);
            case ScanRequest scan -> scans.onPeerStuck(scan, nodeId);
            case WriteRequest _ -> {
              // A write has already gone to all replicas.
            }
          }
        });
  }

  private final class TimeEvents implements FlightTable.Listener<ClientRequest> {
    @Override
    public void onWake(ClientRequest request) {
      if (request instanceof ReadRequest read) {
        reads.onWake(read);
      } else if (request instanceof WriteRequest write) {
        writes.onWake(write);
      }
    }

    @Override
    public void onExpired(ClientRequest request) {
      switch (request) {
        case ReadRequest read -> reads.onExpired(read);
        case WriteRequest write -> writes.onExpired(write);
        case ScanRequest scan -> scans.onExpired(scan);
      }
    }
  }

  /// Ends all requests without an answer; their clients see the connection close.
  public void stop() {
    table.stop();
  }

  /// The current counters.
  public CoordinatorMetrics metrics() {
    return new CoordinatorMetrics(
        reads.answeredReads, writes.answeredWrites, scans.answeredScans, answering.count(Outcome.UNAVAILABLE),
        answering.count(Outcome.TIMED_OUT), answering.count(Outcome.OVERLOADED), answering.count(Outcome.FAILED),
        reads.staleReads, repairs.repairWrites, writes.missedReplicaWrites, backlog.lostWrites, writes.slowReplicaWaits,
        writes.slowReplicaWaitNanos, reads.extraReads, table.size(), backlog.total());
  }
}
