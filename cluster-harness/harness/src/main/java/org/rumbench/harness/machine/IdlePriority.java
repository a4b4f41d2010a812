package org.rumbench.harness.machine;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// Linux's `SCHED_IDLE`, under which a thread yields its CPU to any other at once. Without privileges a thread cannot
/// leave it, and the threads that it starts inherit it. Any thread.
public final class IdlePriority {
  private static final int SCHED_IDLE = 5;
  private static final String TRIAL_THREAD = "idle-trial";
  private static final String THREADS = "/proc/self/task";
  private static @Nullable Boolean isAvailable;

  private IdlePriority() {}

  /// Whether this system shows the names of threads, and lets them have idle priority.
  public static synchronized boolean isAvailable() {
    if (isAvailable == null) {
      isAvailable = System.getProperty("os.name", "").equals("Linux") && trySet();
    }
    return isAvailable;
  }

  /// Whether the C library is glibc, without which RocksDB does not name its threads.
  public static boolean hasGlibc() {
    return Linker.nativeLinker().defaultLookup().find("gnu_get_libc_version").isPresent();
  }

  /// The trial thread never exits: to end, it would take the JVM's locks at idle priority.
  private static boolean trySet() {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    Thread.ofPlatform().daemon().name(TRIAL_THREAD).start(() -> {
      started.complete(true);
      new CompletableFuture<Void>().join();
    });
    started.join();
    return giveTo(TRIAL_THREAD) > 0;
  }

  /// Gives idle priority to the threads of this process whose names begin with `prefix`, and returns their number.
  public static int giveTo(String prefix) {
    int count = 0;
    for (String id : Objects.requireNonNullElse(new File(THREADS).list(), new String[0])) {
      String name = String.join("", ProcessMeter.lines(Path.of(THREADS, id, "comm")));
      if (name.startsWith(prefix) && set(Integer.parseInt(id))) {
        count++;
      }
    }
    return count;
  }

  @SuppressWarnings("restricted")
  private static boolean set(int threadId) {
    Linker linker = Linker.nativeLinker();
    MethodHandle setScheduler = linker.downcallHandle(linker.defaultLookup().findOrThrow("sched_setscheduler"),
        FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS));
    try (Arena arena = Arena.ofConfined()) {
      return (int) setScheduler.invokeExact(threadId, SCHED_IDLE, arena.allocate(JAVA_INT)) == 0;
    } catch (Throwable e) {
      throw new AssertionError("a native call throws nothing", e);
    }
  }
}
