package org.rumbench.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.rumbench.runtime.system.JvmFlags;

/// A file system that only a child JVM sees, in its own mount namespace. Where that is not permitted, the test is
/// skipped.
///
/// @param parent    the directory of the mount point
/// @param arguments of `mount`, with paths below `parent`
public record PrivateMount(Path parent, String arguments) {
  private static final String OUTPUT = "output.txt";

  /// A small disk.
  public static PrivateMount tmpfs(Path parent, int sizeMiB) {
    return new PrivateMount(parent, "-t tmpfs -o size=" + sizeMiB + "m tmpfs");
  }

  /// What a container has as its root, over the file system of `parent`.
  public static PrivateMount overlay(Path parent) throws IOException {
    for (String layer : List.of("lower", "upper", "work")) {
      Files.createDirectory(parent.resolve(layer));
    }
    // Without userxattr, the kernel leaves a directory that the test cannot list.
    return new PrivateMount(parent, "-t overlay -o lowerdir=lower,upperdir=upper,workdir=work,userxattr overlay");
  }

  /// Runs a program that must succeed, and returns its output. Its first argument is the mount point.
  public String run(Class<?> program, String... further) throws IOException {
    Path point = Files.createDirectories(parent.resolve("mount")).toAbsolutePath();
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/unshare")) && exitStatus(List.of("true")) == 0,
        "mounts are not permitted");
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(JvmFlags.MINIMAL);
    command.addAll(List.of("-ea", "-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), program.getName(), point.toString()));
    command.addAll(List.of(further));
    int status = exitStatus(command);
    String output = Files.readString(parent.resolve(OUTPUT));
    assertThat(status).as(output).isZero();
    return output;
  }

  /// A test's timeout interrupts the wait, and ends the process.
  private int exitStatus(List<String> command) throws IOException {
    Process process = start(command);
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted after this output: " + Files.readString(parent.resolve(OUTPUT)), e);
    } finally {
      process.destroyForcibly();
    }
  }

  private Process start(List<String> command) throws IOException {
    String script = "mount " + arguments + " mount && exec \"$@\"";
    List<String> whole = new ArrayList<>(List.of("unshare", "-rm", "sh", "-c", script, "sh"));
    whole.addAll(command);
    return new ProcessBuilder(whole).directory(parent.toFile()).redirectErrorStream(true)
        .redirectOutput(parent.resolve(OUTPUT).toFile()).start();
  }
}
