package org.rumbench.storage.system;

import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.file.Path;
import java.util.Optional;

/// A native library that replaces file calls of the C library in this JVM. The linker's default lookup bypasses
/// `LD_PRELOAD`, so a system property names the library too.
public final class PreloadedLibrary {
  private static final String PROPERTY = "rumbench.preloadedLibrary";

  private PreloadedLibrary() {}

  /// Names it to another JVM.
  public static String jvmFlag(Path library) {
    return "-D" + PROPERTY + "=" + library;
  }

  /// Its symbols; none if there is no such library.
  @SuppressWarnings("restricted")
  public static SymbolLookup symbols() {
    String path = System.getProperty(PROPERTY);
    return path == null ? _ -> Optional.empty() : SymbolLookup.libraryLookup(path, Arena.global());
  }
}
