package org.rumbench.harness.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.storage.system.TemporaryDirectory;
import tools.jackson.core.JacksonException;

/// One JVM that runs [NodeProcessMain], as its parent sees it. Any thread, but signals from one at a time.
final class NodeProcess {
  /// A stopped process cannot notice that its parent is gone. This shell can: it sends SIGCONT when its input ends.
  private static final String PAUSE_SCRIPT =
      "trap '' INT TERM HUP PIPE; kill -STOP $0 || exit; echo; read x; kill -CONT $0";
  /// Ctrl-C reaches the whole process group, but the cell still needs its nodes to store what it has measured. An ssh
  /// that shares a connection handles SIGINT although it is ignored, so the launcher also leaves the group.
  private static final String LAUNCH_SCRIPT =
      "trap '' INT; command -v setsid >/dev/null && exec setsid \"$@\"; exec \"$@\"";
  private static final long TIMEOUT_SECONDS = 600;
  private static final long START_SECONDS = 60;
  private static final long SILENCE_SECONDS = 10;

  private final String name;
  private final long startNanos = System.nanoTime();
  private final Process process;
  private final Consumer<String> onOutput;
  private final PrintWriter requests;
  private final Map<Long, CompletableFuture<Pipe.Reply>> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private final boolean isLaunched;
  private final AtomicLong unansweredPings = new AtomicLong();
  private volatile long roundTripNanos = Long.MAX_VALUE;
  private volatile long aheadNanos;
  private volatile boolean isEnding;
  private volatile boolean isSilent;
  private volatile @Nullable String exit;
  private volatile String lastOutput = "";
  private volatile @Nullable Process pauser;

  /// Starts a local JVM, or runs `launcher` if that has words. Flags have no character that a remote shell would interpret.
  NodeProcess(String name, List<String> launcher, List<String> jvmFlags, Consumer<String> onOutput) {
    this.onOutput = onOutput;
    this.name = name;
    this.isLaunched = !launcher.isEmpty();
    List<String> command = new ArrayList<>(isLaunched ? List.of("/bin/sh", "-c", LAUNCH_SCRIPT, "sh") : List.of());
    command.addAll(launcher);
    command.add(isLaunched ? "node-process" : Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvmFlags);
    command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-XX:+PerfDisableSharedMem", "-Dstdout.encoding=UTF-8"));
    command.add("-XX:-UseDynamicNumberOfCompilerThreads");
    if (!isLaunched) {
      command.add(TemporaryDirectory.present().jvmFlag());
      command.addAll(List.of("-Drumbench.home=" + Home.present().directory(), "-cp", System.getProperty("java.class.path"),
          NodeProcessMain.class.getName()));
    }
    try {
      process = new ProcessBuilder(command).start();
    } catch (IOException e) {
      throw new UserException("cannot start " + name + ": " + e.getMessage());
    }
    requests = new PrintWriter(process.outputWriter(UTF_8), true);
    Thread errors = Thread.ofPlatform().daemon().name(name + " errors").start(this::readErrors);
    Thread.ofPlatform().daemon().name(name + " replies").start(() -> readReplies(errors));
    if (isLaunched) {
      Thread.ofPlatform().daemon().name(name + " pings").start(this::watch);
    }
  }

  /// Pings it each second, and gives it up after too many without a reply.
  private void watch() {
    while (exit == null && !isEnding) {
      if (unansweredPings.incrementAndGet() > (roundTripNanos == Long.MAX_VALUE ? START_SECONDS : SILENCE_SECONDS)) {
        isSilent = true;
        exit = name + " has not answered for " + (unansweredPings.get() - 1) + " s";
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        failPendingIfEnded();
        return;
      }
      var _ = ping();
      LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
    }
  }

  /// Returns how many milliseconds its wall clock is ahead at least, or behind if negative.
  CompletableFuture<Long> ping() {
    long sentNanos = System.nanoTime();
    long sentMillis = System.currentTimeMillis();
    return send(Pipe.Command.PING, "", Pipe.Clocks.class).thenApply(clocks -> {
      unansweredPings.set(0);
      long tookNanos = System.nanoTime() - sentNanos;
      // The fastest round trip tells the most, until drift has outdated it.
      roundTripNanos = Math.min(tookNanos, roundTripNanos + Math.min(roundTripNanos / 16, Long.MAX_VALUE - roundTripNanos));
      aheadNanos = roundTripNanos == tookNanos ? clocks.nanos() - sentNanos - tookNanos / 2 : aheadNanos;
      return clocks.wallMillis() - Math.clamp(clocks.wallMillis(), sentMillis, Math.max(sentMillis, System.currentTimeMillis()));
    });
  }

  /// How far its [System#nanoTime] is ahead of ours.
  long aheadNanos() {
    return aheadNanos;
  }

  /// Whether it has ended on a host that may still answer.
  boolean hasCrashed() {
    return exit != null && !isSilent;
  }

  /// Why it has ended; null while it runs.
  @Nullable String exit() {
    return exit;
  }

  long startNanos() {
    return startNanos;
  }

  long pid() {
    return process.pid();
  }

  /// The future fails with [IllegalStateException] if the request fails or the process ends.
  <T> CompletableFuture<T> send(Pipe.Command command, Object argument, Class<T> type) {
    long id = lastId.incrementAndGet();
    CompletableFuture<Pipe.Reply> future = new CompletableFuture<>();
    pending.put(id, future);
    requests.println(Pipe.JSON.writeValueAsString(new Pipe.Request(id, command, Pipe.JSON.valueToTree(argument))));
    failPendingIfEnded();
    Pipe.Reply timeout = new Pipe.Reply(id, Pipe.JSON.nullNode(), "no reply in " + TIMEOUT_SECONDS + " s");
    return future.completeOnTimeout(timeout, TIMEOUT_SECONDS, TimeUnit.SECONDS).thenApply(reply -> {
      if (!reply.failure().isEmpty()) {
        throw new IllegalStateException(name + ": " + reply.failure());
      }
      return Pipe.JSON.treeToValue(reply.result(), type);
    });
  }

  <T> T call(Pipe.Command command, Class<T> type) {
    return TcpLoop.await(send(command, "", type));
  }

  private void readErrors() {
    try (BufferedReader in = process.errorReader(UTF_8)) {
      in.lines().forEach(this::onOtherLine);
    } catch (IOException | UncheckedIOException _) {
      // The process was destroyed, which the reader of its replies reports.
    }
  }

  private synchronized void onOtherLine(String line) {
    if (!line.isBlank() && !OutsideOptions.isEcho(line) && !line.contains(Pipe.ECHO)) {
      // ssh says "Connection to HOST closed." after the cause.
      lastOutput = line.matches("(Shared c|C)onnection to \\S+ closed\\.") ? lastOutput : ": " + line;
      onOutput.accept(name + ": " + line);
    }
  }

  private void readReplies(Thread errors) {
    try (BufferedReader in = process.inputReader(UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        int start = line.indexOf(Pipe.REPLY);
        if (start >= 0) {
          Pipe.Reply reply = Pipe.JSON.readValue(line.substring(start + Pipe.REPLY.length()), Pipe.Reply.class);
          Optional.ofNullable(pending.remove(reply.id())).ifPresent(future -> future.complete(reply));
        } else {
          onOtherLine(line);
        }
      }
    } catch (IOException | JacksonException e) {
      lastOutput = ": its reply could not be read";
      process.destroyForcibly();
    }
    int status = process.onExit().join().exitValue();
    try {
      // A process that the launcher has left behind may hold standard error open.
      errors.join(Duration.ofSeconds(1));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    String ending = name + " ended with exit status " + status + lastOutput;
    exit = Objects.requireNonNullElse(exit, ending);
    failPendingIfEnded();
  }

  private void failPendingIfEnded() {
    String cause = exit;
    if (cause != null) {
      for (Long id : List.copyOf(pending.keySet())) {
        Optional.ofNullable(pending.remove(id))
            .ifPresent(future -> future.completeExceptionally(new IllegalStateException(cause)));
      }
    }
  }

  /// Sends SIGSTOP.
  void pause() {
    try {
      Process shell = new ProcessBuilder("/bin/sh", "-c", PAUSE_SCRIPT, Long.toString(pid())).start();
      pauser = shell;
      if (shell.getInputStream().read() < 0) {
        throw new IOException("the signal was not delivered");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot pause " + name, e);
    }
  }

  boolean isPaused() {
    return pauser != null;
  }

  /// Sends SIGCONT if it is paused.
  void resume() {
    Process shell = pauser;
    if (shell != null) {
      try {
        shell.getOutputStream().close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot resume " + name, e);
      }
      shell.onExit().join();
      pauser = null;
    }
  }

  /// Sends SIGKILL; a launched node sends it itself, since ours would hit the launcher.
  void kill() {
    if (isLaunched) {
      var _ = send(Pipe.Command.HALT, "", Boolean.class);
    } else {
      process.destroyForcibly();
    }
  }

  /// Ends it, so that a launched one removes its directory. Returns whether it has.
  boolean end() {
    if (isLaunched) {
      isEnding = true;
      requests.close();
    } else {
      kill();
    }
    awaitExit();
    return process.exitValue() == 0;
  }

  /// Returns when the process is gone, and with it its locks and its port.
  void awaitExit() {
    resume();
    if (process.onExit().completeOnTimeout(process, START_SECONDS, TimeUnit.SECONDS).join().isAlive()) {
      process.destroyForcibly().onExit().join();
    }
  }
}
