package org.rumbench.harness.plan.engines;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.engine.Capability;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.Forecast;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.result.BaseDesign;

/// A design under another name, and so with options of its own. The base never sees the option that names it.
record NamedDesign(String name, EngineFactory base) implements EngineFactory {
  @Override
  public List<OptionSpec> options() {
    OptionSpec ofBase =
        new OptionSpec(BaseDesign.OPTION, OptionSpec.Kind.TEXT, base.name(), "the design that runs under this name");
    return Stream.concat(base.options().stream(), Stream.of(ofBase)).toList();
  }

  private static EngineOptions ofBase(EngineOptions options) {
    SortedMap<String, String> texts = new TreeMap<>(options.texts());
    texts.remove(BaseDesign.OPTION);
    return new EngineOptions(texts);
  }

  @Override
  public void checkOptions(EngineOptions options) {
    String given = options.text(BaseDesign.OPTION);
    if (!given.equals(base.name())) {
      throw new IllegalArgumentException(
          BaseDesign.OPTION + " is both " + given + " and " + base.name() + "; give each of them its own name");
    }
    base.checkOptions(ofBase(options));
  }

  @Override
  public OpenJob open(EngineContext context) {
    return base.open(new EngineContext(context.environment(), context.storage(), ofBase(context.options()),
        context.listener(), context.corruptBlocks()));
  }

  @Override
  public EngineFactory forReplica() {
    return new NamedDesign(name, base.forReplica());
  }

  @Override
  public String summary() {
    return base.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return base.capabilities();
  }

  @Override
  public Map<String, String> miniature() {
    return base.miniature();
  }

  @Override
  public List<Map<String, String>> crashOptionSets() {
    return base.crashOptionSets();
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return base.optionsForBudget(budgetBytes);
  }

  @Override
  public double indexBufferBytes(EngineOptions options, DataProfile data) {
    return base.indexBufferBytes(ofBase(options), data);
  }

  @Override
  public Optional<EngineFactory> sizedAs(EngineOptions options, long greatestValueBytes) {
    return base.sizedAs(ofBase(options), greatestValueBytes);
  }

  @Override
  public List<Map<String, String>> spaceLadder() {
    return base.spaceLadder();
  }

  @Override
  public List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    return base.variants(ofBase(options), budgetBytes);
  }

  @Override
  public boolean isTestEngine() {
    return base.isTestEngine();
  }

  @Override
  public boolean isOutside() {
    return base.isOutside();
  }

  @Override
  public boolean needsKernelCounts() {
    return base.needsKernelCounts();
  }

  @Override
  public boolean listsEntries() {
    return base.listsEntries();
  }

  @Override
  public boolean hasAtomicBatches() {
    return base.hasAtomicBatches();
  }

  @Override
  public Set<String> unusedOptions(EngineOptions options) {
    return base.unusedOptions(ofBase(options));
  }

  @Override
  public EffectiveOptions effectiveOptions(EngineOptions options) {
    return base.effectiveOptions(ofBase(options));
  }

  @Override
  public Optional<Forecast> forecast(EngineOptions options, DataProfile data) {
    return base.forecast(ofBase(options), data);
  }
}
