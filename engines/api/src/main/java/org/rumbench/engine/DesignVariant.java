package org.rumbench.engine;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// A change to a design's options that a practitioner would try first. `run --what-if` measures it beside the default.
///
/// @param label   a few words that name the change in a table, such as `two-level index`; unique within the design
/// @param options applied over the options that the design has in the experiment; sorted by name
/// @param lines   the same change for an external engine's own options file, with `#` before a comment; may be empty
public record DesignVariant(String label, Map<String, String> options, List<String> lines) {
  /// The most variants that a design may declare.
  public static final int MAX_PER_DESIGN = 8;

  /// Copies the options.
  public DesignVariant {
    options = Collections.unmodifiableSortedMap(new TreeMap<>(options));
    lines = List.copyOf(lines);
  }

  /// A variant that users apply with `--set`.
  public DesignVariant(String label, Map<String, String> options) {
    this(label, options, List.of());
  }
}
