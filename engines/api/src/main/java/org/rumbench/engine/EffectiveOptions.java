package org.rumbench.engine;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A design's options as they will run, after whatever replaces them, such as a file of the user's.
///
/// @param texts             by the names of [EngineFactory#options]; to display and compare, not to open a store
/// @param notices           what is skipped or changed, one clause each, for the plan
/// @param compresses        whether any of its files are compressed
/// @param memtablesPerFlush how many full memtables a flush waits for
/// @param baseline          the design that the user's own options describe, if that is to be the baseline; or empty
public record EffectiveOptions(
    SortedMap<String, String> texts, List<String> notices, boolean compresses, int memtablesPerFlush, String baseline) {
  /// Copies both collections.
  public EffectiveOptions {
    texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    notices = List.copyOf(notices);
  }

  /// For a design that flushes each memtable, and compresses if it has an option `compression` other than `none`.
  public EffectiveOptions(SortedMap<String, String> texts, List<String> notices) {
    this(texts, notices, !texts.getOrDefault("compression", "none").equals("none"), 1, "");
  }
}
