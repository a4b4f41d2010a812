package org.rumbench.reference.rocksdb;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.rumbench.engine.Capability;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;
import org.rumbench.reference.ReplicaTerms;
import org.rumbench.reference.system.UserFile;

/// What the three RocksDB designs have in common.
abstract sealed class RocksdbFactory implements ReplicaTerms
    permits RocksdbLeveledFactory, RocksdbUniversalFactory, RocksdbBlobFactory {
  private static final Set<Capability> CAPABILITIES =
      Collections.unmodifiableSet(EnumSet.complementOf(EnumSet.of(Capability.VERSIONED)));
  /// Each open SSTable takes some memory that is not charged to the cache.
  private static final int BUDGET_PER_TABLE_READER_BYTE = 32;

  /// The design's own options.
  abstract RocksdbShape shape(EngineOptions options);

  @Override
  public final Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public final boolean isOutside() {
    return true;
  }

  /// RocksDB takes no memtable below 64 KiB.
  @Override
  public Map<String, String> miniature() {
    return new TreeMap<>(
        Map.of("memtableBytes", "64k", "blockBytes", "512", "blockCacheBytes", "64k", "tableBytes", "32k"));
  }

  @Override
  public EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  /// The sizes of our LSM trees. As there, the cache gets whatever memtables, indexes and filters leave.
  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    Map<String, String> texts = new TreeMap<>(
        BudgetOptions.scaled(options(), budgetBytes, "memtableBytes", "tableBytes", "baseLevelBytes", "blobFileBytes"));
    texts.putAll(BudgetOptions.ofSmallLeveledTree(options(), budgetBytes));
    long cacheBytes = budgetBytes - ReplicaFactory.MEMORY_BYTES - budgetBytes / BUDGET_PER_TABLE_READER_BYTE;
    texts.put("blockCacheBytes", Long.toString(Math.max(64 << 10, cacheBytes)));
    texts.put("indexesInCache", "true");
    texts.put("sharedCache", "true");
    return texts;
  }

  @Override
  public final List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    OptionsTrial trial = OptionsTrial.of(this, options);
    String earlier = options.text(RocksdbOverrides.CHANGES);
    return RocksdbVariants.of(trial.written(), earlier.equals(UserFile.NONE) ? "" : earlier + ";");
  }

  @Override
  public final Set<String> unusedOptions(EngineOptions options) {
    RocksdbOverrides overrides = RocksdbOverrides.of(options);
    Set<String> unused = new HashSet<>(Set.of("columnFamily"));
    if (overrides.optionsFile().isSet()) {
      unused.addAll(options.texts().keySet());
      RocksdbOverrides.SPECS.forEach(spec -> unused.remove(spec.name()));
      unused.remove("blockCacheBytes");
      unused.addAll(NamedOptions.replacedBy(overrides.file().entries()));
    }
    unused.addAll(NamedOptions.replacedBy(overrides.extra()));
    return unused;
  }

  @Override
  public final EffectiveOptions effectiveOptions(EngineOptions options) {
    RocksdbOverrides overrides = RocksdbOverrides.of(options);
    return overrides.optionsFile().isSet() || overrides.library().isSet() || !overrides.extra().isEmpty()
            || !overrides.changes().isEmpty()
        ? OptionsTrial.of(this, options).effective()
        : ReplicaTerms.super.effectiveOptions(options);
  }

  @Override
  public final List<String> checkAsReplica(EngineOptions options) {
    return RocksdbOverrides.of(options).noticesOfReplica();
  }

  @Override
  public final void checkOptions(EngineOptions options) {
    var _ = RocksdbOptions.of(options);
    var _ = shape(options);
    RocksdbOverrides.of(options).check();
  }

  @Override
  public final OpenJob open(EngineContext context) {
    RocksdbOptions options = RocksdbOptions.of(context.options());
    RocksdbShape shape = shape(context.options());
    RocksdbOverrides overrides = RocksdbOverrides.of(context.options());
    overrides.checkLoaded();
    return new OutsideOpenJob(context, name(), capabilities(), (files, isReplica) -> {
      try {
        return RocksdbStore.open(context, files, name(), options, shape, overrides, isReplica);
      } catch (LinkageError e) {
        throw RocksdbFailures.unlinked(e);
      }
    });
  }
}
