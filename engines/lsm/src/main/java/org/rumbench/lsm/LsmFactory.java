package org.rumbench.lsm;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.engine.Capability;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.Forecast;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.budget.BudgetOptions;
import org.rumbench.engine.cost.KeyModel;
import org.rumbench.engine.cost.KeySimulation;
import org.rumbench.lsm.compaction.CheckedPolicy;
import org.rumbench.lsm.compaction.CompactionPolicy;
import org.rumbench.lsm.core.RollingManifest;
import org.rumbench.lsm.tree.LsmOpenJob;
import org.rumbench.lsm.tree.LsmOptions;
import org.rumbench.lsm.tree.LsmPorts;

/// A design over the LSM tree: a compaction policy with its options. The tree, its shared options and the forecast
/// come from here. A plugin extends this class, has a public constructor without arguments, and names itself in
/// `META-INF/services/org.rumbench.engine.EngineFactory`.
public abstract class LsmFactory implements EngineFactory, KeyModel {
  private static final Set<Capability> CAPABILITIES =
      Collections.unmodifiableSet(EnumSet.allOf(Capability.class));
  private static final Map<String, String> MINIATURE =
      Map.of("memtableBytes", "4k", "blockBytes", "256", "blockCacheBytes", "32k", "logReserveBytes", "4k",
          "logBlockBytes", "256");

  private final String name;
  private final String summary;
  private final List<OptionSpec> options;
  private final Map<String, String> miniature;

  /// A design whose writes slow down at 24 runs in level 0 and stall at 40.
  ///
  /// @param name      what users write, in lower case
  /// @param summary   one line for `rumbench engines`
  /// @param own       the policy's options; one with the name of a shared option replaces it, to change its default
  /// @param miniature option values that make the policy compact a store of a few hundred records, for tests
  protected LsmFactory(String name, String summary, List<OptionSpec> own, Map<String, String> miniature) {
    this(name, summary, LsmOptions.specs(24, 40), own, miniature);
  }

  LsmFactory(
      String name, String summary, List<OptionSpec> shared, List<OptionSpec> own, Map<String, String> miniature) {
    this.name = name;
    this.summary = summary;
    List<OptionSpec> all = new ArrayList<>(shared);
    all.removeIf(option -> own.stream().anyMatch(other -> other.name().equals(option.name())));
    all.addAll(own);
    this.options = List.copyOf(all);
    SortedMap<String, String> settings = new TreeMap<>(MINIATURE);
    settings.putAll(miniature);
    this.miniature = Collections.unmodifiableSortedMap(settings);
  }

  /// The policy for one store or forecast. Throws [IllegalArgumentException] for an option out of range.
  protected abstract CompactionPolicy policy(EngineOptions given);

  private CompactionPolicy checkedPolicy(EngineOptions given) {
    return new CheckedPolicy(name, policy(given));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String summary() {
    return summary;
  }

  @Override
  public Set<Capability> capabilities() {
    return CAPABILITIES;
  }

  @Override
  public List<OptionSpec> options() {
    return options;
  }

  @Override
  public Map<String, String> miniature() {
    return miniature;
  }

  /// In the first set, memory is so short that some tables get a two-level index.
  @Override
  public List<Map<String, String>> crashOptionSets() {
    Map<String, String> tight = new TreeMap<>(RollingManifest.EAGER);
    tight.put(BudgetOptions.MEMORY_TARGET, "53350");
    return List.of(tight, Map.of());
  }

  @Override
  public Optional<Forecast> forecast(EngineOptions options, DataProfile data) {
    return new TreeForecast(LsmOptions.of(options), data).of(checkedPolicy(options));
  }

  @Override
  public KeySimulation simulate(EngineOptions options, DataProfile data) {
    return new TreeForecast(LsmOptions.of(options), data).onKeys(name, policy(options));
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    // Plugins that are older than OptionSpec.scaling rely on these names.
    Map<String, String> texts = new TreeMap<>(BudgetOptions.scaled(options(), budgetBytes,
        "memtableBytes", "logReserveBytes", "baseLevelBytes", "tableBytes", "minTableBytes", "targetTableBytes",
        "minShardBytes"));
    texts.putAll(BudgetOptions.ofSmallLeveledTree(options(), budgetBytes));
    return texts;
  }

  /// Five variants of the tree's options, which leaves three for those of the policy.
  @Override
  public List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    return TreeVariants.of(options);
  }

  @Override
  public void checkOptions(EngineOptions options) {
    var _ = LsmOptions.of(options);
    var _ = policy(options);
  }

  @Override
  public OpenJob open(EngineContext context) {
    return new LsmOpenJob(
        context, LsmOptions.of(context.options()), checkedPolicy(context.options()), LsmPorts.standard());
  }
}
