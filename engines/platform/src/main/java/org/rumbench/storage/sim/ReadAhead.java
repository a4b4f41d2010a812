package org.rumbench.storage.sim;

import java.util.ArrayDeque;
import java.util.Deque;
import org.rumbench.runtime.Clock;

/// Which bytes of one open file a simulated disk is fetching ahead of its reads, and when each fetch is done. Fetches
/// run concurrently with each other and with the caller; the last [#REMEMBERED] of them are known. Any thread.
final class ReadAhead {
  /// For bytes that no hint asked for.
  static final long NEVER = Long.MAX_VALUE;

  private static final int REMEMBERED = 64;

  /// One fetch.
  ///
  /// @param from       offset of its first byte
  /// @param to         offset just after its last byte
  /// @param readyNanos when it is done
  /// @param lastsNanos how long it takes
  private record Fetch(long from, long to, long readyNanos, long lastsNanos) {}

  private final Deque<Fetch> fetches = new ArrayDeque<>(0);
  private volatile boolean isUsed;

  /// Starts a fetch that takes `lastsNanos`.
  synchronized void begin(long offsetBytes, long lengthBytes, long nowNanos, long lastsNanos) {
    if (fetches.size() == REMEMBERED) {
      fetches.removeFirst();
    }
    fetches.addLast(new Fetch(offsetBytes, offsetBytes + lengthBytes, nowNanos + lastsNanos, lastsNanos));
    isUsed = true;
  }

  /// When the given bytes, if one fetch covers them, are available (in the past when they already are); [#NEVER] for
  /// others. A task's time runs ahead of the other tasks' by what it was charged, so a fetch can begin in the reader's
  /// future. The reader does not wait for that.
  long readyNanos(long offsetBytes, long lengthBytes, Clock clock) {
    return isUsed ? earliestOf(offsetBytes, lengthBytes, clock.nanos()) : NEVER;
  }

  private synchronized long earliestOf(long offsetBytes, long lengthBytes, long nowNanos) {
    long earliest = NEVER;
    for (Fetch fetch : fetches) {
      if (fetch.from <= offsetBytes && offsetBytes + lengthBytes <= fetch.to) {
        earliest = Math.min(earliest, Math.min(fetch.readyNanos, nowNanos + fetch.lastsNanos));
      }
    }
    return earliest;
  }
}
