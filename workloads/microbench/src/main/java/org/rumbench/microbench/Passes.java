package org.rumbench.microbench;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.util.UnCloseablePrintStream;
import org.rumbench.harness.run.InputFiles;

/// Several runs of JMH as one: the files of `-o` and `-rff` get all of them, where each run would replace the last.
final class Passes {
  private Passes() {}

  /// The passes have the same options for output. JMH's output goes to `log`, and to the terminal only with `-v`.
  /// Benchmarks that end after one of the `inputs` has changed have no result.
  static List<RunResult> run(List<Options> passes, InputFiles inputs, Path log) throws IOException, RunnerException {
    Options options = passes.getFirst();
    List<RunResult> results = new ArrayList<>();
    boolean isVerbose = options.verbosity().hasValue() && !options.getOutput().hasValue();
    PrintStream terminal = isVerbose ? System.out : null;
    try (PrintStream file = options.getOutput().hasValue() ? new PrintStream(options.getOutput().get(), UTF_8) : null;
        PrintStream out = new PrintStream(new JmhLog(log, file == null ? terminal : file), true, UTF_8)) {
      OutputFormat full = OutputFormatFactory.createFormatInstance(
          new UnCloseablePrintStream(out, UTF_8), options.verbosity().orElse(Defaults.VERBOSITY));
      int total = passes.stream().mapToInt(pass -> new Expected(pass).count()).sum();
      PrintStream lines = isVerbose ? new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) : System.out;
      Progress progress = new Progress(full, lines, inputs, total);
      try {
        for (Options pass : passes) {
          new Runner(pass, progress).run().stream().filter(progress::isUsable).forEach(results::add);
        }
      } finally {
        progress.endUnfinished();
      }
    }
    if (options.getResult().hasValue() || options.getResultFormat().hasValue()) {
      ResultFormatType format = options.getResultFormat().orElse(Defaults.RESULT_FORMAT);
      String usualName = Defaults.RESULT_FILE_PREFIX + "." + format.name().toLowerCase(Locale.ROOT);
      ResultFormatFactory.getInstance(format, options.getResult().orElse(usualName)).writeOut(results);
    }
    return results;
  }
}
