package org.rumbench.harness.processes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.engine.OwnAccount;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.EventKind;
import org.rumbench.result.ProcessUse;

/// One node across its processes, with the last counters of one that cannot answer. Any thread; the lock keeps a
/// signal from arriving while a sample is being taken.
final class SupervisedNode {
  private final String name;
  private final NodeLaunch how;
  private final Consumer<Pipe.Counters> onSample;
  private final Consumer<String> onWarning;
  private final List<Pipe.Latencies> latencies = new ArrayList<>();
  private volatile @Nullable NodeProcess process;
  private CompletableFuture<Boolean> serving = new CompletableFuture<>();
  private Pipe.@Nullable Start start;
  /// Null for a local JVM.
  private volatile Pipe.@Nullable Host host;
  private Pipe.@Nullable Counters counters;
  /// Without the kernel's counters of the running process.
  private NodeUsage usage = NodeUsage.NONE;

  SupervisedNode(NodeLaunch how, Consumer<Pipe.Counters> onSample, Consumer<String> onWarning) {
    this.name = how.name();
    this.how = how;
    this.onSample = onSample;
    this.onWarning = onWarning;
  }

  /// Starts a JVM, which binds `port`, or any port if that is 0.
  synchronized CompletableFuture<NodeAddress> launch(int port) {
    NodeProcess launched = how.start(System.out::println);
    process = launched;
    return !how.hasLauncher() ? how.bind(launched, port) : how.prepare(launched, host != null).thenCompose(prepared -> {
      // A restart is timed, so it computes the driver's digests only if those of the node have changed.
      boolean isChecked = host().filter(earlier -> earlier.build().equals(prepared.build()))
          .filter(earlier -> earlier.software().equals(prepared.software())).isPresent();
      host = prepared;
      if (!isChecked) {
        how.requireSameSoftware(prepared);
      }
      return how.bind(launched, port);
    });
  }

  Optional<Pipe.Host> host() {
    return Optional.ofNullable(host);
  }

  /// Why its process has ended by itself; empty if it has not. Takes no lock.
  Optional<String> loss() {
    return Optional.ofNullable(process).map(NodeProcess::exit)
        .map(exit -> exit + host().map(left -> "; its files may remain in " + left.directory()).orElse(""));
  }

  /// Starts the node in the launched JVM; the future completes when it serves.
  synchronized CompletableFuture<Boolean> start(Pipe.Start first) {
    start = first;
    serving = process().send(Pipe.Command.START, first, Boolean.class);
    return serving;
  }

  /// Begins to start a killed node again, on its directory and port.
  synchronized void restart() {
    Pipe.Start same = Objects.requireNonNull(start);
    CompletableFuture<NodeAddress> bound = launch(same.view().member(same.id()).address().port());
    NodeProcess launched = process();
    serving = bound.thenCompose(_ -> launched.send(Pipe.Command.START, same, Boolean.class));
  }

  synchronized NodeProcess process() {
    if (process == null) {
      throw new IllegalStateException(name + " is not running");
    }
    return process;
  }

  synchronized boolean isOn() {
    return process != null;
  }

  /// Whether it serves and is not paused. Throws [IllegalStateException] if it failed to start.
  private boolean isResponsive() {
    return process != null && !process.isPaused() && serving.isDone() && TcpLoop.await(serving);
  }

  /// Empty while it is killed, recovering or paused.
  synchronized Optional<Pipe.Status> status() {
    return isResponsive() ? Optional.of(process().call(Pipe.Command.STATUS, Pipe.Status.class)) : Optional.empty();
  }

  /// The account of its external engine, if it has one and serves.
  synchronized Stream<OwnAccount> account() {
    return isResponsive() ? Stream.of(process().call(Pipe.Command.ACCOUNT, OwnAccount[].class)) : Stream.empty();
  }

  /// Its counters now, or the last ones that it could report.
  synchronized NodeSample sample() {
    if (isResponsive()) {
      counters = process().call(Pipe.Command.SAMPLE, Pipe.Counters.class).earlierBy(process().aheadNanos());
      onSample.accept(counters);
      usage = usage.plusMillis(counters.events().stream().filter(event -> event.kind() == EventKind.GC_PAUSE)
          .mapToDouble(pause -> (pause.endNanos() - pause.beginNanos()) / 1e6).sum(), 0);
    }
    NodeSample sample = lastCounters().sample();
    return process != null && serving.isDone() ? sample : sample.whileOff();
  }

  /// Its local latencies since the last call, including those of processes that were killed meanwhile.
  synchronized List<Pipe.Latencies> takeLatencies() {
    fetchLatencies();
    List<Pipe.Latencies> taken = List.copyOf(latencies);
    latencies.clear();
    return taken;
  }

  private void fetchLatencies() {
    if (isResponsive()) {
      latencies.add(process().call(Pipe.Command.LATENCIES, Pipe.Latencies.class));
    }
  }

  synchronized Pipe.Counters lastCounters() {
    return Objects.requireNonNull(counters);
  }

  synchronized NodeUsage usage() {
    return process == null ? usage : usage.plus(used());
  }

  private ProcessUse used() {
    if (!how.hasLauncher()) {
      return ProcessMeter.totalOf(process().pid());
    }
    return serving.isDone() ? process().call(Pipe.Command.USAGE, ProcessUse.class) : new ProcessUse(0, null, null, 0L, 0L);
  }

  synchronized void pause() {
    resume();
    sample();
    process().pause();
  }

  synchronized void resume() {
    if (process != null) {
      process.resume();
    }
  }

  /// Samples first, because the ledger dies with the process. Nothing is known of one that is still recovering.
  synchronized void kill() {
    resume();
    fetchLatencies();
    NodeProcess victim = process();
    ProcessUse used = used();
    long sampledNanos = isResponsive() ? System.nanoTime() : victim.startNanos();
    sample();
    process = null;
    victim.kill();
    usage = usage.plus(used).plusMillis(0, (System.nanoTime() - sampledNanos) / 1e6);
    victim.awaitExit();
  }

  /// Stops the node cleanly if it serves, and ends its process in any case.
  synchronized void close() {
    if (process == null && host == null) {
      return;
    }
    // Only a process on its host can remove the directory of a killed or crashed node.
    NodeProcess running = process == null || (host != null && process.hasCrashed()) ? null : process;
    NodeProcess last = running != null ? running : how.start(System.out::println);
    try {
      if (running == null) {
        var _ = TcpLoop.await(how.prepare(last, true));
      } else if (isResponsive()) {
        last.call(Pipe.Command.STOP, Boolean.class);
      }
    } catch (IllegalStateException e) {
      onWarning.accept("WARNING: " + e.getMessage());
    } finally {
      process = null;
      if (!last.end()) {
        host().ifPresent(left -> onWarning.accept("WARNING: " + name + " may have left " + left.directory()));
      }
      host = null;
    }
  }
}
