package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `experiments`: the experiments that `run` finds by name.
@Command(name = "experiments", description = "List the main experiments with question and estimated duration.",
    mixinStandardHelpOptions = true)
final class ExperimentsCommand implements Runnable {
  /// The duration of an experiment that cannot be planned, for example without an optional module.
  private static final String UNAVAILABLE = "n/a";

  private static final String START = "Start here";

  @Option(names = "--all", description = "List all experiments instead of the main ones.")
  private boolean isAll;

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  /// One experiment, with the duration that `run --plan` estimates.
  record Row(String group, String name, String duration, String question) {}

  @Override
  public void run() {
    Path directory = Home.present().experiments();
    List<String> known = ExperimentFile.known(directory);
    List<Row> rows = rows(directory, isAll);
    int nameWidth = rows.stream().mapToInt(row -> row.name().length()).max()
        .orElseThrow(() -> new UserException(known.isEmpty()
            ? "no experiments in " + directory + "; restore that directory"
            : "no experiment in " + directory + " is listed; add --all"));
    PrintWriter out = spec.commandLine().getOut();
    String group = "";
    for (Row row : rows) {
      if (!row.group().equals(group)) {
        out.println((group.isEmpty() ? "" : "\n") + row.group() + ":");
        group = row.group();
      }
      String label = String.format("  %-" + nameWidth + "s %7s", row.name(), row.duration());
      Columns.print(out, label, label.length() + 2, row.question());
    }
    out.println();
    out.println("Durations are estimates for two cores. Start one with ./rumbench run NAME.");
    if (rows.size() < known.size()) {
      out.println("./rumbench experiments --all lists " + (known.size() - rows.size()) + " more.");
    }
    if (rows.stream().anyMatch(row -> row.duration().equals(UNAVAILABLE))) {
      out.println(UNAVAILABLE + " means that an experiment needs a trace or an optional component, or has an error.");
      out.println("./rumbench run NAME --plan says which.");
    }
  }

  /// The experiments in a directory, by group and name. An invalid file does not hide the others.
  static List<Row> rows(Path directory) {
    return rows(directory, true);
  }

  private static List<Row> rows(Path directory, boolean isAll) {
    StoredDurations durations = new StoredDurations(directory);
    return ExperimentFile.known(directory).stream().flatMap(name -> row(name, directory, isAll, durations).stream())
        .sorted(Comparator.comparing((Row row) -> !row.group().equals(START)).thenComparing(Row::group)
            .thenComparing(row -> !row.name().equals("quickstart")))
        .toList();
  }

  /// Empty if the experiment is not listed. An invalid file is, so that its author sees it.
  private static Optional<Row> row(String name, Path directory, boolean isAll, StoredDurations durations) {
    String question = "";
    String group = "Other";
    try {
      ExperimentFile file = ExperimentFile.find(name, directory);
      question = file.question();
      group = file.group();
      return isAll || file.isListed()
          ? Optional.of(new Row(group, name, durations.of(file), question))
          : Optional.empty();
    } catch (UserException e) {
      return Optional.of(new Row(group, name, UNAVAILABLE, question));
    }
  }
}
