package org.rumbench.study.size;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.KeyModel;
import org.rumbench.harness.advise.KeyForecast;
import org.rumbench.harness.advise.SizeForecast;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.MethodChoice;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.WorkloadSpec;

/// Sets what was measured at several sizes beside the cost models of `advise`, and continues those to 1 TB. The cells
/// store the forecasts, so that a report does not depend on the installed designs.
public final class DataSizeStudy implements Study {
  static final String NAME = "size";
  static final MetricSpec DATA = MetricSpec.of(NAME + ".data", "Loaded data", "MB", Direction.NONE, MetricKind.COUNT);
  static final MetricSpec FROM_KEYS = MetricSpec.of(
      NAME + ".keys-write", "Write amplification, forecast from keys alone", "", Direction.NONE, MetricKind.COUNT);
  static final MetricSpec KEYS_ERROR =
      MetricSpec.of(NAME + ".keys-error", "Error of that forecast", "%", Direction.NONE, MetricKind.COUNT);
  /// Followed by a size in bytes, it names the observation of a forecast from keys with production sizes.
  static final String LARGER = NAME + ".keys-larger" + MetricSpec.LABEL;

  private static final Key<Boolean> ON = Key.bool(NAME + ".forecast", false,
      "draw amplification and memory over the swept data size, with the forecast of advise up to 1 TB");
  private static final Key<Long> KEYS_FACTOR = Key.count(NAME + ".keysFactor", 0,
      "also forecast from keys alone for this multiple of each size, with memtables and SSTables of 64 MiB; 0: off")
      .atMost(10_000).onlyIf(ON);

  /// The budget from which an LSM tree has those sizes.
  private static final long PRODUCTION_BUDGET_BYTES = 512 << 20;

  /// Forecasts are made at 10^(step / 2) bytes.
  private static final int LAST_STEP = 24;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(DATA, FROM_KEYS, KEYS_ERROR);
  }

  @Override
  public List<Key<?>> keys() {
    return List.of(ON, KEYS_FACTOR);
  }

  @Override
  public Optional<StudyPlan> plan(Configuration settings) {
    return StudyPlan.of(ON, StudyPlan.Need.GENERATED_WORKLOAD);
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (ON.in(settings)) {
      ON.needs(settings.target().isBare() && !new MethodChoice(settings, phases).script().warmUp().isEmpty(),
          "target=engine and an amplification phase");
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!ON.in(context.settings())) {
      return Optional.empty();
    }
    double dataBytes = (double) WorkloadSettings.workload(context.settings()).loadedBytes();
    Map<String, Double> observations = new HashMap<>(Map.of(DATA.key(), dataBytes / 1e6));
    EngineFactory design = Engines.named(context.cell().design(), context.settings());
    DoubleStream larger = IntStream.rangeClosed(0, LAST_STEP).mapToDouble(step -> Math.pow(10, step / 2.0));
    DoubleStream.concat(DoubleStream.of(dataBytes), larger.filter(bytes -> bytes > 2 * dataBytes)).forEach(bytes ->
        SizeForecast.of(design, context.settings(), bytes).forEach((metric, value) ->
            observations.put(metric.key() + MetricSpec.LABEL + Math.round(bytes), value)));
    Configuration settings = context.settings();
    fromKeys(design, settings, context).ifPresent(value -> observations.put(FROM_KEYS.key(), value));
    double largerBytes = dataBytes * KEYS_FACTOR.in(settings);
    if (largerBytes > 0) {
      Map<String, String> sizes = new HashMap<>();
      design.optionsForBudget(PRODUCTION_BUDGET_BYTES)
          .forEach((option, text) -> sizes.put(KeyNames.ENGINE_PREFIX + design.name() + "." + option, text));
      long records = settings.longOf("workload.records") * KEYS_FACTOR.in(settings);
      fromKeys(design, DataSize.withRecords(settings.with(sizes), records), context)
          .ifPresent(value -> observations.put(LARGER + Math.round(largerBytes), value));
    }
    return Optional.of(new Probe() {
      @Override
      public Map<String, Double> observations() {
        return observations;
      }
    });
  }

  /// Empty for a design, an option or a size that the simulation does not cover.
  private static Optional<Double> fromKeys(EngineFactory design, Configuration settings, StudyContext context) {
    if (!(Engines.baseOf(design) instanceof KeyModel)
        || settings.longOf("workload.records") > WorkloadSpec.MAX_RECORDS) {
      return Optional.empty();
    }
    try {
      return Optional.of(KeyForecast.of(design, settings, () -> {
        context.onIdle().run();
        if (context.isStopped().getAsBoolean()) {
          throw new CancellationException();
        }
      }).write()).filter(Double::isFinite);
    } catch (RuntimeException _) {
      // A plugin's policy may fail on the simulation's short keys, and the cell can still be measured.
      return Optional.empty();
    }
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    double fromKeys = observations.getOrDefault(FROM_KEYS.key(), Double.NaN);
    return List.of(new MetricValue(DATA, observations.getOrDefault(DATA.key(), Double.NaN)),
        new MetricValue(FROM_KEYS, fromKeys),
        new MetricValue(KEYS_ERROR, 100 * (fromKeys / Metric.ENGINE_WRITE.of(cell).orElse(Double.NaN) - 1)));
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return new DataSizeView(summaries.stream().filter(each -> each.median(DATA) > 0)
        .sorted(Comparator.comparingDouble(each -> each.median(DATA))).toList()).view();
  }
}
