package org.rumbench.study.flash;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.storage.flash.FlashGeometry;
import org.rumbench.storage.flash.FlashVolume;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Write amplification from the client down to the flash cells, as a product of one factor per layer.
public final class FlashStudy implements Study {
  static final String NAME = "flash";

  static final MetricSpec CLUSTER = lower("cluster-write", "Cluster: replica bytes per client byte");
  static final MetricSpec ENGINE = lower("engine-write", "Engine: file bytes per replica byte");
  static final MetricSpec WRITE_BACK = lower("write-back", "Page cache: device bytes per file byte");
  static final MetricSpec DEVICE = lower("device-write", "Device write amplification");
  static final MetricSpec TOTAL = lower("total-write", "Flash bytes per client byte");
  static final MetricSpec ERASES = lower("erases", "Erases per node");
  static final MetricSpec MAX_ERASES = lower("max-block-erases", "Erases of the most worn block");
  static final MetricSpec PEAK =
      MetricSpec.of(NAME + ".peak-use", "Peak use of the drive", "%", Direction.NONE, MetricKind.COUNT);
  static final MetricSpec WARM_UP =
      MetricSpec.of(NAME + ".warm-up", "Drive writes before the measurement", "", Direction.NONE, MetricKind.COUNT);

  private static MetricSpec lower(String key, String title) {
    return MetricSpec.of(NAME + "." + key, title, "", Direction.LOWER, MetricKind.COUNT);
  }

  /// A metric of one variant.
  static MetricSpec of(MetricSpec metric, FlashVolume.Options variant) {
    return MetricSpec.of(metric.labelled(FlashSettings.label(variant)).key(),
        metric.title() + " (" + FlashSettings.allocator(variant) + ", " + FlashSettings.features(variant) + ")",
        metric.unit(), metric.direction(), metric.kind());
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(CLUSTER, ENGINE, WRITE_BACK, DEVICE, TOTAL, ERASES, MAX_ERASES, PEAK, WARM_UP);
  }

  @Override
  public List<Key<?>> keys() {
    return FlashSettings.KEYS;
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (FlashSettings.CAPACITY.isOn(settings)) {
      PhasePlan.requireAny(phases, FlashSettings.CAPACITY.name());
      FlashSettings.check(settings);
    }
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    return FlashSettings.CAPACITY.isOn(context.settings())
        ? Optional.of(new FlashProbe(context.settings(), context.target()::pageCaches))
        : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    if (!observations.containsKey(FlashProbe.HOST_PAGES) || !observations.containsKey(FlashProbe.WARM_UP_PAGES)) {
      return List.of();
    }
    ToDoubleFunction<String> observed = key -> observations.getOrDefault(key, Double.NaN);
    double clientBytes = measured(cell, Layer.CLUSTER, LedgerSection::acceptedBytes);
    double replicaBytes = measured(cell, Layer.NODE, LedgerSection::acceptedBytes);
    double fileBytes = measured(cell, Layer.NODE, section -> section.total().writtenIssuedBytes());
    double hostPages = observed.applyAsDouble(FlashProbe.HOST_PAGES);
    double capacityPages = observed.applyAsDouble(FlashProbe.CAPACITY_PAGES);
    List<MetricValue> values = new ArrayList<>(List.of(
        new MetricValue(CLUSTER, replicaBytes / clientBytes),
        new MetricValue(ENGINE, fileBytes / replicaBytes),
        new MetricValue(WRITE_BACK, hostPages * FlashGeometry.PAGE_BYTES / fileBytes),
        new MetricValue(PEAK, 100 * observed.applyAsDouble(FlashProbe.PEAK_PAGES) / capacityPages),
        new MetricValue(WARM_UP, observed.applyAsDouble(FlashProbe.WARM_UP_PAGES) / capacityPages)));
    for (FlashVolume.Options variant : FlashSettings.VARIANTS) {
      String label = FlashSettings.label(variant);
      double flashPages = hostPages + observed.applyAsDouble(FlashProbe.RELOCATED_PAGES + label);
      values.add(new MetricValue(of(DEVICE, variant), flashPages / hostPages));
      values.add(new MetricValue(of(TOTAL, variant), flashPages * FlashGeometry.PAGE_BYTES / clientBytes));
      values.add(new MetricValue(of(ERASES, variant),
          observed.applyAsDouble(FlashProbe.ERASES + label) / observed.applyAsDouble(FlashProbe.NODES)));
      values.add(new MetricValue(of(MAX_ERASES, variant), observed.applyAsDouble(FlashProbe.MAX_BLOCK_ERASES + label)));
    }
    return List.copyOf(values);
  }

  /// Sums the ledger over the probe's window: the measured phases and the drain.
  private static double measured(Cell cell, Layer layer, ToLongFunction<LedgerSection> bytes) {
    return (double) cell.ledger().stream()
        .filter(section -> section.layer() == layer && (section.window().equals(LedgerSection.DRAIN)
            || cell.phase(section.window()).filter(Phase::isMeasured).isPresent()))
        .mapToLong(bytes).sum();
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    return FlashView.of(summaries);
  }
}
