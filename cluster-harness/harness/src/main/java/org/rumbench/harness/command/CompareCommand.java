package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import org.rumbench.analysis.RunComparison;
import org.rumbench.harness.UserException;
import org.rumbench.harness.run.ComparisonTable;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.study.Studies;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `compare`: whether a run is worse than an earlier one.
@Command(name = "compare",
    description = {"Compare the figures of two stored runs, design by design; exit status 1 when one became worse.",
      "Runs of different experiments or machines stand side by side without a verdict."},
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "BASE", description = "A run directory or its name.")
  @SuppressWarnings("NullAway.Init") // required
  private String base;

  @Parameters(index = "1", paramLabel = "CANDIDATE", description = "The run to compare with BASE.")
  @SuppressWarnings("NullAway.Init") // required
  private String candidate;

  @CommandLine.Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    RunRecord first = load(base);
    RunRecord second = load(candidate);
    RunComparison comparison = RunComparison.of(first, second);
    if (comparison.changes().isEmpty()) {
      throw new UserException(base + " and " + candidate + " have " + comparison.summary());
    }
    PrintWriter out = spec.commandLine().getOut();
    out.print(ComparisonTable.render(first, second, comparison));
    out.flush();
    return comparison.isWorse() ? 1 : 0;
  }

  private static RunRecord load(String run) {
    try {
      return Studies.complete(RunStore.load(ResultsCommand.directory(run))).record();
    } catch (IOException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }
}
