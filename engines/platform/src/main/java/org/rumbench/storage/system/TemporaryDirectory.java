package org.rumbench.storage.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// The temporary directory, which the launcher takes from `TMPDIR`. Any thread.
///
/// @param path where it is
public record TemporaryDirectory(Path path) {
  /// The user's environment is at fault. The message is one line, with the directory and the remedy.
  public static final class UnusableException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private UnusableException(Path path, String problem) {
      super("the temporary directory " + path + " " + problem + "; set TMPDIR, or java.io.tmpdir, to another");
    }
  }

  /// That of this JVM.
  public static TemporaryDirectory present() {
    return new TemporaryDirectory(Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath());
  }

  /// Gives it to another JVM on this host.
  public String jvmFlag() {
    return "-Djava.io.tmpdir=" + path;
  }

  /// Creates an empty file in it, or throws an [UnusableException].
  public Path newFile(String prefix, String suffix) {
    try {
      return Files.createTempFile(path, prefix, suffix);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /// Creates an empty directory in it, or throws an [UnusableException].
  public Path newDirectory(String prefix) {
    try {
      return Files.createTempDirectory(path, prefix);
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /// Throws an [UnusableException] unless the native `library` can be unpacked into it and loaded from there.
  public void requireExecutable(String library) {
    Path probe = newFile("rumbench-", ".probe");
    boolean isExecutable = probe.toFile().setExecutable(true) && Files.isExecutable(probe);
    try {
      Files.delete(probe);
    } catch (IOException e) {
      throw unwritable(e);
    }
    if (!isExecutable) {
      throw new UnusableException(path, "is mounted noexec, so " + library + " cannot be loaded from it");
    }
  }

  private UnusableException unwritable(IOException cause) {
    var failure = new UnusableException(path, Files.exists(path) ? "cannot be written" : "does not exist");
    failure.initCause(cause);
    return failure;
  }
}
