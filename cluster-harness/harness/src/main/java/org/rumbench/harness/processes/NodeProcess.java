package org.rumbench.harness.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.net.system.TcpLoop;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.OutsideOptions;
import tools.jackson.core.JacksonException;

/// One JVM that runs [NodeProcessMain], as its parent sees it. Any thread, but signals from one at a time.
final class NodeProcess {
  /// A stopped process cannot notice that its parent is gone. This shell can: it sends SIGCONT when its input ends.
  private static final String PAUSE_SCRIPT =
      "trap '' INT TERM HUP PIPE; kill -STOP $0 || exit; echo; read x; kill -CONT $0";
  private static final long TIMEOUT_SECONDS = 600;

  private final String name;
  private final long startNanos = System.nanoTime();
  private final Process process;
  private final PrintWriter requests;
  private final Map<Long, CompletableFuture<Pipe.Reply>> pending = new ConcurrentHashMap<>();
  private final AtomicLong lastId = new AtomicLong();
  private volatile @Nullable String exit;
  private volatile @Nullable Process pauser;

  NodeProcess(String name, List<String> jvmFlags) {
    this.name = name;
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(jvmFlags);
    command.addAll(List.of("-XX:+ExitOnOutOfMemoryError", "-Dstdout.encoding=UTF-8",
        "-Drumbench.home=" + Home.present().directory(), "-cp", System.getProperty("java.class.path"),
        NodeProcessMain.class.getName()));
    try {
      process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start " + name, e);
    }
    requests = new PrintWriter(process.outputWriter(UTF_8), true);
    Thread.ofPlatform().daemon().name(name + " replies").start(this::readReplies);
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

  private void readReplies() {
    String lastOutput = "";
    try (BufferedReader in = process.inputReader(UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        int start = line.indexOf(Pipe.REPLY);
        if (start >= 0) {
          Pipe.Reply reply = Pipe.JSON.readValue(line.substring(start + Pipe.REPLY.length()), Pipe.Reply.class);
          Optional.ofNullable(pending.remove(reply.id())).ifPresent(future -> future.complete(reply));
        } else if (!line.isBlank() && !OutsideOptions.isEcho(line)) {
          lastOutput = ": " + line;
          System.out.println(name + lastOutput);
        }
      }
    } catch (IOException | JacksonException e) {
      lastOutput = ": its reply could not be read";
      process.destroyForcibly();
    }
    exit = name + " ended with exit status " + process.onExit().join().exitValue() + lastOutput;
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

  /// Sends SIGKILL.
  void kill() {
    process.destroyForcibly();
  }

  /// Returns when the process is gone, and with it its locks and its port.
  void awaitExit() {
    resume();
    process.onExit().join();
  }
}
