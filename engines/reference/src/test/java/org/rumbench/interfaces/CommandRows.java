package org.rumbench.interfaces;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.examples.Expander;

/// The main commands, beside those of another checkout.
final class CommandRows {
  private static final String QUICKSTART = "command/quickstart";
  /// Stands for a path that the command must create.
  private static final String OUTPUT = "OUTPUT";

  /// The command must print `expected`.
  private record Row(String name, String expected, String arguments) {}

  private static final List<Row> ROWS = List.of(
      new Row("command/engines", "wisckey", "engines"),
      new Row("command/results-show/size-tiered", "size-tiered", "results show size-tiered.zip"),
      new Row("command/results-show/quickstart", "wisckey", "results show quickstart.zip"),
      new Row("command/advise/1GB", "wisckey",
          "advise --value-bytes 1000 --reads 50% --data 1GB --memory 256MiB --plan"),
      new Row("command/advise/200GB", "wisckey",
          "advise --value-bytes 300 --reads 70% --total-data 200GB --total-rate 20000 --memory 16GiB --device gp3"),
      new Row("command/report/size-tiered", "", "report size-tiered.zip -o OUTPUT"),
      new Row("command/report/quickstart", "", "report quickstart.zip -o OUTPUT"),
      new Row("command/plan/quickstart", "wisckey", "run quickstart --plan"),
      new Row("command/plan/ycsb-suite", "wisckey", "run ycsb-suite --plan"),
      new Row(QUICKSTART, "wisckey", "run quickstart --out OUTPUT"));

  private final Benchmark options;
  private final List<Row> selected;

  CommandRows(Benchmark options) {
    this.options = options;
    selected = ROWS.stream()
        .filter(row -> row.name().equals(QUICKSTART) ? options.hasQuickstart : options.wants(row.name()))
        .toList();
  }

  boolean isEmpty() {
    return selected.isEmpty();
  }

  void run() throws Exception {
    if (isEmpty()) {
      return;
    }
    Rounds.heading("""
        # Commands from the launcher's start to their exit, beside those of Rumbench %s. Both read its published runs.
        """.formatted(Benchmark.commit(options.baseline())));
    // Builds what is out of date, and brings the libraries into the page cache. Every JVM is cold, as for a user.
    for (Path checkout : List.of(options.ours, options.baseline())) {
      Processes.run(Processes.rumbench(checkout, List.of("engines")));
    }
    for (Row row : selected) {
      Rounds.compare(row.name(), "s", 0, options.rounds,
          _ -> seconds(options.ours, row), _ -> seconds(options.baseline(), row));
    }
  }

  private double seconds(Path checkout, Row row) throws Exception {
    Path directory = Processes.newDirectory();
    Path written = directory.resolve(row.name().equals(QUICKSTART) ? "run" : "report.html");
    List<String> words = new ArrayList<>();
    for (String word : row.arguments().split(" ", -1)) {
      if (word.endsWith(".zip")) {
        // A command would unpack the archive into its checkout, and only in the first round.
        Path run = directory.resolve("input");
        new Expander().expand(options.baseline().resolve("results/published").resolve(word), run);
        words.add(run.toString());
      } else {
        words.add(word.equals(OUTPUT) ? written.toString() : word);
      }
    }
    long startNanos = System.nanoTime();
    String output = Processes.run(Processes.rumbench(checkout, words));
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    Rounds.check(output.contains(row.expected()) && (Files.exists(written) || !row.arguments().contains(OUTPUT)),
        row.name() + " gave no answer:\n" + output);
    Processes.delete(directory);
    return seconds;
  }
}
