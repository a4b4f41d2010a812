package org.rumbench.engine;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A design's options as they will run, after whatever replaces them, such as a file of the user's.
///
/// @param texts   by the names of [EngineFactory#options]; for display and comparison, not for opening a store
/// @param notices what is skipped or changed, one clause each, for the plan
public record EffectiveOptions(SortedMap<String, String> texts, List<String> notices) {
  /// Copies both.
  public EffectiveOptions {
    texts = Collections.unmodifiableSortedMap(new TreeMap<>(texts));
    notices = List.copyOf(notices);
  }
}
