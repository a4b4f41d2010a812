package org.rumbench.reference.mvstore;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.reference.OutsideOpenJob;
import org.rumbench.reference.ReplicaFactory;

/// The design `mvstore`.
public final class MvstoreFactory implements EngineFactory {
  private static final Set<Capability> CAPABILITIES =
      Collections.unmodifiableSet(
          EnumSet.complementOf(EnumSet.of(Capability.VERSIONED, Capability.RANGE_DELETE)));

  /// For the service loader.
  public MvstoreFactory() {}

  @Override
  public String name() {
    return "mvstore";
  }

  @Override
  public String summary() {
    return "external engine: H2's MVStore, a copy-on-write B-tree";
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public List<OptionSpec> options() {
    return MvstoreOptions.SPECS;
  }

  @Override
  public Map<String, String> miniature() {
    return Map.of("cacheMebibytes", "1", "pageSplitBytes", "512");
  }

  @Override
  public boolean needsKernelCounts() {
    return true;
  }

  @Override
  public boolean isOutside() {
    return true;
  }

  @Override
  public EngineFactory forReplica() {
    return new ReplicaFactory(this);
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return Map.of("cacheMebibytes", Long.toString(Math.clamp((budgetBytes - ReplicaFactory.MEMORY_BYTES) >> 20, 1, 4096)));
  }

  @Override
  public void checkOptions(EngineOptions options) {
    var _ = MvstoreOptions.of(options);
  }

  @Override
  public EffectiveOptions effectiveOptions(EngineOptions options) {
    SortedMap<String, String> texts = new TreeMap<>(options.texts());
    texts.put("compression", "none");
    return new EffectiveOptions(texts, List.of());
  }

  @Override
  public OpenJob open(EngineContext context) {
    MvstoreOptions options = MvstoreOptions.of(context.options());
    return new OutsideOpenJob(context, name(), capabilities(), (files, _) -> MvstoreStore.open(files, options));
  }
}
