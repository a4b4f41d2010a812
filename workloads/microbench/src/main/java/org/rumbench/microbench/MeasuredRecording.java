package org.rumbench.microbench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;
import org.rumbench.harness.cell.Profiler;

/// A flight recording of the measured iterations of each fork, with the settings that cells are recorded with.
///
/// JMH's own takes no settings of single events, and samples threads that wait. JMH makes one of these in each fork; a
/// later fork of the same benchmark replaces the file of the one before.
public final class MeasuredRecording implements InternalProfiler {
  private final Path directory;
  private @Nullable Recording recording;
  private int iterations;

  /// Recordings go to `directory`, each to a folder with the name of its benchmark.
  public MeasuredRecording(String directory) {
    this.directory = Path.of(directory);
  }

  @Override
  public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
    if (iteration.getType() != IterationType.MEASUREMENT || recording != null) {
      return;
    }
    try {
      TreeMap<String, String> settings =
          new TreeMap<>(Configuration.getConfiguration(Profiler.RECORDER_SETTINGS).getSettings());
      settings.putAll(Profiler.SAMPLES);
      recording = new Recording(settings);
      recording.start();
    } catch (IOException | ParseException e) {
      throw new IllegalStateException("the JDK's recorder has no settings " + Profiler.RECORDER_SETTINGS, e);
    }
  }

  @Override
  public Collection<? extends Result<?>> afterIteration(
      BenchmarkParams benchmark, IterationParams iteration, IterationResult result) {
    Recording running = recording;
    if (running != null && ++iterations == iteration.getCount()) {
      try (running) {
        running.dump(Files.createDirectories(directory.resolve(benchmark.id())).resolve("profile.jfr"));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return List.of();
  }

  @Override
  public String getDescription() {
    return "flight recordings of CPU time";
  }
}
