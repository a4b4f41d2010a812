package org.rumbench.harness.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.system.NodeHost;
import org.rumbench.cluster.node.system.NodeSpec;
import org.rumbench.cluster.node.system.Surroundings;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.GcPauses;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.UncaughtException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.Jobs;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.ReplicaLatencies;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.result.EventKind;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.OrderlyExit;
import org.rumbench.runtime.system.SystemRuntime;
import tools.jackson.databind.JsonNode;

/// The program of one node process. It ends when its standard input does, however its parent ended.
public final class NodeProcessMain {
  private static final int BATCH_BYTES = 256 * 1024;

  /// A launched node whose parent has been silent so long takes the connection for lost.
  private static final long ORPHAN_NANOS = 120_000_000_000L;

  private final Sigkill sigkill = new Sigkill();
  private final NodeSite site = new NodeSite();
  private final EventLog events = new EventLog();
  private final ReplicaLatencies latencies = new ReplicaLatencies();
  private final GcPauses gcPauses = new GcPauses();
  private volatile @Nullable TcpLoop loop;
  private volatile long pingedNanos;
  private volatile @Nullable Running running;
  /// Belongs to the loop.
  private @Nullable Cursor cursor;

  private record Running(NodeHost host, ClusterConfig config, ClusterView view) {}

  private NodeProcessMain() {}

  /// Serves the requests of the parent, concurrently: counters are sampled while the node settles.
  @SuppressWarnings("SystemConsoleNull") // JDK 25 returns null again
  public static void main(String[] arguments) throws IOException {
    Console console = System.console();
    if (console != null && console.isTerminal()) {
      // A terminal would echo the requests with their credentials, and pass on no end of input.
      System.out.println("it runs on a terminal; use a command that allocates none, such as ssh without -t");
      System.exit(UserException.BAD_INPUT);
    }
    // Ctrl-C reaches the whole process group, but the cell still needs its nodes to store what it has measured.
    OrderlyExit.addHook(Thread.ofPlatform().unstarted(new CompletableFuture<Void>()::join));
    NodeProcessMain main = new NodeProcessMain();
    Thread.setDefaultUncaughtExceptionHandler(NodeProcessMain::abort);
    try (BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      Plugins.addFolder(Home.present().plugins());
      var _ = Executors.newSingleThreadScheduledExecutor().scheduleWithFixedDelay(main::endIfOrphaned, 1, 1, TimeUnit.SECONDS);
      Executor workers = Executors.newCachedThreadPool();
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        Pipe.Request request = Pipe.JSON.readValue(line, Pipe.Request.class);
        // The end of the input must find the directory known.
        Executor executor = request.command() == Pipe.Command.PREPARE ? Runnable::run : workers;
        executor.execute(() -> System.out.println(Pipe.REPLY + Pipe.JSON.writeValueAsString(main.reply(request))));
      }
    } catch (RuntimeException | Error e) {
      e.printStackTrace(System.out);
    } finally {
      main.end();
    }
  }

  /// A node without one of its threads would spoil the measurement. The parent quotes the last line.
  private static synchronized void abort(Thread thread, Throwable exception) {
    try {
      UncaughtException.trace(exception).forEach(System.out::println);
      System.out.println(UncaughtException.line(thread, exception));
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private void endIfOrphaned() {
    if (pingedNanos != 0 && System.nanoTime() - pingedNanos > ORPHAN_NANOS) {
      end();
    }
  }

  private void end() {
    boolean isRemoved = false;
    try {
      isRemoved = site.remove();
    } finally {
      Runtime.getRuntime().halt(isRemoved ? 0 : 1);
    }
  }

  private Pipe.Reply reply(Pipe.Request request) {
    try {
      return new Pipe.Reply(request.id(), Pipe.JSON.valueToTree(execute(request.command(), request.argument())), "");
    } catch (UserException | IllegalArgumentException e) {
      return new Pipe.Reply(request.id(), Pipe.JSON.nullNode(), String.valueOf(e.getMessage()));
    } catch (IOException | RuntimeException | Error e) {
      return new Pipe.Reply(request.id(), Pipe.JSON.nullNode(), e.toString());
    }
  }

  private Object execute(Pipe.Command command, JsonNode argument) throws IOException {
    return switch (command) {
      case PING -> {
        pingedNanos = System.nanoTime();
        yield new Pipe.Clocks(pingedNanos, System.currentTimeMillis());
      }
      case PREPARE -> site.prepare(Pipe.JSON.treeToValue(argument, Pipe.Place.class));
      case BIND -> {
        Pipe.Bind bind = Pipe.JSON.treeToValue(argument, Pipe.Bind.class);
        TcpLoop started = TcpLoop.start("cluster-loop", bind.credentials().options());
        loop = started;
        yield started.reserve(bind.address());
      }
      case REACH -> NodeSite.reach(Pipe.JSON.treeToValue(argument, NodeAddress.class));
      case USAGE -> site.usage();
      case HALT -> {
        sigkill.send();
        yield false;
      }
      case START -> done(start(Pipe.JSON.treeToValue(argument, Pipe.Start.class)));
      case SAMPLE -> sample();
      case LATENCIES -> Pipe.Latencies.of(latencies.take());
      case ACCOUNT -> Stream.ofNullable(running().host().call(Node::replica).account()).toList();
      case STATUS -> running().host().call(this::status);
      case SETTLE -> {
        TcpLoop.await(running().host().begin(node -> node.replica().flush().completion()));
        yield done(running().host().begin(node -> node.replica().settle().completion()));
      }
      case AWAIT_COMPACTION -> done(running().host().begin(node -> node.replica().awaitIdle().completion()));
      case PRELOAD -> {
        Preload reads = Pipe.JSON.treeToValue(argument, Preload.class);
        yield done(running().host().begin(node -> node.replica().preload(reads).completion()));
      }
      case LIMIT_DELETIONS -> {
        running().host().run(node -> node.replica().setDeletionsLimited(argument.asBoolean()));
        yield true;
      }
      case DROP_CACHE -> Jobs.dropCache(running().host().storage().sub("engine"));
      case RECORDS -> running().host().call(node -> records(node, argument.asBoolean()));
      case STOP -> {
        running().host().close();
        yield true;
      }
    };
  }

  private static boolean done(CompletableFuture<Void> work) {
    TcpLoop.await(work);
    return true;
  }

  private Running running() {
    return Objects.requireNonNull(running, "the node has not started");
  }

  private CompletableFuture<Void> start(Pipe.Start start) {
    Configuration settings = new Configuration(start.settings());
    StoreSetup setup = StoreSetup.of(start.design(), settings);
    ClusterConfig config = setup.cluster().withOwnBackgroundThreads(0);
    NodeSpec spec =
        setup.node(Path.of(start.directory()), events.listener("node-" + start.id()), latencies.newListener());
    NodeHost host = new NodeHost(
        start.id(), config, start.view(), spec, Objects.requireNonNull(loop),
        SystemRuntime.startWithFlushPool(settings.intOf("cluster.backgroundThreads")),
        Entropy.of(settings.longOf("workload.seed")), Surroundings.NONE);
    running = new Running(host, config, start.view());
    return host.start();
  }

  private Pipe.Counters sample() {
    List<NodeMetrics> metrics = List.of(running().host().metrics());
    NodeSample sample = NodeSample.ofAll(metrics, running().config().quorums().replicas()).getFirst();
    List<EventLog.Piece> pieces = new ArrayList<>();
    List<String> failures = new ArrayList<>();
    events.drainTo(pieces, failures);
    long jvmStartNanos = System.nanoTime() - GcPauses.uptimeMillis() * 1_000_000;
    for (GcPauses.Pause pause : gcPauses.take()) {
      pieces.add(new EventLog.Piece(EventKind.GC_PAUSE, sample.node(), jvmStartNanos + pause.beginMillis() * 1_000_000,
          jvmStartNanos + pause.endMillis() * 1_000_000, 0, 0, null));
    }
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return new Pipe.Counters(sample, NodeSample.lastFailure(metrics), pieces, failures,
        compiler == null ? 0 : compiler.getTotalCompilationTime());
  }

  private Pipe.Status status(Node node) {
    List<Integer> ids = running().view().members().stream().map(Member::id).toList();
    return new Pipe.Status(ids.stream().filter(id -> node.isLive(id) && node.health(id) == Health.UP).toList(),
        ids.stream().filter(node::owes).toList(), NodeHost.backlog(node.metrics()));
  }

  private List<Pipe.StoredRecord> records(Node node, boolean isFirst) {
    if (isFirst) {
      closeCursor();
      cursor = node.replica().entries(KeyPredicate.ALL);
    }
    List<Pipe.StoredRecord> batch = new ArrayList<>();
    int bytes = 0;
    while (cursor != null && bytes < BATCH_BYTES) {
      if (cursor.next()) {
        batch.add(RemoteCursor.copyOf(cursor));
        bytes += batch.getLast().key().length + batch.getLast().value().length;
      } else {
        closeCursor();
      }
    }
    return batch;
  }

  private void closeCursor() {
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
