package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.run.FlameGraphs;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `flame`: a flight recording as a flame graph.
@Command(name = "flame",
    description = {"Convert a Java flight recording to a CPU flame graph.",
      "run --profile does this for every measured JVM."},
    mixinStandardHelpOptions = true)
final class FlameCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "FILE", description = "JFR file from the JVM or async-profiler.")
  @SuppressWarnings("NullAway.Init") // required
  private Path file;

  @Option(names = "--out", paramLabel = "PAGE", description = "Page to write; default: FILE with .html added.")
  private @Nullable Path out;

  @CommandLine.Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw new UserException("no file " + file + " that can be read");
    }
    Path page = out == null ? Path.of(file + ".html") : out;
    Path parent = page.toAbsolutePath().getParent();
    if (parent == null || !Files.isDirectory(parent)) {
      throw new UserException("no directory " + parent + " for the page");
    }
    if (!FlameGraphs.draw(file, page, FlameGraphs.title(file))) {
      throw new UserException(file + " is empty: it has no sample of a running thread; record for longer");
    }
    spec.commandLine().getOut().println(page);
    return 0;
  }
}
