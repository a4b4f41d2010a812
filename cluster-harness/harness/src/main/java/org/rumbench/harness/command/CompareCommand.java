package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.Unfinished;
import org.rumbench.analysis.compare.RunComparison;
import org.rumbench.analysis.compare.SetupDifference;
import org.rumbench.analysis.micro.MicroComparison;
import org.rumbench.harness.UserException;
import org.rumbench.harness.run.ComparisonTable;
import org.rumbench.harness.run.QuickstartTails;
import org.rumbench.report.ComparisonPage;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.micro.MicroRun;
import org.rumbench.study.Studies;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `compare`: whether a run is worse than an earlier one.
@Command(name = "compare",
    description = {"Compare the metrics of two stored runs, design by design; exit code 1 on a regression.",
      "Runs with different settings or machines get no verdict, except on lost writes and similar failures.",
      "It also takes two results of micro, whose forks are the repeats."},
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
  private static final int REGRESSION = 1;
  private static final int UNDECIDED = 4;

  @Parameters(index = "0", paramLabel = "BASE", description = "A run directory or its name.")
  @SuppressWarnings("NullAway.Init") // required
  private String base;

  @Parameters(index = "1", paramLabel = "CANDIDATE", description = "The run to compare with BASE.")
  @SuppressWarnings("NullAway.Init") // required
  private String candidate;

  @Option(names = "--strict",
      description = "Exit with code 4 if no regression is found but a metric is undecided, missing or not comparable.")
  private boolean isStrict;

  @Option(names = "--all",
      description = "Judge every metric that has a direction, not only headline, goal and study metrics.")
  private boolean isAll;

  @Option(names = "--counts", description = "Judge only counts, such as amplification and memory, and no timing.")
  private boolean isOfCounts;

  @Option(names = "--vary", paramLabel = "KEY",
      description = "A setting whose change is under test, such as engine.*.library; may be repeated.")
  private List<String> vary = new ArrayList<>();

  @Option(names = {"-o", "--output"}, paramLabel = "FILE", description = "Also write the comparison as an HTML page.")
  private @Nullable Path output;

  @CommandLine.Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it before call
  private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    if (Stream.of(base, candidate).map(ResultsCommand::directory).anyMatch(MicroRun::isIn)) {
      return compareMicrobenchmarks();
    }
    StoredRun storedBase = load(base);
    StoredRun storedCandidate = load(candidate);
    RunRecord first = storedBase.record();
    RunRecord second = storedCandidate.record();
    Set<String> varied = new TreeSet<>();
    vary.forEach(key -> varied.addAll(keysOf(key, first, second)));
    RunComparison comparison = isOfCounts
        ? RunComparison.ofCounts(first, second, isAll, varied)
        : QuickstartTails.compare(
            storedBase, storedCandidate, (one, other) -> RunComparison.of(one, other, isAll, varied));
    PrintWriter out = spec.commandLine().getOut();
    Unfinished.sentences(first, second).forEach(out::println);
    out.flush();
    if (comparison.changes().isEmpty()) {
      String finding = first.experiment().name().equals(second.experiment().name())
          ? comparison.summary()
          : RunComparison.NOTHING_IN_COMMON + "; compare two runs of one experiment";
      throw new UserException(base + " and " + candidate + " have " + finding);
    }
    writePage(() -> ComparisonPage.render(first, second, comparison));
    for (String key : varied) {
      SetupDifference change = new SetupDifference(
          key, first.provenance().configuration().get(key), second.provenance().configuration().get(key), false);
      if (!Objects.equals(change.base(), change.candidate())) {
        out.println("varied: " + change.words());
      }
    }
    out.print(ComparisonTable.render(first, second, comparison));
    out.flush();
    return status(comparison);
  }

  private int compareMicrobenchmarks() throws IOException {
    UserException.require(Stream.of(base, candidate).map(ResultsCommand::directory).allMatch(MicroRun::isIn),
        "only one of " + base + " and " + candidate + " is a result of micro; give two of a kind");
    UserException.require(!isOfCounts && vary.isEmpty(), "--counts and --vary do not apply to results of micro");
    MicroRun first = ResultsCommand.micro(base);
    MicroRun second = ResultsCommand.micro(candidate);
    RunComparison comparison = MicroComparison.of(first, second);
    UserException.require(!comparison.changes().isEmpty(),
        base + " and " + candidate + " have no score of the same benchmark with the same parameters");
    writePage(() -> ComparisonPage.render(first.id(), second.id(), comparison));
    PrintWriter out = spec.commandLine().getOut();
    out.print(ComparisonTable.render(first, second, comparison));
    out.flush();
    return status(comparison);
  }

  private void writePage(Supplier<String> page) throws IOException {
    if (output != null) {
      Files.createDirectories(output.toAbsolutePath().resolveSibling(""));
      Files.writeString(output, page.get());
    }
  }

  private int status(RunComparison comparison) {
    return comparison.isWorse() ? REGRESSION : isStrict && !comparison.isDecided() ? UNDECIDED : 0;
  }

  /// In `pattern`, `*` stands for any design.
  private static List<String> keysOf(String pattern, RunRecord first, RunRecord second) {
    String regex = Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^.]+"));
    List<String> keys = Stream.of(first, second).flatMap(run -> run.provenance().configuration().keySet().stream())
        .filter(key -> key.matches(regex)).toList();
    if (keys.isEmpty()) {
      throw new UserException("--vary " + pattern + ": neither run has this setting; " + hint(pattern, first, second));
    }
    return keys;
  }

  /// An alias or the last part of a key is not recorded, so this names a changed key that ends like it.
  private static String hint(String pattern, RunRecord first, RunRecord second) {
    Map<String, String> before = first.provenance().configuration();
    return second.provenance().configuration().entrySet().stream()
        .filter(each -> !each.getValue().equals(before.get(each.getKey()))).map(Map.Entry::getKey)
        .filter(key -> key.toLowerCase(Locale.ROOT).endsWith(pattern.toLowerCase(Locale.ROOT))).findFirst()
        .map(key -> "did you mean " + key.replaceFirst("^engine\\.[^.]+", "engine.*") + "?")
        .orElse("see ./rumbench settings");
  }

  private static StoredRun load(String run) {
    try {
      return Studies.complete(RunStore.load(ResultsCommand.directory(run)));
    } catch (IOException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }
}
