package org.rumbench.reference.rocksdb;

import java.util.Map;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.LedgerSnapshot.Space;

/// [ForkOptions] that have passed the rules and a trial. Any thread.
public final class ResolvedFork {
  /// By default, RocksDB recovers up to the first corrupt record and drops the rest of its WAL without an error.
  static final String STRICT_RECOVERY = "kTolerateCorruptedTailRecords";

  private final OptionsText text;
  private final OptionsTrial trial;
  private final String defaultsFile;
  private final boolean directReads;

  ResolvedFork(ResolvedOptions resolved, EffectiveOptions effective, String defaultsFile, boolean directReads) {
    this.text = resolved.text();
    this.trial = new OptionsTrial(effective, resolved.written().toString());
    this.defaultsFile = defaultsFile;
    this.directReads = directReads;
  }

  /// For the plan.
  public OptionsTrial trial() {
    return trial;
  }

  /// What the library opens a store with.
  public String optionString(boolean isReplica) {
    OptionsText all = text.copy();
    if (directReads) {
      all.set(OptionSection.DATABASE, "use_direct_reads", "true");
    }
    if (isReplica) {
      all.set(OptionSection.DATABASE, "paranoid_checks", "true");
    }
    if (isReplica && !all.get("wal_recovery_mode", "").equals("kAbsoluteConsistency")) {
      all.set(OptionSection.DATABASE, "wal_recovery_mode", STRICT_RECOVERY);
    }
    return ForkBuild.optionString(all);
  }

  /// The OPTIONS file of an open store, with its departures from this build's defaults. Those include the options that
  /// RocksDB does not write, such as the block cache.
  public String withDepartures(String optionsFile) {
    Map<String, String> usual = RocksdbDefaults.values(defaultsFile);
    Map<String, String> values = RocksdbDefaults.values(optionsFile);
    RocksdbDefaults.values(text.toString()).forEach((name, value) -> {
      if (!isWritten(name, values)) {
        // RocksDB may have left out an option that only the fork knows because it is a secret.
        boolean isHarmless =
            value.matches("[0-9.:]+|true|false") || OptionNames.UNWRITTEN.containsKey(name.split("\\.", 2)[0]);
        values.put(name, isHarmless ? value : "REDACTED");
        usual.putIfAbsent(name, "unknown");
      }
    });
    // An old release writes the store's own path.
    values.keySet().removeIf(name -> name.endsWith("_dir"));
    return RocksdbDefaults.departures(values, usual) + optionsFile;
  }

  /// RocksDB may write an object with members that was given without, and the reverse.
  private static boolean isWritten(String name, Map<String, String> written) {
    String outer = name.split("\\.", 2)[0];
    return written.containsKey(name) || written.containsKey(outer) || written.containsKey(name + ".id");
  }

  /// The space of a store, without the files that the bundled RocksDB leaves out.
  public Space space(OwnFiles files) {
    return files.spaceWithout(RocksdbFigures.GROWING_FILES, Map.of());
  }
}
