package org.rumbench.harness.plan.sizing;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Gives a design the sizes of the one that it becomes with the planned values ([EngineFactory#sizedAs]). Only a plan
/// knows its values, so `Store` and nodes keep the design's own sizes.
public final class ValueSizes {
  private ValueSizes() {}

  /// Derives the options in which the two designs differ, at the point's budget or without one.
  public static void derive(PointSettings point, List<EngineFactory> designs) {
    Configuration settings = point.current();
    if (settings.target().isExternal()) {
      return;
    }
    long valueBytes = greatestStoredBytes(settings);
    for (EngineFactory design : designs) {
      design.sizedAs(new EngineOptions(settings.under(prefixOf(design))), valueBytes)
          .ifPresent(other -> point.deriveOpen(Rule.VALUE_SIZES, taken(design, other, settings)));
    }
  }

  /// The longest value that a built-in engine gets. A replica stores a key's clock and all its siblings as one value,
  /// which has no bound.
  public static long greatestStoredBytes(Configuration settings) {
    long valueBytes = WorkloadSettings.workload(settings).greatestValueBytes();
    if (settings.target().isBare()) {
      return valueBytes;
    }
    boolean hasSiblings = VersionMode.parse(settings.text("version.mode")).hasSiblings();
    return hasSiblings ? Long.MAX_VALUE : valueBytes + StoredValue.HEADER_BYTES;
  }

  private static Map<String, String> taken(EngineFactory design, EngineFactory other, Configuration settings) {
    Map<String, String> own = defaultsOf(design, settings);
    Map<String, String> taken = new TreeMap<>();
    defaultsOf(other, settings).forEach((name, text) -> {
      if (own.containsKey(name) && !text.equals(own.get(name))) {
        taken.put(prefixOf(design) + name, text);
      }
    });
    return taken;
  }

  private static Map<String, String> defaultsOf(EngineFactory design, Configuration settings) {
    return EngineOptions.of(design.options(), MemoryBudget.optionsOf(design, settings)).texts();
  }

  private static String prefixOf(EngineFactory design) {
    return KeyNames.ENGINE_PREFIX + design.name() + ".";
  }
}
