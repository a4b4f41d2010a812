package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.Main;
import org.rumbench.harness.machine.OutsideOptions;
import org.rumbench.runtime.system.JvmFlags;
import picocli.CommandLine;

/// Runs `rumbench node` and `rumbench client` for tests: on threads of this JVM, or as processes.
final class TestNodes implements AutoCloseable {
  /// An unreachable socket would be closed.
  private static final List<DatagramSocket> CLAIMS = new CopyOnWriteArrayList<>();

  private final List<Started> started = new ArrayList<>();
  private final Path directory;

  /// A command that may still run. `terminate` is SIGTERM and `kill` is SIGKILL, or an interrupt for a thread.
  record Started(StringWriter output, CompletableFuture<Integer> exit, Runnable terminate, Runnable kill) {
    Started awaitOutput(String text) {
      Waiting.until(() -> exit.isDone() || output.toString().contains(text), "'" + text + "'");
      assertThat(output.toString()).contains(text);
      return this;
    }

    Started awaitServing() {
      return awaitOutput("is serving at");
    }

    /// Its whole output, after it has ended with `status`.
    String expect(int status) {
      assertThat(exit.copy().completeOnTimeout(-1, 300, TimeUnit.SECONDS).join()).as("%s", output).isEqualTo(status);
      return output.toString().lines().filter(line -> !OutsideOptions.isEcho(line)).collect(Collectors.joining("\n"));
    }

    void expectOneLine(int status, String text) {
      assertThat(expect(status)).startsWith("rumbench: ").contains(text).hasLineCount(1);
    }

    void stop() {
      terminate.run();
      assertThat(expect(0)).endsWith("has stopped");
    }

    void killAndWait() {
      kill.run();
      exit.exceptionally(_ -> -1).join();
    }
  }

  TestNodes(Path directory) {
    this.directory = directory;
  }

  /// Free loopback ports below the ephemeral range, so that no outgoing connection takes that of a stopped node.
  ///
  /// This JVM holds the UDP port of each number until it exits. That is a lock which all test JVMs of the machine
  /// respect, so none of them probes or gets the same TCP port.
  static List<String> freePorts(int count) {
    return new SecureRandom().ints(20_000, 32_000).distinct().filter(port -> {
      try {
        CLAIMS.add(new DatagramSocket(port, InetAddress.getLoopbackAddress()));
        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
        return true;
      } catch (IOException e) {
        return false;
      }
    }).limit(count).mapToObj(Integer::toString).toList();
  }

  /// Starts a command line on a thread. A leading `~` in a word is the test's directory.
  Started thread(String line) {
    return thread(Stream.of(line.split(" ", -1)));
  }

  /// The same for words that may contain spaces.
  Started thread(Stream<String> line) {
    String[] words =
        line.map(word -> word.startsWith("~") ? directory + word.substring(1) : word).toArray(String[]::new);
    StringWriter output = new StringWriter();
    CompletableFuture<Integer> exit = new CompletableFuture<>();
    PrintWriter writer = new PrintWriter(output, true);
    CommandLine command = RumbenchCommand.commandLine().setOut(writer).setErr(writer);
    NodeCommand node = Objects.requireNonNull(command.getSubcommands().get("node")).getCommand();
    Thread thread = Thread.ofPlatform().daemon().uncaughtExceptionHandler((_, e) -> exit.completeExceptionally(e))
        .start(() -> exit.complete(RumbenchCommand.execute(command, words)));
    // An interrupt is no clean stop: it closes the file that the node is writing.
    started.add(new Started(output, exit, node::stop, thread::interrupt));
    return started.getLast();
  }

  /// Starts a command line as a process in the test's directory.
  Started process(String line) throws IOException {
    List<String> command = java(Main.class.getName());
    command.addAll(List.of(line.split(" ", -1)));
    return process(command);
  }

  /// The command for a main class or a source file, with flags for a fast start.
  static List<String> java(String main) {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(JvmFlags.REQUIRED);
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), main));
    return command;
  }

  Started process(List<String> command) throws IOException {
    Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    StringWriter output = new StringWriter();
    CompletableFuture<Integer> exit = new CompletableFuture<>();
    Thread.ofPlatform().daemon().start(() -> {
      process.inputReader(UTF_8).lines().forEach(line -> output.write(line + "\n"));
      exit.complete(process.onExit().join().exitValue());
    });
    started.add(new Started(output, exit, process.toHandle()::destroy, () -> {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.toHandle().destroyForcibly();
    }));
    return started.getLast();
  }

  /// Starts a cluster on threads, in `~/n0` and so on, and returns when all nodes serve.
  List<Started> cluster(List<String> ports, String options) {
    List<Started> nodes = IntStream.range(0, ports.size()).mapToObj(id ->
        thread("node ~/n" + id + " --listen " + ports.get(id) + " --new " + String.join(",", ports)
            + " --set cluster.timeoutMillis=20000" + options)).toList();
    nodes.forEach(Started::awaitServing);
    return nodes;
  }

  /// The first block of the manual that is in `language` and contains `text`.
  static String manual(String language, String text) throws IOException {
    String page = Files.readString(Path.of("../../docs/internals/membership.md"));
    return Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(page)
        .results().map(block -> block.group(1)).filter(block -> block.contains(text)).findFirst().orElseThrow();
  }

  @Override
  public void close() {
    started.forEach(Started::killAndWait);
  }
}
