package org.rumbench.reference.system;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/// The C library's locale. A JVM adopts that of its environment, in which a native library may read `0.25` as 0.
@SuppressWarnings("restricted")
public final class NativeLocale {
  private static final int LC_ALL = System.getProperty("os.name").equalsIgnoreCase("Linux") ? 6 : 0;

  private static boolean isReset;

  private NativeLocale() {}

  /// Sets the locale `C`, which a native program starts with, for the whole process. Java's own locale and encodings
  /// stay. Call it before loading a library.
  public static synchronized void reset() {
    if (isReset) {
      return;
    }
    Linker linker = Linker.nativeLinker();
    MethodHandle setlocale = linker.downcallHandle(
        linker.defaultLookup().findOrThrow("setlocale"), FunctionDescriptor.ofVoid(JAVA_INT, ADDRESS));
    try (Arena arena = Arena.ofConfined()) {
      setlocale.invokeExact(LC_ALL, arena.allocateFrom("C"));
    } catch (Throwable e) {
      throw new IllegalStateException("setlocale failed", e);
    }
    isReset = true;
  }
}
