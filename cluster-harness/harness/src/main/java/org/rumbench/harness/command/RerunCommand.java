package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.PackedPlugins;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunStore;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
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

  @Option(names = "--with-plugins",
      description = "Load the plugin jars that the archive carries. They run with your rights, also with --plan.")
  private boolean loadsPlugins;

  @Override
  String invocation() {
    // The record gets no machine path. A relative name stays whole, as `published/NAME` must.
    Path named = Path.of(earlier).normalize();
    Path name = named.isAbsolute() || named.toString().isEmpty() ? named.toAbsolutePath().getFileName() : named;
    return "rerun " + typed(String.valueOf(name)) + (experiment == null ? "" : " " + typed(experiment))
        + (loadsPlugins ? " --with-plugins" : "");
  }

  @Override
  void printPlan(ExperimentRun run, Map<String, String> given) {
    run.printRerunPlan(prepared(), experiment, given);
  }

  @Override
  int measure(ExperimentRun run, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    return run.rerun(prepared(), experiment, given, out);
  }

  /// The run's directory, once its plugins are loaded if that was asked for.
  private Path prepared() {
    Path directory = ResultsCommand.directory(earlier);
    if (loadsPlugins) {
      try {
        PackedPlugins.load(directory, RunStore.load(directory).record());
      } catch (IOException e) {
        throw new UserException(String.valueOf(e.getMessage()));
      }
    }
    return directory;
  }
}
