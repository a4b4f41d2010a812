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

  /// Of two designs that serve equally well; empty unless the second writes much less.
  static Optional<String> remark(Candidate more, Candidate less, String price) {
    double own = less.value(Quantity.WRITE);
    double factor = more.value(Quantity.WRITE) / own;
    return Optional.of(String.format(Locale.ROOT,
            "If SSD wear matters, choose %s: %s writes %.1f times as much. The price of %s: %s.",
            less.design(), more.design(), factor, less.design(), price))
        .filter(_ -> own > 0 && factor >= NOTABLE_FACTOR);
  }
}
