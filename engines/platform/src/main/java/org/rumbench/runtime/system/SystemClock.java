package org.rumbench.runtime.system;

import java.time.Instant;
import org.rumbench.runtime.Clock;

/// The machine's clocks. Any thread.
enum SystemClock implements Clock {
  /// There is one machine.
  MACHINE;

  @Override
  public long nanos() {
    return System.nanoTime();
  }

  @Override
  public long wallMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public long wallMicros() {
    Instant now = Instant.now(); // Does not escape, so optimized code does not allocate it.
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
  }
}
