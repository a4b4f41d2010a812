package org.rumbench.reference;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;

/// An external engine as a replica: the highest version of a key wins, and tombstones are stored until they are purged.
///
/// @param design one that opens with an [OutsideOpenJob]
public record ReplicaFactory(EngineFactory design) implements EngineFactory {
  /// What the adapter takes of a memory budget.
  public static final long MEMORY_BYTES = VersionGuard.MEMORY_BYTES;

  @Override
  public String name() {
    return design.name();
  }

  @Override
  public String summary() {
    return design.summary();
  }

  /// A cluster deletes no ranges, which would need versions of their own.
  @Override
  public Set<Capability> capabilities() {
    Set<Capability> all = EnumSet.of(Capability.VERSIONED);
    all.addAll(design.capabilities());
    all.remove(Capability.RANGE_DELETE);
    return all;
  }

  @Override
  public List<OptionSpec> options() {
    return design.options();
  }

  @Override
  public Map<String, String> miniature() {
    return design.miniature();
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return design.optionsForBudget(budgetBytes);
  }

  @Override
  public List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    return design.variants(options, budgetBytes);
  }

  @Override
  public boolean isOutside() {
    return true;
  }

  @Override
  public boolean hasAtomicBatches() {
    return design.hasAtomicBatches();
  }

  @Override
  public void checkOptions(EngineOptions options) {
    design.checkOptions(options);
  }

  @Override
  public EffectiveOptions effectiveOptions(EngineOptions options) {
    EffectiveOptions bare = design.effectiveOptions(options);
    List<String> notices = new ArrayList<>(bare.notices());
    if (design instanceof ReplicaTerms terms) {
      notices.addAll(terms.checkAsReplica(options));
    }
    return new EffectiveOptions(bare.texts(), notices, bare.compresses(), bare.memtablesPerFlush(), bare.baseline());
  }

  @Override
  public OpenJob open(EngineContext context) {
    return ((OutsideOpenJob) design.open(context)).with(capabilities());
  }
}
