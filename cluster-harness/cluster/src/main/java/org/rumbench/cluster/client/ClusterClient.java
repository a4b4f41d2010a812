package org.rumbench.cluster.client;

import java.util.ArrayDeque;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.flight.FlightTable;
import org.rumbench.cluster.flight.UsualTime;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.message.ClientAnswer;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.ClientRead;
import org.rumbench.cluster.message.ClientScan;
import org.rumbench.cluster.message.ClientWrite;
import org.rumbench.cluster.message.Message;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageWriter;
import org.rumbench.cluster.message.QuorumCode;
import org.rumbench.cluster.net.Network;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;

/// A client of the cluster: keeps connections to every node, chooses a coordinator for each request, and reports
/// outcomes on its own loop.
///
/// [#submitFromOutside] may be called from any thread, everything else only on the client's loop. Every submitted
/// operation ends exactly once: with a coordinator's answer, or by the client itself if the record is too large, no
/// node is connected, or no answer comes within 1.25 times the coordinator's time limit.
///
/// A write at level STRONG asks for the newest version first; both steps share this time.
///
/// An operation is sent to another coordinator if the first cannot serve it, falls silent or is lost, and a get also if
/// its answer takes longer than usual. A write keeps its version, so it counts once however often it is sent. Versions
/// grow with everything that the client has seen and with what nodes report. So a later write of the same client always
/// wins. A later write of another client wins if their clocks agree, and otherwise once a node has reported the earlier
/// one.
public final class ClusterClient implements AutoCloseable {
  private static final long SLACK_NANOS = 100_000_000;

  /// The buffers that scans have released.
  final ArrayDeque<PageWriter> sparePages = new ArrayDeque<>();
  private final ClusterConfig config;
  private final Topology topology;
  private final Environment environment;
  private final HybridTime time;
  private final WriteVersions versions;
  private final RandomStream nonces;
  private final NodeConnections nodes;
  private final CoordinatorSelector coordinators;
  private final FlightTable<ClientOperation> table;
  private final UsualTime usual = new UsualTime();
  private final long timeoutNanos;
  private final ClientRead read = new ClientRead();
  private final ClientWrite write = new ClientWrite();
  private final ClientScan scan = new ClientScan();
  private final long[] outcomes = new long[Outcome.values().length];
  private long resent;
  private long resentWrites;
  private boolean isClosed;
  private Resolver resolver = Resolver.NEWEST;

  /// Creates a client that starts to connect; [#isConnected] says when it can be used. Call it on the loop of
  /// `environment`, which must also be the loop of `network`. It draws its tag ([HybridTime]) by chance.
  ///
  /// Where keys can have siblings, it also draws what tells its writes from others with the same version. So no other
  /// client may have the same entropy, nor may an earlier one have had it.
  public ClusterClient(ClusterConfig config, ClusterView view, Environment environment, Network network) {
    this(config, view, environment, network, environment.entropy().stream("version tag").nextInt());
  }

  /// As the other, with a tag. Clients with tags of their own never make equal versions.
  public ClusterClient(ClusterConfig config, ClusterView view, Environment environment, Network network, int tag) {
    this.config = config;
    this.topology = new Topology(Layout.unknown(config, view));
    this.environment = environment;
    this.time = new HybridTime(environment.clock(), tag);
    this.versions = new WriteVersions(time);
    this.nonces = environment.entropy().stream("nonces of " + tag);
    this.table = new FlightTable<>(environment, config.limits().maxRequestsInFlight(), new TimeEvents());
    this.timeoutNanos = config.limits().requestTimeoutMillis() * 1_250_000L + SLACK_NANOS;
    this.nodes = new NodeConnections(config, view, topology, environment, network, new NodeEvents());
    this.coordinators = new CoordinatorSelector(topology, nodes, config.coordinatorChoice());
    // Places shift with the members.
    topology.onChange(() -> table.forEach(operation -> operation.tried = 0));
    nodes.begin();
  }

  /// Sets the client's data centre; the default is the first by name. The client fails over to another one while it
  /// reaches fewer nodes there than a local quorum needs. Throws [IllegalArgumentException] if no member is in it.
  public void setDataCentre(String name) {
    coordinators.setHome(name);
  }

  /// Has siblings resolved in another way than by [Resolver#NEWEST].
  public void resolveWith(Resolver other) {
    resolver = other;
  }

  /// Whether all nodes are connected and serving.
  public boolean isConnected() {
    return nodes.liveCount() == topology.layout().activeIds().size();
  }

  /// Sends the operation; call it on the client's loop. `listener` is called with the outcome on that loop, never
  /// inside this call.
  public void submit(ClientOperation operation, OperationListener listener) {
    claim(operation, listener);
    start(operation);
  }

  /// As [#submit], from any other thread; the loop sends the operation soon.
  public void submitFromOutside(ClientOperation operation, OperationListener listener) {
    claim(operation, listener);
    environment.scheduler().execute(operation);
  }

  private void claim(ClientOperation operation, OperationListener listener) {
    if (operation.listener != null) {
      throw new IllegalStateException("the operation is in flight");
    }
    operation.listener = listener;
    operation.client = this;
  }

  void start(ClientOperation operation) {
    operation.begin();
    int recordBytes = operation.key.length() + operation.value.length();
    if (recordBytes > config.limits().maxRecordBytes()) {
      operation.text =
          "key of " + operation.key.length() + " and value of " + operation.value.length() + " bytes are over "
              + config.limits().maxRecordBytes();
      refuse(operation, Outcome.TOO_LARGE);
    } else if (operation.key.length() == 0 && operation.kind != ClientOperation.Kind.SCAN) {
      operation.text = "an empty key";
      refuse(operation, Outcome.FAILED);
    } else if (isUnsupported(operation)) {
      refuse(operation, Outcome.UNSUPPORTED);
    } else if (operation.quorum < 0 || operation.quorum > config.quorums().replicas()) {
      operation.text = "a quorum of " + operation.quorum + " of " + config.quorums().replicas() + " replicas";
      refuse(operation, Outcome.FAILED);
    } else if (table.isFull()) {
      operation.text = "too many operations in flight";
      refuse(operation, Outcome.OVERLOADED);
    } else {
      if (operation.isWriting()) {
        long floor = operation.session == null ? 0 : operation.session.leastVersion(operation.key);
        operation.writeVersion = nextVersion(operation, floor);
        operation.nonce = config.versionMode().hasSiblings() ? nonces.nextInt() : 0;
      }
      begin(operation, timeoutNanos);
    }
  }

  /// Above the purge fence too, however slow this client's clock is.
  private long nextVersion(ClientOperation operation, long floor) {
    return versions.next(operation.key, Math.max(floor, topology.layout().fence().closedVersion()));
  }

  private boolean isUnsupported(ClientOperation operation) {
    boolean hasSiblings = config.versionMode().hasSiblings();
    if (operation.level == ConsistencyLevel.STRONG && (hasSiblings || config.quorums().isSloppy())) {
      operation.text = "STRONG needs strict quorums and last-write-wins";
    } else if (operation.session != null && (hasSiblings || config.quorums().isSloppy())) {
      operation.text = "a session needs strict quorums and last-write-wins";
    } else {
      operation.text = nodes.conflict(operation.level != null);
    }
    return !operation.text.isEmpty();
  }

  private void begin(ClientOperation operation, long limitNanos) {
    int place = isClosed ? -1 : coordinators.choose(operation);
    if (place < 0 && !isClosed && nodes.isCongested(operation.via)) {
      operation.text = "the connections to the nodes are congested";
      refuse(operation, Outcome.OVERLOADED);
      return;
    }
    if (place < 0) {
      operation.text = isClosed ? "the client is closed" : "no node is connected";
      refuse(operation, Outcome.UNAVAILABLE);
      return;
    }
    boolean isReading = operation.kind == ClientOperation.Kind.GET || operation.isLearning;
    table.begin(operation, isReading ? usual.nanos() : 0, limitNanos);
    send(operation, place);
  }

  private void send(ClientOperation operation, int place) {
    operation.coordinator = topology.view().members().get(place).id();
    operation.tried |= 1L << place;
    operation.traceSend();
    nodes.send(operation.coordinator, encode(operation));
  }

  /// Sends an operation to a coordinator that has not been asked yet; returns false if there is none.
  private boolean sendElsewhere(ClientOperation operation) {
    int place = isClosed ? -1 : coordinators.choose(operation);
    if (place < 0) {
      return false;
    }
    resent++;
    resentWrites += operation.isWriting() ? 1 : 0;
    send(operation, place);
    return true;
  }

  /// Ends an operation that was not sent, in a later turn of the loop: a listener that submits again must not recurse.
  private void refuse(ClientOperation operation, Outcome outcome) {
    environment.scheduler().execute(() -> end(operation, outcome));
  }

  private Message encode(ClientOperation operation) {
    long remainingMillis = table.remainingNanos(operation) / 1_000_000;
    int budgetMillis = Math.clamp(remainingMillis, 1, config.limits().requestTimeoutMillis());
    ConsistencyLevel level = operation.level;
    int quorum = level == null ? operation.quorum : QuorumCode.of(level, config.quorums().replicas());
    if (operation.kind == ClientOperation.Kind.GET || operation.isLearning) {
      read.requestId = operation.id();
      read.readQuorum = quorum;
      read.isStrong = level == ConsistencyLevel.STRONG;
      read.isVersionOnly = operation.isLearning;
      Session session = operation.isLearning ? null : operation.session;
      read.isInSession = session != null;
      read.leastVersion = session == null ? 0 : session.leastVersion(operation.key);
      read.budgetMillis = budgetMillis;
      read.key.wrap(operation.key);
      return read;
    }
    return switch (operation.kind) {
      case GET, PUT, DELETE -> {
        write.requestId = operation.id();
        write.isDelete = operation.kind == ClientOperation.Kind.DELETE;
        write.writeQuorum = quorum;
        write.budgetMillis = budgetMillis;
        write.version = operation.writeVersion;
        write.nonce = operation.nonce;
        write.expiryMillis = operation.expiryMillis();
        write.key.wrap(operation.key);
        write.value.wrap(operation.value);
        if (config.versionMode().hasSiblings()) {
          write.isOverwriting = operation.isOverwriting;
          write.context.clear();
          if (!operation.seen.equals(VectorClock.NONE)) {
            UnsafeBuffer context = VersionsCodec.encode(operation.seen);
            write.context.wrap(context, 0, context.capacity());
          }
        }
        yield write;
      }
      case SCAN -> {
        scan.requestId = operation.id();
        scan.readQuorum = quorum;
        scan.budgetMillis = budgetMillis;
        scan.count = operation.count - operation.recordCount();
        scan.from.wrap(operation.key);
        yield scan;
      }
    };
  }

  private final class NodeEvents implements NodeConnections.Listener {
    @Override
    public void onMessage(int nodeId, Message message) {
      if (message instanceof ClientAnswer answer) {
        ClientOperation operation = table.find(answer.requestId);
        if (operation != null && operation.kind != ClientOperation.Kind.SCAN) {
          onAnswer(operation, nodeId, answer);
        }
      } else if (message instanceof ClientPage page) {
        ClientOperation operation = table.find(page.requestId);
        if (operation != null && operation.kind == ClientOperation.Kind.SCAN && operation.coordinator == nodeId) {
          operation.traceReply(nodeId);
          onPage(operation, page);
        }
      }
    }

    @Override
    public void onVersion(long newest) {
      time.follow(newest);
    }

    @Override
    public void onGone(int nodeId, String cause) {
      table.forEach(operation -> {
        // This loss may start a failover, which offers new coordinators to operations that had run out of them.
        if (operation.coordinator == nodeId || !nodes.isReachable(operation.coordinator)) {
          operation.isLeft |= operation.isWriting();
          if (!sendElsewhere(operation)) {
            onAbandoned(operation, cause);
          }
        }
      });
    }
  }

  /// No other coordinator can be asked. If the present one is only silent, it may still answer.
  private void onAbandoned(ClientOperation operation, String cause) {
    if (!nodes.isConnected(operation.coordinator)) {
      operation.text = cause;
      operation.isIndeterminate = operation.isWriting();
      table.end(operation);
      end(operation, Outcome.FAILED);
    }
  }

  private void onAnswer(ClientOperation operation, int nodeId, ClientAnswer answer) {
    boolean isOk = answer.outcome == Outcome.OK;
    if (!isOk && operation.coordinator != nodeId) {
      // The operation has been sent to another coordinator, whose answer decides.
      return;
    }
    operation.coordinator = nodeId;
    operation.traceReply(nodeId);
    operation.isLeft |= answer.isIndeterminate;
    if (answer.outcome == Outcome.UNAVAILABLE && sendElsewhere(operation)) {
      return;
    }
    if (isOk && operation.isLearning) {
      long leftNanos = table.remainingNanos(operation);
      table.end(operation);
      operation.isLearning = false;
      operation.tried = 0;
      operation.writeVersion = nextVersion(operation, answer.version);
      begin(operation, leftNanos);
      return;
    }
    long version = operation.isWrite() ? operation.writeVersion : answer.version;
    if (isOk) {
      versions.observe(operation.key, version);
      if (operation.session != null) {
        operation.session.seen(operation.key, version);
      }
      time.follow(answer.version);
      if (operation.kind == ClientOperation.Kind.GET && Long.bitCount(operation.tried) == 1) {
        usual.add(table.ageNanos(operation));
      }
    }
    operation.isFound = answer.isFound;
    operation.isRepaired = answer.isRepaired;
    operation.isIndeterminate = !isOk && operation.isLeft;
    if (answer.outcome == Outcome.CLOCK_AHEAD) {
      time.refused(version, operation.isIndeterminate);
    }
    operation.version = version;
    operation.replicasAnswered = answer.answered;
    operation.result.wrap(answer.value);
    if (answer.text.length() > 0) {
      operation.text = answer.text.text();
    }
    table.end(operation);
    if (isOk && config.versionMode().hasSiblings() && answer.value.length() > 0) {
      DottedVersions found = VersionsCodec.decode(
          config.versionMode(), answer.value.buffer(), answer.value.offset(), answer.value.length());
      if (found == null) {
        operation.text = "an answer whose siblings cannot be read";
        end(operation, Outcome.FAILED);
        return;
      }
      operation.take(found, resolver);
    }
    // A write that may have taken effect is not merely unavailable.
    boolean isLeft = answer.outcome == Outcome.UNAVAILABLE && operation.isIndeterminate;
    end(operation, isLeft ? Outcome.FAILED : answer.outcome);
  }

  private void onPage(ClientOperation operation, ClientPage page) {
    if (page.outcome == Outcome.UNAVAILABLE && sendElsewhere(operation)) {
      return;
    }
    table.end(operation);
    operation.replicasAnswered += page.answered;
    if (page.outcome != Outcome.OK) {
      operation.text = page.text.text();
      end(operation, page.outcome);
    } else if (!operation.add(page, config.versionMode(), resolver)) {
      operation.text = "a corrupt page";
      end(operation, Outcome.FAILED);
    } else {
      versions.observe(page, operation.version);
      continueScan(operation);
    }
  }

  private void continueScan(ClientOperation operation) {
    if (operation.isMoreWanted) {
      operation.tried = 0;
      begin(operation, timeoutNanos);
    } else {
      operation.isFound = operation.recordCount() > 0;
      end(operation, Outcome.OK);
    }
  }

  private final class TimeEvents implements FlightTable.Listener<ClientOperation> {
    @Override
    public void onWake(ClientOperation operation) {
      sendElsewhere(operation);
    }

    @Override
    public void onExpired(ClientOperation operation) {
      operation.text = "no answer from node " + operation.coordinator;
      operation.isIndeterminate = operation.isWriting();
      operation.version = operation.writeVersion;
      table.end(operation);
      end(operation, Outcome.TIMED_OUT);
    }
  }

  private void end(ClientOperation operation, Outcome answered) {
    boolean isCongested = answered == Outcome.UNAVAILABLE && operation.text.equals(ClientAnswer.CONGESTED);
    Outcome outcome = isCongested ? Outcome.OVERLOADED : answered;
    operation.outcome = outcome;
    outcomes[outcome.ordinal()]++;
    OperationListener told = operation.listener;
    operation.listener = null;
    if (told != null) {
      told.onCompleted(operation);
    }
  }

  /// The current counters.
  public ClientMetrics metrics() {
    return new ClientMetrics(LongStream.of(outcomes).boxed().toList(), table.size(), nodes.liveCount(), resent,
        resentWrites);
  }

  /// Closes the connections; operations in flight end as failed. Idempotent.
  @Override
  public void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    nodes.close();
    table.forEach(operation -> onAbandoned(operation, "the client was closed"));
  }
}
