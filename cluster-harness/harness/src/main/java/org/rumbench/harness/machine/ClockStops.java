package org.rumbench.harness.machine;

import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/// The times for which this process was stopped, to convert the JVM's uptime to the process's own time. Any thread.
public final class ClockStops {
  /// The sum of all stops before one, and that including it.
  private record Skipped(long beforeMillis, long afterMillis) {}

  private final NavigableMap<Long, Skipped> byBeginMillis = new TreeMap<>();
  private long totalMillis;
  private long dilatedFromMillis = Long.MAX_VALUE;
  private int dilation = 1;

  /// Adds a stop that began at this uptime, and brought the sum of all stops to `skippedMillis`.
  public synchronized void add(long beginMillis, long skippedMillis) {
    byBeginMillis.put(beginMillis, new Skipped(totalMillis, skippedMillis));
    totalMillis = skippedMillis;
  }

  /// From this uptime on, the process's time passes `factor` times slower. It has no stops then.
  public synchronized void dilate(long beginMillis, int factor) {
    dilatedFromMillis = beginMillis;
    dilation = factor;
  }

  /// The pause without the stops before and in it.
  public synchronized GcPauses.Pause inOwnTime(GcPauses.Pause pause) {
    return new GcPauses.Pause(ownMillis(pause.beginMillis()), ownMillis(pause.endMillis()));
  }

  private long ownMillis(long uptimeMillis) {
    if (uptimeMillis > dilatedFromMillis) {
      return dilatedFromMillis + (uptimeMillis - dilatedFromMillis) / dilation;
    }
    Map.Entry<Long, Skipped> stop = byBeginMillis.floorEntry(uptimeMillis);
    if (stop == null) {
      return uptimeMillis;
    }
    return Math.max(stop.getKey() - stop.getValue().beforeMillis, uptimeMillis - stop.getValue().afterMillis);
  }
}
