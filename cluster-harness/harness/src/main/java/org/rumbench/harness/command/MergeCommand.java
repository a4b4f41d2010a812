package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.PartsMerge;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `merge`: the parts of several drivers become one run.
@Command(name = "merge",
    description = "Merge the results of several load generators into one run with a report. Percentiles are computed "
        + "from the summed histograms.",
    mixinStandardHelpOptions = true)
final class MergeCommand implements Callable<Integer> {
  @Parameters(arity = "1..*", paramLabel = "PART", description = "Run directories from ./rumbench drive, one "
      + "per driver.")
  private List<String> parts = new ArrayList<>();

  @Option(names = "--out", paramLabel = "DIR", description = "Run directory to create; default: under results/runs.")
  private @Nullable Path out;

  @Override
  public Integer call() throws IOException {
    List<StoredRun> stored = new ArrayList<>();
    for (String part : parts) {
      try {
        stored.add(RunStore.load(ResultsCommand.directory(part)));
      } catch (IOException e) {
        throw new UserException(String.valueOf(e.getMessage()));
      }
    }
    PrintStream terminal = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    new PartsMerge(Home.present(), terminal).merge(stored, out, "./rumbench merge " + String.join(" ", parts));
    return 0;
  }
}
