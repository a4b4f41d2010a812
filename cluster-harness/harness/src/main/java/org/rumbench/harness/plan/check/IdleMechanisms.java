package org.rumbench.harness.plan.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.ValueSizes;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.WorkloadSpec;

/// Finds compression and key-value separation that the workload's values leave without effect.
public final class IdleMechanisms {
  private static final List<String> SEPARATION_THRESHOLDS = List.of("minBlobBytes", "separationThresholdBytes");
  /// At most what an external replica adds to a value.
  private static final int REPLICA_HEADER_BYTES = 32;

  private IdleMechanisms() {}

  /// One clause each, about the design. Random values are intended if other points have compressible ones.
  public static List<String> notices(EngineFactory design, Configuration settings, boolean areAllValuesRandom) {
    EffectiveOptions effective = StoreSettings.effectiveOptions(design, settings);
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    List<String> notices = new ArrayList<>();
    if (effective.compresses() && areAllValuesRandom) {
      notices.add("compresses, but the values are random bytes; give their ratio, such as --compression 2");
    }
    long valueBytes = spec.shape().greatestBytes();
    long storedBytes = design.isOutside()
        ? valueBytes + (settings.target().isBare() ? 0 : REPLICA_HEADER_BYTES)
        : ValueSizes.greatestStoredBytes(settings);
    for (String threshold : SEPARATION_THRESHOLDS) {
      double thresholdBytes = DataSize.bytesOf(new EngineOptions(effective.texts()), threshold);
      if (spec.replay() == null && storedBytes < thresholdBytes) {
        notices.add(String.format(Locale.ROOT, "separates no value of %,d B, because %s is %,.0f B", valueBytes,
            design.isOutside() ? "min_blob_size" : threshold, thresholdBytes));
      }
    }
    return notices;
  }

  public static boolean hasCompressibleValues(PlannedPoint point) {
    return point.configuration().doubleOf("workload.valueCompressibility") > 0;
  }

  /// Says so if compressible values meet no design that compresses.
  static List<String> ofRun(List<EngineFactory> factories, List<PlannedPoint> points) {
    List<PlannedPoint> compressible = points.stream().filter(point -> !point.configuration().target().isExternal())
        .filter(IdleMechanisms::hasCompressibleValues).toList();
    boolean isCompressed = compressible.stream().anyMatch(point -> factories.stream()
        .filter(design -> point.designs().contains(design.name()))
        .anyMatch(design -> mayCompress(design, point.configuration())));
    return compressible.isEmpty() || isCompressed
        ? List.of()
        : List.of("the values can be compressed, but no design's options turn compression on");
  }

  /// A user's library need not say whether it compresses.
  private static boolean mayCompress(EngineFactory design, Configuration settings) {
    EffectiveOptions effective = StoreSettings.effectiveOptions(design, settings);
    return effective.compresses() || (design.isOutside() && !effective.texts().containsKey("compression"));
  }
}
