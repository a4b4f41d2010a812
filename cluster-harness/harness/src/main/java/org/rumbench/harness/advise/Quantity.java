package org.rumbench.harness.advise;

import java.util.EnumMap;
import java.util.Map;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.result.StoredRun;

/// What is forecast, and how a run measures it. All refer to the warm-up, which is the same work for every design.
enum Quantity {
  WRITE("write amp."),
  READ("file reads/get"),
  SPACE("space amp."),
  PEAK_SPACE("peak space amp."),
  MEMORY("memory, B/key");

  private final String title;

  Quantity(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /// The metric that defines it.
  Metric metric() {
    return switch (this) {
      case WRITE -> Metric.ENGINE_WRITE;
      case READ -> Metric.FILE_READS;
      case SPACE -> Metric.ENGINE_SPACE_MEAN;
      case PEAK_SPACE -> Metric.ENGINE_SPACE_PEAK;
      case MEMORY -> Metric.MEMORY_PER_KEY;
    };
  }

  /// The medians over a design's complete cells.
  static Map<Quantity, Double> measured(StoredRun run, String design) {
    Map<Quantity, Double> medians = new EnumMap<>(Quantity.class);
    for (Quantity quantity : values()) {
      double[] repeats = run.record().cells().stream().filter(cell -> cell.design().equals(design) && cell.isComplete())
          .flatMapToDouble(cell -> quantity.metric().of(cell).stream()).filter(Double::isFinite).toArray();
      if (repeats.length > 0) {
        medians.put(quantity, MedianInterval.estimate(repeats).median());
      }
    }
    return medians;
  }
}
