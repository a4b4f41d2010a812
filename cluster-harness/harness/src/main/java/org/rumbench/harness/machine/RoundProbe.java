package org.rumbench.harness.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Watches the machine from the parent of cells that take turns, for load that none of them causes. One owner.
public final class RoundProbe {
  /// Of all CPUs. The kernel's threads count as others, although they write back what the cells write.
  private static final double MAX_OTHERS_SHARE = 0.15;
  private static final double MAX_STOLEN_SHARE = 0.05;

  private final ProcessMeter meter = ProcessMeter.withoutCompiler();
  private final List<Double> stolenShares = new ArrayList<>();
  private final long roundStartNanos = System.nanoTime();
  private long turnStartNanos = roundStartNanos;
  private double stolenSeconds = ProcessMeter.stolenSeconds();

  /// The round begins now.
  public RoundProbe() {}

  private double othersShare() {
    double othersSeconds = Objects.requireNonNullElse(meter.take(null, true).otherProcessorSeconds(), 0.0);
    return othersSeconds / cpuSecondsSince(roundStartNanos);
  }

  /// A turn has ended, and the next begins.
  public void onTurnEnded() {
    double stolenNow = ProcessMeter.stolenSeconds();
    stolenShares.add((stolenNow - stolenSeconds) / cpuSecondsSince(turnStartNanos));
    stolenSeconds = stolenNow;
    turnStartNanos = System.nanoTime();
  }

  /// Ends the round. A design's own I/O causes steal time, so that counts only in an open loop, and in most turns.
  public boolean wasDisturbed(boolean isOpenLoop) {
    long stolenTurns = stolenShares.stream().filter(share -> share > MAX_STOLEN_SHARE).count();
    return othersShare() > MAX_OTHERS_SHARE || (isOpenLoop && 2 * stolenTurns > stolenShares.size());
  }

  /// A round in which cells skip their turns may be too short for the kernel's ticks.
  private static double cpuSecondsSince(long nanos) {
    return Math.max(0.25, (System.nanoTime() - nanos) / 1e9) * Runtime.getRuntime().availableProcessors();
  }
}
