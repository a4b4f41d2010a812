package org.rumbench.harness.advise;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntConsumer;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.cost.KeyModel;
import org.rumbench.engine.cost.KeySimulation;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.method.CellScript.Step;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Trend;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.WrittenKeys;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceSummary;

/// What a design's real compaction policy writes for the keys of a workload, without values. It is a forecast: all
/// records have the mean size, and compaction always keeps up. The design must be a [KeyModel]; options that it does
/// not cover are an [IllegalArgumentException].
///
/// @param loadWrite write amplification of the load; NaN without one
/// @param write     that of the operations after it; NaN if they write nothing
/// @param space     the mean size of the SSTables meanwhile, per loaded byte
public record KeyForecast(double loadWrite, double write, double space) {
  private static final int SAMPLES = 1_000;
  /// Of the writes. A simulated delete frees nothing.
  private static final double MAX_DELETES = 0.1;
  /// Between the preloaded and the written records of a trace.
  private static final double MAX_SIZE_RATIO = 2;

  /// For the load and the warm-up of a run with these settings. `onProgress` runs now and then.
  public static KeyForecast of(EngineFactory design, Configuration settings, Runnable onProgress) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    WorkloadProfile workload = WorkloadProfile.of(settings);
    CellScript script = workload.script();
    if (spec.queue().hasBatches()) {
      throw new IllegalArgumentException("batches of deletes cannot be forecast; measure them with ./rumbench run");
    }
    checkDeletes(workload.share(OperationType.DELETE), 1 - workload.share(OperationType.READ)
        - workload.share(OperationType.SCAN));
    long keys = spec.records() + Math.round(script.inWarmUp(OperationType.INSERT));
    if (keys > WorkloadSpec.MAX_RECORDS) {
      throw new IllegalArgumentException("the workload has over 2^30 keys; lower the size of the data");
    }
    WrittenKeys.Generated written = WrittenKeys.of(spec, entropy(settings));
    DataProfile data = new DataProfile(keys, workload.keyBytes(), workload.valueBytes(), 0);
    Simulation simulation = new Simulation(design, settings, data, written);
    for (Step step : script.steps(Kind.AGEING, Kind.PRECONDITIONING)) {
      written.age(step.operations(), step.kind() == Kind.PRECONDITIONING, key -> {
        simulation.accept(key);
        onProgress.run();
      });
      if (script.forcesFlushes()) {
        simulation.store.settle();
      }
    }
    // The reads that end a read-heavy warm-up hardly write.
    List<Step> counted = script.steps(Kind.COUNTED);
    counted.stream().findFirst().ifPresent(step -> written.setMix(step.mix()));
    long operations = CellScript.operations(counted);
    if (script.isSteady()) {
      return simulation.countSteady(operations, onProgress);
    }
    return simulation.count(
        script.forcesFlushes() ? counted.stream().map(Step::operations).toList() : List.of(operations), onProgress);
  }

  /// For a whole trace, with the engine options of these settings.
  static KeyForecast of(EngineFactory design, Configuration settings, Trace trace) {
    TraceSummary summary = trace.summary();
    checkDeletes((double) summary.deletes(), (double) (summary.deletes() + summary.puts().count()));
    int keyBytes = (int) Math.max(1, Math.round(summary.keys().mean()));
    double written = keyBytes + summary.puts().mean();
    double preloaded = summary.preloaded().count() == 0 ? written : summary.preloaded().mean();
    if (summary.puts().count() > 0 && Math.max(written, preloaded) > MAX_SIZE_RATIO * Math.min(written, preloaded)) {
      throw new IllegalArgumentException(String.format(Locale.ROOT, "the trace preloads records of %,.0f B and writes "
          + "records of %,.0f B, but a simulation on keys has one size; run the trace", preloaded, written));
    }
    double valueBytes = Math.max(0, (summary.puts().count() > 0 ? written : preloaded) - keyBytes);
    DataProfile data = new DataProfile(trace.keyCount(), keyBytes, (int) valueBytes, 0);
    return new Simulation(design, settings, data, WrittenKeys.of(trace, entropy(settings)))
        .count(List.of(summary.operations()), () -> {});
  }

  private static void checkDeletes(double deletes, double writes) {
    if (deletes > 0 && deletes > MAX_DELETES * writes) {
      throw new IllegalArgumentException(
          "over a tenth of the writes are deletes, which a simulation on keys cannot follow; run the workload");
    }
  }

  private static Entropy entropy(Configuration settings) {
    return Entropy.of(settings.longOf("workload.seed"));
  }

  /// A loaded store, which takes the keys to write.
  private static final class Simulation implements IntConsumer {
    private final KeySimulation store;
    private final WrittenKeys keys;
    private final double recordBytes;
    private final double loadedBytes;
    private final double loadWrite;
    private long writes;

    Simulation(EngineFactory design, Configuration settings, DataProfile data, WrittenKeys keys) {
      Map<String, String> options = settings.under(KeyNames.ENGINE_PREFIX + design.name() + ".");
      if (!options.getOrDefault("compression", "none").equals("none")) {
        throw new IllegalArgumentException("compression cannot be simulated on keys; unset it");
      }
      KeyModel model = (KeyModel) Engines.baseOf(design);
      this.store = model.simulate(EngineOptions.of(design.options(), options), data);
      this.keys = keys;
      this.recordBytes = (double) data.recordBytes();
      keys.load(this);
      store.settle();
      this.loadedBytes = writes * recordBytes;
      this.loadWrite = store.writtenBytes() / loadedBytes;
    }

    @Override
    public void accept(int key) {
      writes++;
      store.put(key);
    }

    /// Write amplification is a slope, as in the steady window of a cell.
    KeyForecast countSteady(long operations, Runnable onProgress) {
      Trend.Fit written = new Trend.Fit(SAMPLES);
      Trend.Fit accepted = new Trend.Fit(SAMPLES);
      double spaceSum = 0;
      for (int sample = 0; sample < SAMPLES; sample++) {
        keys.next(operations * (sample + 1) / SAMPLES - operations * sample / SAMPLES, this);
        written.add(sample, store.writtenBytes());
        accepted.add(sample, writes * recordBytes);
        spaceSum += store.storedBytes();
        onProgress.run();
      }
      double write = written.trend().rise() / accepted.trend().rise();
      return new KeyForecast(loadWrite, write, spaceSum / SAMPLES / loadedBytes);
    }

    /// The store is flushed after each slice of so many operations.
    KeyForecast count(List<Long> slices, Runnable onProgress) {
      writes = 0;
      double earlierBytes = store.writtenBytes();
      double spaceSum = 0;
      for (long slice : slices) {
        long step = Math.ceilDiv(slice * slices.size(), SAMPLES);
        for (long left = slice; left > 0; left -= step) {
          long before = writes;
          keys.next(Math.min(step, left), this);
          spaceSum += store.storedBytes() * (writes - before);
          onProgress.run();
        }
        store.settle();
      }
      double write = (store.writtenBytes() - earlierBytes) / (writes * recordBytes);
      return new KeyForecast(loadWrite, write, spaceSum / writes / loadedBytes);
    }
  }
}
