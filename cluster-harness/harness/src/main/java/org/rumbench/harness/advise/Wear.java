package org.rumbench.harness.advise;

import java.util.Locale;
import java.util.Optional;

/// What a design's writes mean for an SSD.
final class Wear {
  static final String COLUMN = "drive writes per day";

  private static final double DAY_SECONDS = 86_400;
  /// From this factor on, fewer writes are worth naming beside the advice.
  private static final double NOTABLE_FACTOR = 1.5;

  private Wear() {}

  /// How often a day the engine writes the size of its drive, whose own write amplification is left out.
  static double driveWritesPerDay(Candidate design, double acceptedBytesPerSecond, double driveBytes) {
    return acceptedBytesPerSecond * design.value(Quantity.WRITE) * DAY_SECONDS / driveBytes;
  }

  /// Empty unless `other`, which serves as well as the advised design, writes much less.
  static Optional<String> remark(Candidate advised, Candidate other, String price) {
    double own = other.value(Quantity.WRITE);
    double factor = advised.value(Quantity.WRITE) / own;
    return Optional.of(String.format(Locale.ROOT,
            "If SSD wear matters, choose %s: %s writes %.1f times as much. The price of %s: %s.",
            other.design(), advised.design(), factor, other.design(), price))
        .filter(_ -> own > 0 && factor >= NOTABLE_FACTOR);
  }
}
