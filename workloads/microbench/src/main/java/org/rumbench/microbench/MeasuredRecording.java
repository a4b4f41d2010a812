package org.rumbench.microbench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;
import org.rumbench.harness.cell.Profiler;

/// Profiles the measured iterations of a benchmark; all its forks append to one recording. JMH's own profilers would
/// store the JVM's arguments and system properties.
public final class MeasuredRecording implements InternalProfiler {
  private final Path directory;
  private final Profiler profiler = Profiler.load();

  /// Recordings go to `directory`, each to a folder with the name of its benchmark.
  public MeasuredRecording(String directory) {
    this.directory = Path.of(directory);
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    if (iteration.getType() == IterationType.MEASUREMENT) {
      profiler.start();
    }
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    if (iteration.getType() == IterationType.MEASUREMENT) {
      try {
        profiler.stopAndAppend(Files.createDirectories(directory.resolve(benchmark.id())).resolve("profile.jfr"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return List.of();
  }

  @Override
  public String getDescription() {
    return "CPU samples by async-profiler";
  }
}
