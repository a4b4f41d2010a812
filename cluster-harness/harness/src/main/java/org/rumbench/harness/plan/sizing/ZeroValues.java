package org.rumbench.harness.plan.sizing;

import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.RecordShape;
import org.rumbench.workload.WorkloadSpec;

/// Decides where a simulation fills its values with zeros, which its files store as holes. Each field keeps the header
/// that names its key and its write, so reads are still verified.
public final class ZeroValues {
  public static final Key<Boolean> SETTING = Key.bool("workload.zeroValues", true,
      "a simulation fills values with zeros wherever that cannot change a result, since its files need no heap for "
          + "them; false: never").with(Key.Trait.SWITCH);

  /// The heap that a file needs for a record beside its key and its fields: framing, index and filter.
  private static final int FRAMING_BYTES = 100;
  /// A field of at least this length becomes a hole. A shorter one may be stored whole.
  private static final int SPARSE_FIELD_BYTES = 256;
  /// What remains of such a field: its header, and the entry of its hole in arrays that double.
  private static final int KEPT_FIELD_BYTES = 64;

  private ZeroValues() {}

  /// Whether a cell has such values. The planner sizes its heap by the same decision.
  public static boolean apply(String design, Configuration settings) {
    return settings.target().hasVirtualTime() && apply(Engines.named(design, settings), settings);
  }

  /// Compression reads the values, and a plugin may. A fault may replace bytes with zeros, which would go unnoticed.
  private static boolean apply(EngineFactory design, Configuration settings) {
    return settings.target().hasVirtualTime()
        && SETTING.in(settings)
        && !PlannedFaults.needsInjection(settings)
        && !design.isOutside()
        && !Engines.isPlugin(design)
        && !mayCompress(design, settings);
  }

  private static boolean mayCompress(EngineFactory design, Configuration settings) {
    try {
      return StoreSettings.effectiveOptions(design, settings).compresses();
    } catch (UserException _) {
      return true; // The checks of a point refuse invalid options later, with their origin.
    }
  }

  /// The fraction of a file's bytes that takes heap, at most.
  public static double heapFraction(String design, Configuration settings) {
    return settings.target().hasVirtualTime() ? heapFraction(Engines.named(design, settings), settings) : 1;
  }

  static double heapFraction(EngineFactory design, Configuration settings) {
    if (!apply(design, settings)) {
      return 1;
    }
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    RecordShape shape = spec.withZeroValues().shape();
    boolean isTrace = spec.replay() != null;
    double recordBytes = (double) spec.meanRecordBytes();
    double keyBytes =
        spec.replay() != null ? spec.replay().trace().summary().keys().mean() : recordBytes - shape.meanValueBytes();
    boolean areAllSparse =
        !isTrace && shape.lengths() == RecordShape.FieldLengths.CONSTANT && shape.fieldBytes() >= SPARSE_FIELD_BYTES;
    double fieldBytes = areAllSparse ? KEPT_FIELD_BYTES : SPARSE_FIELD_BYTES;
    return Math.min(1, (FRAMING_BYTES + keyBytes + shape.fieldCount() * fieldBytes) / Math.max(1, recordBytes));
  }
}
