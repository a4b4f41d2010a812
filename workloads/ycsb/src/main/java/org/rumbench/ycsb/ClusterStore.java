package org.rumbench.ycsb;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.client.ClientOperation;
import org.rumbench.cluster.client.ClusterClient;
import org.rumbench.cluster.client.Session;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.NodeSpec;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineListener;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.StoreSettings;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import site.ycsb.Status;

/// A cluster, in this process or elsewhere, with one client that all threads share. Its writes replace what is older,
/// as those of `./rumbench run` do.
final class ClusterStore implements Store {
  private final ClusterClient client;
  private final Runnable onClose;
  /// Sent with each request, because running nodes may have other defaults.
  private final ClusterConfig.Quorums quorums;
  private final @Nullable ConsistencyLevel level;
  /// What all threads together have seen, if they are to remember it; belongs to the client's loop.
  private final @Nullable Session session;
  private final ThreadLocal<ClientOperation> requests = ThreadLocal.withInitial(ClientOperation::new);

  ClusterStore(ClusterClient client, Configuration settings, Runnable onClose) {
    this.client = client;
    this.onClose = onClose;
    this.quorums = StoreSettings.cluster(settings).quorums();
    this.level = Levels.ofRequests(settings);
    this.session = settings.booleanOf("cluster.session") ? new Session() : null;
  }

  /// Starts the nodes that have their data in `directories`, or makes new ones there.
  static ClusterStore open(StoreSetup setup, List<Path> directories) {
    List<NodeSpec> nodes = new ArrayList<>();
    for (int id = 0; id < directories.size(); id++) {
      nodes.add(setup.node(directories.get(id), EngineListener.NONE));
    }
    SystemRuntime runtime = SystemRuntime.start(setup.settings().intOf("cluster.backgroundThreads"));
    TcpLoop loop = TcpLoop.start("client-loop");
    try {
      EmbeddedCluster cluster = EmbeddedCluster.start(
          setup.cluster(), nodes, runtime, Entropy.of(1), setup.settings().intOf("cluster.basePort"));
      try {
        return new ClusterStore(cluster.connect(loop), setup.settings(), () -> {
          try (runtime; loop; cluster) {
            // A run may ask fewer replicas than the load did.
            cluster.awaitReplicas();
            if (setup.durability() == Durability.NONE) {
              cluster.flushAll();
            }
          }
        });
      } catch (RuntimeException | Error e) {
        cluster.close();
        throw e;
      }
    } catch (RuntimeException | Error e) {
      loop.close();
      runtime.close();
      throw e;
    }
  }

  @Override
  public Answer get(byte[] key) {
    return ask(requests.get().get(new UnsafeBuffer(key), 0, key.length));
  }

  @Override
  public Answer put(byte[] key, byte[] value) {
    return ask(requests.get().put(new UnsafeBuffer(key), 0, key.length, new UnsafeBuffer(value), 0, value.length)
        .overwriting());
  }

  @Override
  public Answer delete(byte[] key) {
    return ask(requests.get().delete(new UnsafeBuffer(key), 0, key.length).overwriting());
  }

  @Override
  public Answer scan(byte[] key, int count) {
    return ask(requests.get().scan(new UnsafeBuffer(key), 0, key.length, count));
  }

  private Answer ask(ClientOperation request) {
    if (level != null) {
      request.at(level);
    } else {
      request.quorum(switch (request.kind()) {
        case GET, SCAN -> quorums.readQuorum();
        case PUT, DELETE -> quorums.writeQuorum();
      });
    }
    if (session != null) {
      request.in(session);
    }
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    client.submitFromOutside(request, ended -> {
      try {
        answer.complete(answerOf(ended));
      } catch (RuntimeException | Error e) {
        answer.completeExceptionally(e); // Else the thread would wait for ever.
      }
    });
    return answer.join();
  }

  /// On the client's loop, where the result's buffers are valid.
  private static Answer answerOf(ClientOperation ended) {
    Status status = statusOf(ended.outcome(), ended.isIndeterminate());
    if (!status.isOk()) {
      String mend = ended.outcome() == Outcome.TOO_LARGE ? "; raise rumbench.cluster.maxRecordBytes" : "";
      return Answer.failed(status, ended.text() + mend);
    }
    return switch (ended.kind()) {
      case GET -> ended.isFound()
          ? Answer.found(List.of(Answer.value(ended.valueBuffer(), ended.valueOffset(), ended.valueLength())))
          : Answer.NOT_FOUND;
      case SCAN -> Answer.found(values(ended.records()));
      case PUT, DELETE -> Answer.DONE;
    };
  }

  /// What YCSB calls an outcome; `isIndeterminate` says of a write that it may take effect all the same.
  static Status statusOf(Outcome outcome, boolean isIndeterminate) {
    return switch (outcome) {
      case OK -> Status.OK;
      case TIMED_OUT -> Answer.TIMED_OUT;
      case UNAVAILABLE, OVERLOADED -> isIndeterminate ? Answer.TIMED_OUT : Status.SERVICE_UNAVAILABLE;
      case TOO_LARGE -> Status.BAD_REQUEST;
      case UNSUPPORTED -> Status.NOT_IMPLEMENTED;
      case FAILED, CLOCK_AHEAD -> Status.ERROR;
    };
  }

  private static List<byte[]> values(PageReader records) {
    List<byte[]> values = new ArrayList<>();
    while (records.next()) {
      values.add(Answer.value(records.buffer(), records.valueOffset(), records.valueLength()));
    }
    return values;
  }

  @Override
  public void close() {
    onClose.run();
  }
}
