package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.run.ExperimentRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `rerun`: a stored run once more, from its directory alone.
@Command(name = "rerun",
    description = "Repeat a stored run at its recorded offered rates, list what differs, and compare the two; exit code "
        + "1 on a regression.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class RerunCommand extends MeasuringCommand {
  @Parameters(index = "0", paramLabel = "RUN", description = "A run directory or its name.")
  @SuppressWarnings("NullAway.Init") // required
  private String earlier;

  @Parameters(index = "1", arity = "0..1", paramLabel = "EXPERIMENT",
      description = "Your copy of the experiment file; needed only if its points, sweep or aliases set paths or hosts.")
  private @Nullable String experiment;

  @Override
  String invocation() {
    // The record gets no machine path. A relative name stays whole, as `published/NAME` must.
    Path named = Path.of(earlier).normalize();
    Path name = named.isAbsolute() || named.toString().isEmpty() ? named.toAbsolutePath().getFileName() : named;
    return "rerun " + typed(String.valueOf(name)) + (experiment == null ? "" : " " + typed(experiment));
  }

  @Override
  void printPlan(ExperimentRun run, Map<String, String> given) {
    run.printRerunPlan(ResultsCommand.directory(earlier), experiment, given);
  }

  @Override
  int measure(ExperimentRun run, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    return run.rerun(ResultsCommand.directory(earlier), experiment, given, out);
  }
}
