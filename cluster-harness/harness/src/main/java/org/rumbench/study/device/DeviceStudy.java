package org.rumbench.study.device;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Phase;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// Utilization and reads of modelled devices, simulated or emulated.
public final class DeviceStudy implements Study {
  static final String NAME = "device";
  public static final MetricSpec UTILIZATION = metric("utilization", "Device utilization", "%", Direction.NONE);
  static final MetricSpec PEAK = metric("peak-utilization", "Busiest second of any device", "%", Direction.NONE);
  static final MetricSpec BACKGROUND =
      metric("background-utilization", "Utilization without client reads", "%", Direction.NONE);
  static final MetricSpec READS = metric("reads-per-get", "Device reads per get", "", Direction.LOWER);
  static final MetricSpec BYTES = metric("bytes-per-get", "Device bytes read per get", "B", Direction.LOWER);
  static final MetricSpec THROTTLED = metric("throttled-appends", "Appends at the dirty limit", "", Direction.NONE);

  private static MetricSpec metric(String key, String title, String unit, Direction direction) {
    return MetricSpec.of(NAME + "." + key, title, unit, direction, MetricKind.TIMED);
  }

  /// A metric in one phase; any phase but `run` is its label.
  static MetricSpec in(String phase, MetricSpec metric) {
    return (phase.equals(Phase.RUN) ? metric : metric.labelled(phase)).inPhase(phase);
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(UTILIZATION, PEAK, BACKGROUND, READS, BYTES, THROTTLED);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (Emulation.isOn(context.settings())) {
      EmulatedDisks disks = EmulatedDisks.present()
          .orElseThrow(() -> new IllegalStateException("this JVM was started without the emulated disk"));
      return Optional.of(new EmulationProbe(context, disks));
    }
    return DeviceSettings.isOn(context.settings()) ? Optional.of(new DeviceProbe(context)) : Optional.empty();
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    List<MetricValue> values = new ArrayList<>();
    for (Phase each : cell.phases()) {
      String phase = each.name();
      Function<String, Double> observed = key -> observations.getOrDefault(phase + "." + key, Double.NaN);
      double busyNanos = observed.apply(DeviceProbe.BUSY_NANOS);
      double percentNanos = observed.apply(DeviceProbe.DEVICE_NANOS) / 100;
      double gets = observed.apply(DeviceProbe.GETS);
      values.addAll(List.of(
          new MetricValue(in(phase, UTILIZATION), busyNanos / percentNanos),
          new MetricValue(in(phase, PEAK), 100 * observed.apply(DeviceProbe.PEAK_SHARE)),
          new MetricValue(in(phase, BACKGROUND), (busyNanos - observed.apply(DeviceProbe.CLIENT_NANOS)) / percentNanos),
          new MetricValue(in(phase, READS), observed.apply(DeviceProbe.READS) / gets),
          new MetricValue(in(phase, BYTES), observed.apply(DeviceProbe.READ_BYTES) / gets),
          new MetricValue(in(phase, THROTTLED), observed.apply(DeviceProbe.THROTTLED))));
    }
    return values;
  }

  @Override
  public StudyView present(StoredRun run, List<CellSummary> summaries) {
    Set<String> studies = summaries.getFirst().shown().studyResults().keySet();
    boolean asksAnotherStudy = MetricCatalogue.requested(run.record()).stream()
        .map(metric -> metric.key().split("\\.", 2)[0])
        .anyMatch(name -> !name.equals(NAME) && studies.contains(name));
    return DeviceView.of(summaries, metrics(), !asksAnotherStudy);
  }
}
