package org.rumbench.interfaces;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.commons.io.FileUtils;

/// The benchmark's child processes and temporary files, none of which outlives it.
final class Processes {
  /// The script makes this directory for the benchmark alone.
  static final Path SCRATCH = Path.of(Objects.requireNonNull(System.getProperty("scratch"), "use time-interfaces"));

  private static boolean isEnding;

  private Processes() {}

  static Path newDirectory() throws IOException {
    return Files.createTempDirectory(SCRATCH, "data");
  }

  static void delete(Path directory) throws IOException {
    FileUtils.deleteDirectory(directory.toFile());
  }

  static List<String> rumbench(Path checkout, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(checkout.toAbsolutePath().resolve("rumbench").toString()));
    command.addAll(arguments);
    return command;
  }

  /// A JVM with this one's class path, and the flags that the checkout's libraries need.
  static List<String> java(Path checkout, Class<?> main, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(
        System.getProperty("java.home") + "/bin/java",
        "@" + checkout.toAbsolutePath().resolve("workloads/ycsb/java.options"),
        "-Djava.io.tmpdir=" + SCRATCH, "-Dscratch=" + SCRATCH,
        "-cp", System.getProperty("java.class.path"), main.getName()));
    command.addAll(arguments);
    return command;
  }

  /// Returns the standard output and error of a command that must succeed.
  static String run(List<String> command) throws IOException, InterruptedException {
    Path log = Files.createTempFile(SCRATCH, "output", ".txt");
    int status = start(command, log).waitFor();
    String output = Files.readString(log);
    Rounds.check(status == 0, String.join(" ", command) + " exited with " + status + ":\n" + output);
    return output;
  }

  static void runVisibly(List<String> command) throws IOException, InterruptedException {
    int status = start(new ProcessBuilder(command).inheritIO()).waitFor();
    Rounds.check(status == 0, "a JVM of the benchmark exited with " + status);
  }

  static Process start(List<String> command, Path log) throws IOException {
    return start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.to(log.toFile())));
  }

  static synchronized Process start(ProcessBuilder builder) throws IOException {
    Rounds.check(!isEnding, "the benchmark was stopped");
    builder.environment().put("TMPDIR", SCRATCH.toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    return builder.start();
  }

  /// Kills all descendants, and waits for the children to end.
  static void killAll() {
    List<ProcessHandle> children = ProcessHandle.current().children().toList();
    ProcessHandle.current().descendants().toList().forEach(ProcessHandle::destroyForcibly);
    children.forEach(child -> child.onExit().join());
  }

  /// The shutdown hook.
  static synchronized void cleanUp() {
    isEnding = true;
    killAll();
    FileUtils.deleteQuietly(SCRATCH.toFile());
  }
}
