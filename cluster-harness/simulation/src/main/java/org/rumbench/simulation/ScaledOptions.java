package org.rumbench.simulation;

import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;

/// Engine options for simulations.
public final class ScaledOptions {
  private static final long SCALED_FROM_BYTES = 64 << 10;
  private static final long SCALED_BY = 64;

  private ScaledOptions() {}

  /// The design's default options with every size (an option named `…Bytes` of 64 KiB or more) divided by 64, so that a
  /// run of a few thousand records shows flushes, compactions, merges and collections.
  public static EngineOptions scaledDown(EngineFactory factory) {
    EngineOptions defaults = EngineOptions.of(factory.options(), Map.of());
    Map<String, String> scaled = new TreeMap<>();
    for (OptionSpec spec : factory.options()) {
      if (spec.kind() == OptionSpec.Kind.LONG && spec.name().endsWith("Bytes")) {
        long bytes = defaults.longOf(spec.name());
        if (bytes >= SCALED_FROM_BYTES) {
          scaled.put(spec.name(), Long.toString(bytes / SCALED_BY));
        }
      }
    }
    // Stored scenarios were found with this size, and must replay the same events.
    scaled.replace("manifestBytes", "64k");
    return EngineOptions.of(factory.options(), scaled);
  }
}
