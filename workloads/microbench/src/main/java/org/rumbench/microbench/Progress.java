package org.rumbench.microbench;

import java.io.IOException;
import java.io.PrintStream;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.format.OutputFormat;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.run.InputFiles;

/// Prints one line per benchmark: its name when it starts, and its score when it ends. JMH's format gets everything.
final class Progress implements OutputFormat {
  private final OutputFormat full;
  private final PrintStream terminal;
  private final InputFiles inputs;
  private final int total;
  private final Set<BenchmarkParams> usable = new HashSet<>();
  private int started;
  private boolean isLineOpen;

  Progress(OutputFormat full, PrintStream terminal, InputFiles inputs, int total) {
    this.inputs = inputs;
    this.full = full;
    this.terminal = terminal;
    this.total = total;
  }

  @Override
  public void startBenchmark(BenchmarkParams benchmark) {
    full.startBenchmark(benchmark);
    endUnfinished();
    started++;
    StringBuilder line = new StringBuilder("[" + started + "/" + total + "] " + KeptResults.name(benchmark));
    KeptResults.parameters(benchmark).entrySet().forEach(parameter -> line.append(' ').append(parameter));
    if (benchmark.getMeasurement().getBatchSize() != 1) {
      line.append(", batch of ").append(benchmark.getMeasurement().getBatchSize());
    }
    terminal.print(line + ": ");
    terminal.flush();
    isLineOpen = true;
  }

  /// After a failure, JMH passes no result or does not call this at all.
  @Override
  public void endBenchmark(@Nullable BenchmarkResult result) {
    full.endBenchmark(result);
    if (result != null && inputs.change().isEmpty()) {
      usable.add(result.getParams());
      Result<?> score = result.getPrimaryResult();
      endLine(Units.number(score.getScore()) + " " + score.getScoreUnit());
    }
  }

  /// Whether a benchmark ended while its inputs were still those of the start.
  boolean isUsable(RunResult result) {
    return usable.contains(result.getParams());
  }

  /// Ends the line of a benchmark that got no score. [#close] cannot, since every fork calls it.
  void endUnfinished() {
    endLine(inputs.change().map(change -> "dropped; " + change.getMessage()).orElse("failed"));
  }

  private void endLine(String outcome) {
    if (isLineOpen) {
      terminal.println(outcome);
      isLineOpen = false;
    }
  }

  @Override
  public void startRun() {
    full.startRun();
  }

  @Override
  public void iteration(BenchmarkParams benchmark, IterationParams iteration, int number) {
    full.iteration(benchmark, iteration, number);
  }

  @Override
  public void iterationResult(
      BenchmarkParams benchmark, IterationParams iteration, int number, IterationResult result) {
    full.iterationResult(benchmark, iteration, number, result);
  }

  @Override
  public void print(String text) {
    full.print(text);
  }

  @Override
  public void println(String text) {
    full.println(text);
  }

  @Override
  public void verbosePrintln(String text) {
    full.verbosePrintln(text);
  }

  @Override
  public void write(int value) {
    full.write(value);
  }

  @Override
  public void write(byte[] bytes) throws IOException {
    full.write(bytes);
  }

  @Override
  public void flush() {
    full.flush();
  }

  @Override
  public void endRun(Collection<RunResult> results) {
    full.endRun(results);
  }

  @Override
  public void close() {
    full.close();
  }
}
