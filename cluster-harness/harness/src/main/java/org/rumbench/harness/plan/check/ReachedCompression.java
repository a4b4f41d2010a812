package org.rumbench.harness.plan.check;

import java.util.Locale;
import java.util.Optional;
import org.rumbench.analysis.text.Units;
import org.rumbench.workload.WorkloadSpec;

/// Names the ratio by which values compress, where short fields keep it below the given one.
public final class ReachedCompression {
  /// Stored bytes may exceed those of the given ratio by this factor without a notice.
  private static final double TOLERANCE = 1.05;

  private ReachedCompression() {}

  public static Optional<String> notice(WorkloadSpec spec) {
    double given = spec.shape().compressibility();
    double reached = given == 0 ? 0 : spec.reachedCompressibility();
    if (1 - reached <= TOLERANCE * (1 - given)) {
      return Optional.empty();
    }
    return Optional.of(String.format(Locale.ROOT,
        "the values compress by a ratio of only %s: %.0f %% of their bytes are zeros instead of %.0f %%, because %s",
        Units.number(1 / (1 - reached)), 100 * reached, 100 * given, spec.replay() == null
            ? "each field keeps 16 bytes by which reads are checked; use longer fields, as with --value-bytes"
            : "each keeps 16 bytes by which reads are checked"));
  }
}
