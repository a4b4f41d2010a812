package org.rumbench.analysis.metric;

import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToLongFunction;
import org.rumbench.result.Amplification;
import org.rumbench.result.Cell;
import org.rumbench.result.DiskReads;
import org.rumbench.result.Layer;

/// What a cell recorded of its modelled disks.
public final class SimulatedDisks {
  /// Follows the name of a phase in the observation that the simulated CPU was busier than every disk.
  public static final String TOO_FAST = "isTooFast";

  private static final String STUDY = "device";

  private SimulatedDisks() {}

  /// Whether the cell ran on one.
  public static boolean isIn(Cell cell) {
    return cell.studyResults().containsKey(STUDY);
  }

  /// Whether a higher load than that of a phase would saturate the simulated CPU first.
  public static boolean isTooFast(Cell cell, String phase) {
    return observed(cell, phase + "." + TOO_FAST).isPresent();
  }

  /// The depth of the bucket for requests; empty without one.
  public static Optional<Double> burstMillis(Cell cell) {
    return observed(cell, "assumed.device.burstMillis");
  }

  private static Optional<Double> observed(Cell cell, String name) {
    return Optional.ofNullable(cell.studyResults().get(STUDY)).map(result -> result.observations().get(name));
  }

  /// One count of disk reads over the `requests` that caused them.
  static OptionalDouble reads(Cell cell, ToLongFunction<DiskReads> count, double requests) {
    return cell.comparable(Layer.ENGINE).map(Amplification::diskReads).filter(_ -> requests > 0).stream()
        .mapToDouble(reads -> (double) count.applyAsLong(reads) / requests).findFirst();
  }
}
