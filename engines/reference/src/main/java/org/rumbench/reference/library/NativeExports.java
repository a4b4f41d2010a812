package org.rumbench.reference.library;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.rumbench.reference.system.LibraryJvm;
import org.rumbench.reference.system.UserFile;

/// What a library can do.
///
/// @param features those that it has
record NativeExports(Set<Feature> features) {
  /// An optional part of `rumbench_engine.h`.
  enum Feature {
    /// `rumbench_seek`.
    ORDERED_ITERATOR,
    /// That, or `rumbench_entries`.
    ITERATOR,
    /// `rumbench_open_with`.
    SETTINGS,
    /// `rumbench_open_rocksdb`.
    ROCKSDB,
    /// It has RocksDB's C API, or loads a library that has.
    LINKS_ROCKSDB,
    /// `rumbench_counters`.
    COUNTERS,
    /// `rumbench_has_inline_io` returns 1.
    INLINE_IO
  }

  private static final String PATH = "path";
  private static final String REFUSAL = "refusal";
  /// By the file's name and digest.
  private static final Map<String, NativeExports> KNOWN = new ConcurrentHashMap<>();

  /// Loads it into this JVM, unless it was tried before.
  static NativeExports of(UserFile library) {
    return KNOWN.computeIfAbsent(
        library.comment(), _ -> new NativeExports(Set.copyOf(new NativeLibrary(library).features())));
  }

  /// Loads it into another JVM, so that its code cannot end the one that plans. Throws an [IllegalArgumentException] of
  /// one line for a library that does not fit.
  static NativeExports tried(UserFile library) {
    return KNOWN.computeIfAbsent(library.comment(), _ -> {
      Map<String, String> response = LibraryJvm.call(library, NativeExports.class, Map.of(PATH, library.path()));
      if (response.containsKey(REFUSAL)) {
        throw new IllegalArgumentException(response.get(REFUSAL));
      }
      return new NativeExports(Set.copyOf(response.keySet().stream().map(Feature::valueOf).toList()));
    });
  }

  boolean has(Feature feature) {
    return features.contains(feature);
  }

  /// The other JVM.
  static void main() {
    LibraryJvm.serve(request -> {
      try {
        List<Feature> found = new NativeLibrary(new UserFile("library", request.getOrDefault(PATH, ""))).features();
        return found.stream().collect(Collectors.toMap(Feature::name, _ -> ""));
      } catch (IllegalArgumentException refusal) {
        return Map.of(REFUSAL, String.valueOf(refusal.getMessage()));
      }
    });
  }
}
