package org.rumbench.harness.run;

import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import org.rumbench.engine.Capability;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;

/// A plugin's design with a harmful default: it is `leveled` without Bloom filters.
public final class FilterlessEngine implements EngineFactory {
  private static final String FILTER = "bloomBitsPerKey";
  private static final EngineFactory LEVELED =
      ServiceLoader.load(EngineFactory.class, EngineFactory.class.getClassLoader()).stream()
          .map(ServiceLoader.Provider::get).filter(each -> each.name().equals("leveled")).findFirst().orElseThrow();

  @Override
  public String name() {
    return "filterless";
  }

  @Override
  public String summary() {
    return LEVELED.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return LEVELED.capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return LEVELED.options().stream()
        .map(each -> each.name().equals(FILTER) ? new OptionSpec(FILTER, each.kind(), "0", each.description()) : each)
        .toList();
  }

  @Override
  public Map<String, String> optionsForBudget(long budgetBytes) {
    return LEVELED.optionsForBudget(budgetBytes);
  }

  @Override
  public List<DesignVariant> variants(EngineOptions options, long budgetBytes) {
    return List.of(
        new DesignVariant("large blocks", Map.of("blockBytes", "32k")),
        new DesignVariant("flat tree", Map.of("levelMultiplier", "0")),
        new DesignVariant("no filter", Map.of(FILTER, "0")),
        new DesignVariant("with a <filter>", Map.of(FILTER, "10")));
  }

  @Override
  public void checkOptions(EngineOptions options) {
    LEVELED.checkOptions(options);
  }

  @Override
  public OpenJob open(EngineContext context) {
    return LEVELED.open(context);
  }
}
