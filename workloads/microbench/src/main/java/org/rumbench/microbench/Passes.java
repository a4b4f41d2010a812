package org.rumbench.microbench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Defaults;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.util.UnCloseablePrintStream;

/// Several runs of JMH as one: the files of `-o` and `-rff` get all of them, where each run would replace the last.
final class Passes {
  private Passes() {}

  /// The passes have the same options for output.
  static List<RunResult> run(List<Options> passes) throws IOException, RunnerException {
    Options options = passes.getFirst();
    List<RunResult> results = new ArrayList<>();
    try (PrintStream file = options.getOutput().hasValue()
        ? new PrintStream(options.getOutput().get(), StandardCharsets.UTF_8)
        : null) {
      PrintStream target = file == null ? System.out : file;
      PrintStream out = new UnCloseablePrintStream(target, target.charset());
      for (Options pass : passes) {
        results.addAll(new Runner(pass,
            OutputFormatFactory.createFormatInstance(out, options.verbosity().orElse(Defaults.VERBOSITY))).run());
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
