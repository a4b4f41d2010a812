package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Thirty cells fill their caches one after another, and leave them to the collector.
class DeadBuffersTest {
  private static final long STEP_BYTES = 10L << 20;
  private static final long CELL_BYTES = 50 * STEP_BYTES;

  private long liveBytes;
  private long deadBytes;
  private int collections;

  @Test
  void theBuffersOfFinishedCellsDoNotAddUp() {
    DeadBuffers buffers = new DeadBuffers(() -> liveBytes + deadBytes, () -> {
      deadBytes = 0;
      collections++;
    });
    long peakBytes = 0;

    for (int cell = 0; cell < 30; cell++) {
      for (int second = 0; second < 100; second++) {
        liveBytes = Math.min(CELL_BYTES, liveBytes + STEP_BYTES);
        peakBytes = Math.max(peakBytes, liveBytes + deadBytes);
        buffers.collectIfGrown();
      }
      deadBytes += liveBytes;
      liveBytes = 0;
    }

    assertThat(peakBytes).isLessThanOrEqualTo(CELL_BYTES + DeadBuffers.MAX_GROWTH_BYTES + STEP_BYTES);
    assertThat(collections).isLessThanOrEqualTo(30 * 4);
  }
}
