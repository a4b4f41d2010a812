package org.rumbench.runtime.system;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Clock;

/// The machine's clocks, without the stops of the [ProcessClock]. Any thread.
enum SystemClock implements Clock {
  /// There is one machine.
  MACHINE;

  /// The JDK's own source for [Instant#now], which allocates unless C2 has compiled its caller. Null without the
  /// [JvmFlags].
  private static final @Nullable MethodHandle NANOS_SINCE = findNanosSince();

  private static @Nullable MethodHandle findNanosSince() {
    try {
      return MethodHandles.lookup().findStatic(Class.forName("jdk.internal.misc.VM"), "getNanoTimeAdjustment",
          MethodType.methodType(long.class, long.class));
    } catch (ReflectiveOperationException e) {
      return null;
    }
  }

  @Override
  public long nanos() {
    return ProcessClock.nanos();
  }

  @Override
  public long wallMillis() {
    return ProcessClock.wallTime(System::currentTimeMillis, 1_000_000);
  }

  @Override
  public long wallMicros() {
    return ProcessClock.wallTime(SystemClock::machineMicros, 1_000);
  }

  private static long machineMicros() {
    if (NANOS_SINCE == null) {
      return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }
    try {
      return (long) NANOS_SINCE.invokeExact(0L) / 1_000;
    } catch (Throwable e) {
      throw new IllegalStateException("cannot read the wall clock", e);
    }
  }
}
