package org.rumbench.study.slow;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RequestPath;

class GcWindowsTest {
  private static final long MS = 1_000_000;

  private long now;
  private long pausedNanos;

  @Test
  void takesAPauseFromThePartThatItInterrupted() {
    GcWindows gc = new GcWindows(() -> now, () -> pausedNanos);
    advance(gc, 10, 9); // Before the request.
    advance(gc, 40, 0);
    advance(gc, 48, 5);
    RequestPath path = new RequestPath();
    path.begin(10 * MS);
    path.extend(LatencyCause.FSYNC, 41 * MS, null);
    path.extend(LatencyCause.NETWORK, now, null);
    long[] parts = new long[LatencyCause.COUNT];
    path.split(0, now, parts);

    gc.attribute(path, 10 * MS, parts);

    assertThat(parts[LatencyCause.FSYNC.ordinal()]).isEqualTo(31 * MS);
    assertThat(parts[LatencyCause.NETWORK.ordinal()]).isEqualTo(2 * MS);
    assertThat(parts[LatencyCause.GC_PAUSE.ordinal()]).isEqualTo(5 * MS);
  }

  private void advance(GcWindows gc, long toMillis, long pauseMillis) {
    now = toMillis * MS;
    pausedNanos += pauseMillis * MS;
    gc.poll(now);
  }
}
