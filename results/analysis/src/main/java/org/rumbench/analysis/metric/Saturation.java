package org.rumbench.analysis.metric;

import java.util.Map;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.StudyResult;

/// The throughput at which a simulated disk would be fully busy. Where cells have it, it stands for that of a closed
/// loop.
public final class Saturation {
  public static final String STUDY = "saturation";
  public static final MetricSpec OF_RUN = spec("throughput", "Saturation throughput");
  public static final MetricSpec OF_LOAD = spec("load-throughput", "Saturation throughput of the load");
  /// What a reader must know of it.
  public static final String METHOD = "The saturation throughput is the request rate that would keep the busiest disk "
      + "fully busy while compaction keeps up. It follows from the disk time of an operation.";

  private static final Map<Metric, MetricSpec> BY_CLOSED_LOOP =
      Map.of(Metric.MAX_THROUGHPUT, OF_RUN, Metric.LOAD_THROUGHPUT, OF_LOAD);

  private Saturation() {}

  private static MetricSpec spec(String name, String title) {
    return MetricSpec.of(STUDY + "." + name, title, "op/s", Direction.HIGHER, MetricKind.TIMED);
  }

  /// Whether a metric is one of the two.
  public static boolean includes(Metric metric) {
    return BY_CLOSED_LOOP.containsValue(metric.spec());
  }

  /// The observation that a cell has in place of one of the two if the CPU or the network would saturate first.
  public static String unlimitedKey(MetricSpec metric) {
    return metric.key() + "-unlimited";
  }

  /// Whether a metric is one of the two, and the cell has no value of it because its disk is no limit.
  public static boolean isUnlimited(Metric metric, Cell cell) {
    StudyResult result = cell.studyResults().get(STUDY);
    return includes(metric) && result != null && result.observations().containsKey(unlimitedKey(metric.spec()));
  }

  /// The saturation throughput that stands for a metric; any other metric itself.
  public static Metric of(Metric metric) {
    MetricSpec spec = BY_CLOSED_LOOP.get(metric);
    return spec == null ? metric : Metric.stored(spec);
  }
}
