package org.rumbench.harness.targets;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.client.OperationListener;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.workload.DriverLoop;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationCompletion;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.Request;

/// The workload's port on a cluster client. If that runs on another loop than the driver, requests are handed over to
/// it, and replies back. One pending object per slot of the driver, so that nothing is allocated per operation.
public final class ClientPort implements KeyValueTarget {
  private final ClusterClient client;
  private final DriverLoop loop;
  private final boolean isOnDriverLoop;
  private final @Nullable ConsistencyLevel level;
  /// Nodes of which each has clients of its own; 0 if the client asks any.
  private final int homes;
  /// What each home's clients have seen, or all clients together; none if they do not remember.
  private final List<Session> sessions;
  private final @Nullable OperationPaths paths;
  /// By outcome, what the client said of the last request that ended so.
  private final Map<OperationOutcome, String> reasons = new ConcurrentHashMap<>();

  /// A port whose completions run on `loop`; requests are traced unless `tracer` is null.
  public ClientPort(
      ClusterClient client, DriverLoop loop, boolean isOnDriverLoop, Configuration settings, @Nullable Tracer tracer) {
    this.isOnDriverLoop = isOnDriverLoop;
    this.paths = tracer == null ? null : new OperationPaths(tracer, null);
    this.client = client;
    this.loop = loop;
    this.level = Levels.ofRequests(settings);
    this.homes = StoreKeys.hasHomes(settings) ? settings.intOf("cluster.nodes") : 0;
    this.sessions = settings.booleanOf("cluster.session")
        ? Stream.generate(Session::new).limit(Math.max(1, homes)).toList()
        : List.of();
  }

  @Override
  public void submit(Operation operation, OperationCompletion completion) {
    Pending pending;
    if (operation.attachment() instanceof Pending known) {
      pending = known;
    } else {
      pending = new Pending(operation);
      operation.attach(pending);
    }
    pending.completion = completion;
    ClientOperation request = pending.request;
    switch (operation.request()) {
      case GET -> request.get(operation.key(), 0, operation.keyLength());
      case PUT ->
          request.put(operation.key(), 0, operation.keyLength(), operation.value(), 0, operation.valueLength())
              .ttlMillis(operation.ttlMillis()).overwriting();
      case DELETE -> request.delete(operation.key(), 0, operation.keyLength()).overwriting();
      case DELETE_RANGE -> throw new UnsupportedOperationException("a cluster has no range deletes");
      case SCAN -> {
        operation.clearRows();
        request.scan(operation.key(), 0, operation.keyLength(), operation.scanLimit());
      }
    }
    if (level != null) {
      request.at(level);
    }
    if (homes > 0) {
      request.via(operation.client(homes));
    }
    if (!sessions.isEmpty()) {
      request.in(sessions.get(operation.client(sessions.size())));
    }
    if (paths != null) {
      pending.path = paths.of(operation);
      if (pending.path != null) {
        request.traced(paths.tracer(), pending.path);
        pending.stamp(LatencyCause.UNATTRIBUTED);
      }
    }
    if (isOnDriverLoop) {
      client.submit(request, pending);
    } else {
      client.submitFromOutside(request, pending);
    }
  }

  String reason(OperationOutcome outcome) {
    return reasons.getOrDefault(outcome, "");
  }

  @Nullable OperationPaths paths() {
    return paths;
  }

  /// Times a write was sent to another coordinator too; on the client's loop.
  long resentWrites() {
    return client.metrics().resentWrites();
  }

  /// One slot's request on its way to the cluster and back.
  private final class Pending implements OperationListener, Runnable, WriteReceipt {
    private final Operation operation;
    private final ClientOperation request = new ClientOperation();
    private OperationCompletion completion = (ended, outcome) -> {};
    private OperationOutcome outcome = OperationOutcome.FAILED;
    private @Nullable RequestPath path;

    Pending(Operation operation) {
      this.operation = operation;
    }

    /// On the client's loop: takes the result over while its buffers are valid.
    @Override
    public void onCompleted(ClientOperation ended) {
      outcome = outcomeOf(ended);
      if (!outcome.isAnswer() && !ended.text().isEmpty()) {
        reasons.put(outcome, ended.text());
      }
      if (outcome != OperationOutcome.OK && !ended.isIndeterminate()) {
        operation.setWithoutEffect();
      }
      if (outcome == OperationOutcome.OK && operation.request() == Request.GET) {
        operation.setValue(ended.valueBuffer(), ended.valueOffset(), ended.valueLength());
      } else if (outcome == OperationOutcome.OK && operation.request() == Request.SCAN) {
        PageReader records = ended.records();
        while (records.next()) {
          operation.addRow(records.buffer(), records.keyOffset(), records.keyLength(), records.buffer(),
              records.valueOffset(), records.valueLength());
        }
      }
      ended.releaseRecords();
      stamp(LatencyCause.UNATTRIBUTED);
      if (isOnDriverLoop) {
        completeHere();
      } else {
        loop.execute(this);
      }
    }

    /// A failure of the driver must end the cell; the transport would only close the connection.
    private void completeHere() {
      try {
        completion.onCompleted(operation, outcome);
      } catch (RuntimeException e) {
        loop.execute(() -> {
          throw e;
        });
      }
    }

    /// On the driver's loop.
    @Override
    public void run() {
      stamp(LatencyCause.DRIVER_QUEUE);
      completion.onCompleted(operation, outcome);
    }

    @Override
    public long version() {
      return request.version();
    }

    private void stamp(LatencyCause cause) {
      if (path != null) {
        path.extend(cause, loop.nanos(), null);
      }
    }

    private OperationOutcome outcomeOf(ClientOperation ended) {
      return switch (ended.outcome()) {
        case OK -> ended.kind() == ClientOperation.Kind.GET && !ended.isFound()
            ? OperationOutcome.NOT_FOUND
            : OperationOutcome.OK;
        case UNAVAILABLE -> ended.isIndeterminate() ? OperationOutcome.TIMED_OUT : OperationOutcome.UNAVAILABLE;
        case TIMED_OUT -> OperationOutcome.TIMED_OUT;
        case OVERLOADED -> ended.isIndeterminate() ? OperationOutcome.TIMED_OUT : OperationOutcome.OVERLOADED;
        case UNSUPPORTED -> OperationOutcome.UNSUPPORTED;
        case TOO_LARGE -> OperationOutcome.TOO_LARGE;
        case FAILED, CLOCK_AHEAD -> OperationOutcome.FAILED;
      };
    }
  }
}
