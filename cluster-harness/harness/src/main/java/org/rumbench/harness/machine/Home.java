package org.rumbench.harness.machine;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;

/// Where Rumbench is: a checkout of its source, or an unpacked package. Immutable.
///
/// @param directory its top directory
public record Home(Path directory) {
  private static final String UNKNOWN = "unknown";
  private static final String PROPERTY = "rumbench.home";
  private static final Path RUNS = Path.of("results", "runs");

  /// The source that the running program was built from.
  ///
  /// @param commit     commit, or `unknown`
  /// @param hasChanges whether there were changes that no commit has
  public record Source(String commit, boolean hasChanges) {}

  /// The home that the launcher names; without one, the working directory.
  public static Home present() {
    return new Home(Path.of(System.getProperty(PROPERTY, ".")).toAbsolutePath().normalize());
  }

  /// Whether the launcher has named a home, as it has not for an application that uses Rumbench as a library.
  public static boolean isNamed() {
    return System.getProperty(PROPERTY) != null;
  }

  /// Whether this is a checkout.
  public boolean isCheckout() {
    return Files.isRegularFile(directory.resolve("pom.xml"));
  }

  /// The experiments that come with Rumbench.
  public Path experiments() {
    return directory.resolve("workloads").resolve("experiments");
  }

  /// The archives of the published runs.
  public Path published() {
    return directory.resolve("results").resolve("published");
  }

  /// The pages of the manual.
  public Path manual() {
    return directory.resolve(isCheckout() ? "docs" : "doc/docs");
  }

  /// Where jars with further engines go. Need not exist.
  public Path plugins() {
    return directory.resolve("plugins");
  }

  /// Where runs are stored unless a directory is given: in a checkout that can be written, else below the working
  /// directory.
  public Path runs() {
    return isCheckout() && !isReadOnly() ? directory.resolve(RUNS) : RUNS.toAbsolutePath();
  }

  /// Whether this user cannot store runs here.
  public boolean isReadOnly() {
    return Stream.of(directory.resolve(RUNS), directory.resolve(RUNS.subpath(0, 1)), directory)
        .filter(Files::exists)
        .findFirst()
        .filter(Files::isWritable)
        .isEmpty();
  }

  /// Asks Git in a checkout; a package says what it was built from.
  public Source source() {
    if (isCheckout()) {
      return new Source(git("rev-parse", "HEAD").orElse(UNKNOWN),
          git("status", "--porcelain").map(text -> !text.isEmpty()).orElse(false));
    }
    Properties build = new Properties();
    try (Reader file = Files.newBufferedReader(directory.resolve("build.properties"), StandardCharsets.UTF_8)) {
      build.load(file);
    } catch (IOException e) {
      return new Source(UNKNOWN, false);
    }
    return new Source(build.getProperty("commit", UNKNOWN), Boolean.parseBoolean(build.getProperty("hasChanges")));
  }

  private Optional<String> git(String... arguments) {
    // The checkout may belong to another user, whose repository Git refuses unless it is named.
    List<String> command = new ArrayList<>(
        List.of("git", "-c", "safe.directory=" + directory, "-C", directory.toString()));
    command.addAll(List.of(arguments));
    try {
      Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
      return process.waitFor() == 0 ? Optional.of(text) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }
}
