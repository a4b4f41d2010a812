package org.rumbench.runtime.system;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Time dilation: from [#begin] on, the [ProcessClock] runs several times slower than the machine's. Load, timeouts and
/// rate limits follow it, and so does every measured time. Any thread.
public final class Dilation {
  private static final List<Runnable> LISTENERS = new CopyOnWriteArrayList<>();
  private static volatile int factor = 1;
  private static volatile boolean hasBegun;

  private Dilation() {}

  /// Announces the factor, before any engine opens.
  public static void prepare(int times) {
    factor = times;
  }

  /// The announced factor; 1 without dilation.
  public static int factor() {
    return factor;
  }

  /// Slows the clock for the rest of the process.
  public static synchronized void begin() {
    ProcessClock.setSpeed(1.0 / factor);
    hasBegun = true;
    LISTENERS.forEach(Runnable::run);
  }

  /// For native code with a clock of its own: runs `listener` at [#begin], or now if that is past, unless the result
  /// has been closed.
  public static synchronized AutoCloseable onBegin(Runnable listener) {
    if (hasBegun) {
      listener.run();
    }
    LISTENERS.add(listener);
    return () -> LISTENERS.remove(listener);
  }
}
