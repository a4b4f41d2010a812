package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.harness.UserException;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.SummaryDigest;
import org.rumbench.result.Violation;
import org.rumbench.study.Studies;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `verify`: whether the figures of a stored run still add up.
@Command(name = "verify",
    description = "Check a stored run: schema, ledger sums, timeline sums, histogram counts and percentiles, digests.",
    mixinStandardHelpOptions = true)
final class VerifyCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "RUN", description = "A run directory, its name or an archive.")
  @SuppressWarnings("NullAway.Init") // required
  private Path run;

  @Override
  public Integer call() throws IOException {
    return verify(run.toString());
  }

  /// Prints the verdicts on the run of that name and on the simulated run in it, and returns the exit code.
  static int verify(String name) throws IOException {
    Path run = ResultsCommand.directory(name);
    Path place = ResultsCommand.place(name);
    if (!RunArchive.isArchive(place)) {
      return verify(run, run, name);
    }
    try (FileSystem archive = FileSystems.newFileSystem(place, Map.of("accessMode", "readOnly"))) {
      return verify(run, archive.getPath("/"), name);
    }
  }

  /// The summary is checked in the `original`, because `report` regenerates it in the unpacked copy of an archive.
  private static int verify(Path run, Path original, String name) throws IOException {
    if (!Files.isRegularFile(run.resolve(RunStore.RECORD_FILE))) {
      throw new UserException(run + " is not a run directory: it has no " + RunStore.RECORD_FILE);
    }
    int status = verifyAlone(run, original, name);
    Path simulated = run.resolve(RunStore.SIMULATION_DIRECTORY);
    if (Files.exists(simulated)) {
      return Math.max(status,
          verifyAlone(simulated, original.resolve(RunStore.SIMULATION_DIRECTORY), name + ", its simulation"));
    }
    if (Files.exists(run.resolve(RunStore.SIMULATION_MARKER))) {
      System.out.println(TailSimulation.NO_RESULT);
    }
    return status;
  }

  private static int verifyAlone(Path run, Path original, String name) throws IOException {
    List<Violation> violations = new ArrayList<>(RunChecks.verify(run, sound -> {
      Unfinished.of(sound.record()).ifPresent(unfinished -> System.out.println(unfinished.sentence()));
      return Studies.verify(sound.record());
    }));
    SummaryDigest.check(original).ifPresent(violations::add);
    if (violations.isEmpty()) {
      String scope = RunArchive.isSummary(run) ? " (a summary: no histograms or event files to check)" : "";
      System.out.println("sound: " + name + scope);
      if (SummaryDigest.isMissing(original)) {
        System.out.println(
            RunStore.SUMMARY_FILE + " was not checked, because an older release wrote it without a digest");
      }
      return 0;
    }
    violations.forEach(violation -> System.out.println(violation));
    System.out.println(violations.size() + " broken relations in " + name);
    return 1;
  }
}
