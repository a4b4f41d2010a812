package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.UncaughtException;
import org.rumbench.harness.node.NodeOptions;
import org.rumbench.harness.node.StandaloneNode;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.system.OrderlyExit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `node`: one node in this process.
@Command(name = "node",
    description = {"Run one node of a cluster on a directory, until SIGTERM or Ctrl-C.",
        "The first start needs --listen, and --new or --join. The directory remembers all options."},
    footer = {"", "Exit code: 0 after a clean shutdown, 1 if the node or its seeds fail, 2 if the start is refused, "
        + "3 if it runs out of heap."},
    mixinStandardHelpOptions = true, sortOptions = false)
final class NodeCommand implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandSpec spec;

  @Parameters(paramLabel = "DIR", description = "The node's directory.")
  private Path directory = Path.of("");

  @Option(names = "--listen", paramLabel = "[HOST:]PORT",
      description = "Address for peers and clients. HOST is 127.0.0.1 by default; beyond loopback it needs --tls.")
  private @Nullable String listen;

  @Option(names = "--new", paramLabel = "ADDRESSES",
      description = "Creates a cluster of these nodes, separated by commas. Give each of them the same list.")
  private @Nullable String founders;

  @Option(names = "--join", paramLabel = "SEEDS", description = "Joins the cluster of these running nodes.")
  private @Nullable String seeds;

  @Option(names = "--replace", paramLabel = "ID",
      description = "With --join: takes over the partitions of this stopped node, which can never return.")
  private @Nullable Integer replacedId;

  @Option(names = "--rack", paramLabel = "NAME", description = "With --join: the node's rack.")
  private @Nullable String rack;

  @Option(names = "--datacenter", paramLabel = "NAME", description = "With --join: its data centre.")
  private @Nullable String dataCentre;

  @Option(names = "--weight", paramLabel = "W", description = "With --join: its relative capacity.")
  private @Nullable Double weight;

  @Option(names = "--engine", paramLabel = "NAME", description = "Storage engine (default: leveled, or the seed's).")
  private @Nullable String engine;

  @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Overrides one setting; may be repeated.")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(names = "--tls", paramLabel = "DIR", description = "Requires mutual TLS, with ca.pem, cert.pem and key.pem.")
  private @Nullable Path tls;

  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private boolean ownsProcess;

  /// Lets an uncaught exception end the JVM. Before [#call].
  void ownProcess() {
    ownsProcess = true;
  }

  /// What SIGTERM does. Any thread, also before [#call].
  void stop() {
    stopped.complete(null);
  }

  @Mixin
  @SuppressWarnings("UnusedVariable") // RumbenchCommand loads them
  private PluginsOption plugins = new PluginsOption();

  @Override
  public Integer call() {
    if (ownsProcess) {
      Thread.setDefaultUncaughtExceptionHandler(this::abort);
    }
    StandaloneNode node = new StandaloneNode(options(), spec.commandLine().getOut()::println);
    CompletableFuture<Void> _ = stopped.thenRun(node::stop);
    CompletableFuture<Integer> exitStatus = new CompletableFuture<>();
    // Without halt, the JVM would report the signal even after a clean shutdown.
    Thread hook = Thread.ofPlatform().unstarted(() -> {
      if (!exitStatus.isDone()) {
        stop();
        Runtime.getRuntime().halt(exitStatus.join());
      }
    });
    OrderlyExit.addHook(hook);
    try {
      node.run();
      exitStatus.complete(0);
    } catch (UserException e) {
      spec.commandLine().getErr().println("rumbench: " + e.getMessage());
      exitStatus.complete(e.exitStatus());
    } catch (RuntimeException e) {
      print(Thread.currentThread(), e);
    } finally {
      exitStatus.complete(1);
    }
    return exitStatus.join();
  }

  /// After a task has stopped halfway, the node cannot trust its state, not even for a clean shutdown. A restart
  /// recovers it.
  private synchronized void abort(Thread thread, Throwable exception) {
    try {
      print(thread, exception);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  private void print(Thread thread, Throwable exception) {
    PrintWriter err = spec.commandLine().getErr();
    UncaughtException.trace(exception).forEach(err::println);
    err.println("rumbench: " + UncaughtException.line(thread, exception));
    err.flush();
  }

  private NodeOptions options() {
    if (founders != null && seeds != null) {
      throw new UserException("--new and --join exclude each other; remove one");
    }
    if (seeds == null && (replacedId != null || rack != null || dataCentre != null || weight != null)) {
      throw new UserException("--replace, --rack, --datacenter and --weight need --join");
    }
    if (replacedId != null && replacedId < 0) {
      throw new UserException("--replace " + replacedId + ": give the id of a node");
    }
    // The directory remembers the names of its libraries.
    Map<String, String> known = new TreeMap<>(StandaloneNode.storedSettings(directory));
    known.putAll(set);
    Map<String, String> settings = NodeSettings.checked(set, Engines.all(known));
    if (engine != null) {
      settings.put(NodeSettings.ENGINE, Engines.named(engine, known).name());
    }
    UnaryOperator<Site> site = usual -> new Site(Objects.requireNonNullElse(rack, usual.rack()),
        Objects.requireNonNullElse(dataCentre, usual.dataCentre()), Objects.requireNonNullElse(weight, usual.weight()));
    try {
      return new NodeOptions(directory, listen == null ? null : NodeAddress.parse(listen),
          founders == null ? List.of() : NodeAddress.parseAll(founders),
          seeds == null ? List.of() : NodeAddress.parseAll(seeds),
          Objects.requireNonNullElse(replacedId, Layout.NOBODY), site, tls, settings);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage())).onOneLine();
    }
  }
}
