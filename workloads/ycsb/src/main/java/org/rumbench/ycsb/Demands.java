package org.rumbench.ycsb;

import java.util.Locale;
import java.util.Properties;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.store.Utf8;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.RecordShape;
import org.rumbench.workload.WorkloadSpec;

/// What a run of the client needs of its store.
///
/// @param hasScans    whether it is known to scan
/// @param mayWrite    false if it is known to only read
/// @param recordBytes key and value of its largest record; 0 if unknown
record Demands(boolean hasScans, boolean mayWrite, long recordBytes, ForeignLevels levels) {
  /// Of another workload class, or of a client that was started without the launcher.
  static final Demands UNKNOWN = new Demands(false, true, 0, ForeignLevels.NONE);

  /// The digits of the highest hash.
  private static final int MAX_KEY_DIGITS = 19;

  static Demands of(WorkloadSpec spec, Properties properties, ForeignLevels levels) {
    RecordShape shape = spec.shape();
    String longestName = properties.getProperty("fieldnameprefix", "field") + (shape.fieldCount() - 1);
    int nameBytes = Utf8.encode(longestName, "fieldnameprefix").length;
    int keyBytes = "user".length() + Math.max(MAX_KEY_DIGITS, spec.zeroPadding());
    long recordBytes = keyBytes + NamedFields.length(shape.fieldCount(), nameBytes, shape.fieldBytes());
    if (ClientArguments.isLoading(properties)) {
      return new Demands(false, true, recordBytes, levels);
    }
    OperationMix mix = spec.mix();
    boolean mayWrite = mix.update() + mix.insert() + mix.readModifyWrite() > 0;
    return new Demands(mix.scan() > 0, mayWrite, recordBytes, levels);
  }

  /// The same on a store that has records of this size, which an update writes back whole.
  Demands withStored(long storedBytes) {
    return new Demands(hasScans, mayWrite, Math.max(recordBytes, storedBytes), levels);
  }

  /// Refuses a design that would fail every scan.
  void checkDesign(EngineFactory design) {
    UserException.require(!hasScans || design.capabilities().contains(Capability.ORDERED_SCAN), design.name()
        + " has no ordered scan, which scanproportion needs; choose another design, or a workload without scans");
  }

  /// Refuses records over a limit; `ending` says whose limit it is, and the remedy.
  void checkRecords(long limitBytes, String ending) {
    UserException.require(recordBytes <= limitBytes, String.format(Locale.ROOT,
        "a record of %,d bytes, with key and field names, is over the %,d that %s", recordBytes, limitBytes, ending));
  }
}
