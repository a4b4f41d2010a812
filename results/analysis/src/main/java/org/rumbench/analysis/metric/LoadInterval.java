package org.rumbench.analysis.metric;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;

/// The interval of the load that fills the disk, whose ends a study stores as metrics.
public final class LoadInterval {
  /// The key of that load in a ladder.
  public static final String KEY = "ladder.disk-load";
  public static final MetricSpec LOW = lowOf(KEY);
  public static final MetricSpec HIGH = highOf(KEY);

  private LoadInterval() {}

  /// The low end of the load with that key.
  public static MetricSpec lowOf(String key) {
    return end(key, "low");
  }

  /// Its high end.
  public static MetricSpec highOf(String key) {
    return end(key, "high");
  }

  private static MetricSpec end(String key, String name) {
    return MetricSpec.of(
        key + "-" + name, "Saturation throughput, " + name + " end", "op/s", Direction.NONE, MetricKind.TIMED);
  }

  static Optional<BlockInterval> of(Metric load, Cell cell) {
    OptionalDouble value = load.of(cell);
    OptionalDouble low = Metric.stored(lowOf(load.key())).of(cell);
    OptionalDouble high = Metric.stored(highOf(load.key())).of(cell);
    return value.isEmpty() || low.isEmpty() || high.isEmpty()
        ? Optional.empty()
        : Optional.of(new BlockInterval(value.getAsDouble(), low.getAsDouble(), high.getAsDouble(), List.of()));
  }
}
