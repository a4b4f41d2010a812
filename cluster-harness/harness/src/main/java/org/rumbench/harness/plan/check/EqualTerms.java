package org.rumbench.harness.plan.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.sizing.ExternalEngines;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;

/// Finds where the designs of an experiment are not compared on equal terms.
public final class EqualTerms {
  /// A smaller size is that of a block or buffer, which no design scales.
  private static final long LEAST_SCALED_BYTES = 64 << 10;
  private static final String BACKGROUND_JOBS = "backgroundJobs";

  private EqualTerms() {}

  /// The options that several of `designs` have, with different values; empty if there are none.
  public static String differences(Configuration settings, List<String> designs) {
    Map<String, Map<Object, List<String>>> byOption = new TreeMap<>();
    Map<String, Set<OptionSpec.Kind>> kinds = new TreeMap<>();
    Engines.all(settings.texts()).stream().filter(design -> designs.contains(design.name()))
        .flatMap(design -> design.options().stream())
        .forEach(option -> kinds.computeIfAbsent(option.name(), _ -> new HashSet<>()).add(option.kind()));
    Map<String, SortedMap<String, String>> effective = new TreeMap<>();
    for (String design : designs) {
      EngineOptions options = new EngineOptions(effective.computeIfAbsent(design, _ -> inEffect(design, settings)));
      options.texts().keySet().forEach(name -> byOption.computeIfAbsent(name, _ -> new LinkedHashMap<>())
          .computeIfAbsent(valueOf(options, name), _ -> new ArrayList<>()).add(design));
    }
    List<String> parts = new ArrayList<>();
    byOption.forEach((name, groups) -> {
      // Options of different kinds only share a name.
      if (groups.size() > 1 && kinds.getOrDefault(name, Set.of()).size() <= 1) {
        parts.add(groups.values().stream()
            .map(group -> Objects.requireNonNull(effective.get(group.getFirst())).get(name) + " ("
                + String.join(", ", group) + ")")
            .collect(Collectors.joining(", ", name + " ", "")));
      }
    });
    unequalThreads(settings, effective).ifPresent(parts::add);
    return String.join("; ", parts);
  }

  /// Built-in designs get their threads from a setting, RocksDB from an option.
  private static Optional<String> unequalThreads(
      Configuration settings, Map<String, SortedMap<String, String>> effective) {
    boolean areShared = !settings.booleanOf("cluster.ownBackgroundThreads") && !settings.target().isBare()
        && !settings.target().hasNodeProcesses();
    String ours = settings.intOf("cluster.backgroundThreads") + (areShared ? " for all nodes together" : "");
    Map<String, List<String>> groups = new TreeMap<>();
    for (EngineFactory design : Engines.all(settings.texts())) {
      Map<String, String> options = effective.get(design.name());
      if (options != null && (!design.isOutside() || options.containsKey(BACKGROUND_JOBS))) {
        String threads = design.isOutside() ? options.getOrDefault(BACKGROUND_JOBS, "") : ours;
        groups.computeIfAbsent(threads, _ -> new ArrayList<>()).add(design.name());
      }
    }
    return groups.size() < 2 ? Optional.empty() : Optional.of(groups.entrySet().stream()
        .map(group -> group.getKey() + " (" + String.join(", ", group.getValue()) + ")")
        .collect(Collectors.joining(", ", "background threads ", "")));
  }

  private static SortedMap<String, String> optionsOf(String design, Configuration settings) {
    return settings.under(KeyNames.ENGINE_PREFIX + design + ".");
  }

  private static SortedMap<String, String> inEffect(String design, Configuration settings) {
    return Engines.all(settings.texts()).stream()
        .filter(each -> each.name().equals(design) && !settings.target().isExternal())
        .map(each -> StoreSettings.effectiveOptions(each, settings).texts()).findFirst()
        .orElse(optionsOf(design, settings));
  }

  /// Equal for `1m` and `1024k`, and for `2` and `2.0`.
  public static Object valueOf(EngineOptions options, String name) {
    String text = options.text(name);
    try {
      return text.contains(".") ? Double.parseDouble(text) : (double) options.longOf(name);
    } catch (IllegalArgumentException | ArithmeticException notANumber) {
      return text;
    }
  }

  public static List<String> notices(
      ExperimentFile experiment, List<EngineFactory> factories, List<PlannedPoint> points) {
    Set<String> notices = new LinkedHashSet<>();
    Map<String, Set<String>> designsByNotice = new LinkedHashMap<>();
    boolean areAllValuesRandom = points.stream().noneMatch(IdleMechanisms::hasCompressibleValues);
    for (EngineFactory design : factories) {
      List<PlannedPoint> own = points.stream()
          .filter(point -> point.designs().contains(design.name()) && !point.configuration().target().isExternal()).toList();
      Map<SortedMap<String, String>, Configuration> byLabel = new HashMap<>();
      own.forEach(point -> byLabel.put(point.label(), point.configuration()));
      idleNotices(experiment, design, byLabel).forEach(notices::add);
      if (experiment.sweep().isEmpty() && own.size() > 1
          && own.stream().map(point -> seenBy(design.name(), point)).distinct().count() == 1) {
        notices.add("the points change nothing for " + design.name() + ": they set none of its options");
      }
      own.forEach(point -> addUnset(experiment, design, point, notices));
      own.stream().map(PlannedPoint::configuration)
          .flatMap(settings -> Stream.concat(StoreSettings.effectiveOptions(design, settings).notices().stream(),
              IdleMechanisms.notices(design, settings, areAllValuesRandom).stream()))
          .forEach(notice -> designsByNotice.computeIfAbsent(notice, _ -> new LinkedHashSet<>()).add(design.name()));
    }
    designsByNotice.forEach((notice, designs) -> notices.add(String.join(", ", designs) + ": " + notice));
    notices.addAll(IdleMechanisms.ofRun(factories, points));
    notices.addAll(DataSize.notices(experiment, points));
    otherBaseline(experiment, factories, points).ifPresent(notices::add);
    return List.copyOf(notices);
  }

  /// Names the sweeps that do not reach a design. `points` has its settings by label.
  public static Stream<String> idleNotices(
      ExperimentFile experiment, EngineFactory design, Map<SortedMap<String, String>, Configuration> points) {
    return experiment.sweep().keySet().stream().filter(key -> isIdle(experiment, key, design, points))
        .map(key -> "the sweep of " + key + " changes nothing for " + design.name() + ": it sets none of its options");
  }

  /// A point's settings without the options of other designs.
  private static Object seenBy(String design, PlannedPoint point) {
    Map<String, String> others = new TreeMap<>(point.configuration().texts());
    others.keySet().removeIf(key -> key.startsWith(KeyNames.ENGINE_PREFIX));
    return List.of(others, point.phases(), optionsOf(design, point.configuration()));
  }

  /// Whether a sweep of engine options gives a design the same options at all its values.
  private static boolean isIdle(
      ExperimentFile experiment, String key, EngineFactory design,
      Map<SortedMap<String, String>, Configuration> points) {
    if (!experiment.expanded(Map.of(key, "")).keySet().stream()
        .allMatch(set -> set.startsWith(KeyNames.ENGINE_PREFIX))) {
      return false;
    }
    Set<Object> otherLabels = new HashSet<>();
    Set<Object> variants = new HashSet<>();
    points.forEach((label, settings) -> {
      Map<String, String> others = new TreeMap<>(label);
      others.remove(key);
      otherLabels.add(others);
      Map<String, String> options = new TreeMap<>(optionsOf(design.name(), settings));
      options.keySet().removeAll(design.unusedOptions(new EngineOptions(new TreeMap<>(options))));
      variants.add(List.of(others, options));
    });
    return variants.size() == otherLabels.size() && variants.size() < points.size();
  }

  private static void addUnset(ExperimentFile experiment, EngineFactory design, PlannedPoint point, Set<String> notices) {
    Set<String> set = Assignment.texts(point.assignments()).keySet();
    long budgetBytes = MemoryBudget.bytes(point.configuration());
    Set<String> scaled = budgetBytes == 0 ? Set.of() : design.optionsForBudget(budgetBytes).keySet();
    EngineOptions defaults = EngineOptions.of(design.options(), Map.of());
    ExternalEngines.cachedReads(design, point.configuration()).ifPresent(notices::add);
    if (!point.designs().stream().map(point.configuration()::baseOf).allMatch(name -> name.startsWith("rocksdb-"))) {
      Emulation.ioSizes(design, point.configuration()).ifPresent(notices::add);
    }
    if (budgetBytes > 0 && design.isOutside() && scaled.isEmpty()) {
      notices.add(design.name() + " does not know the memory budget, so it may use more");
    }
    Set<String> unused = design.unusedOptions(new EngineOptions(point.configuration()
        .under(KeyNames.ENGINE_PREFIX + design.name() + ".")));
    Map<String, String> options = optionsOf(design.name(), point.configuration());
    if (scaled.contains("blobFileBytes") && "0".equals(options.get("blobCacheBytes"))
        && !unused.contains("blobCacheBytes")
        && ("false".equals(options.get("sharedCache")) || unused.contains("blockCacheBytes"))) {
      notices.add(design.name() + " caches no blobs beside a block cache of yours; set its blobCacheBytes");
    }
    if (!Collections.disjoint(unused, scaled)) {
      notices.add(design.name() + " takes "
          + String.join(", ", scaled.stream().filter(unused::contains).sorted().toList())
          + " from its own file or extra, so the memory budget does not hold for it");
    }
    if (SpaceLadders.of(design).getOrDefault(point.configuration().longOf(SpaceLadders.KEY), Map.of()).keySet().stream()
        .anyMatch(unused::contains)) {
      throw new UserException(SpaceLadders.KEY + " changes nothing for " + design.name()
          + ", whose own file or extra sets the same options; sweep extra instead");
    }
    List<String> setForRivals = new ArrayList<>();
    List<String> unscaled = new ArrayList<>();
    for (OptionSpec option : design.options()) {
      Predicate<String> isSetFor = name -> set.contains(KeyNames.ENGINE_PREFIX + name + "." + option.name());
      if (isSetFor.test(design.name()) || isSetFor.test("*")) {
        long step = point.configuration().longOf(SpaceLadders.KEY);
        if (step != 0 && SpaceLadders.of(design).getOrDefault(step, Map.of()).containsKey(option.name())) {
          notices.add(SpaceLadders.KEY + " replaces the " + option.name() + " given for " + design.name() + ", except at step 0");
        }
        continue;
      }
      boolean isDerived = point.settings().ruleOf(KeyNames.ENGINE_PREFIX + design.name() + "." + option.name())
          .filter(Rule.EXPIRY::equals).isPresent();
      if (!isDerived && !experiment.designs().contains(design.name()) && point.designs().stream().anyMatch(isSetFor)) {
        setForRivals.add(option.name());
      }
      if (budgetBytes > 0 && !design.isOutside() && option.scaling() == OptionSpec.Scaling.UNDECLARED
          && option.kind() == OptionSpec.Kind.LONG && option.name().endsWith("Bytes") && !scaled.contains(option.name())
          && defaults.longOf(option.name()) >= LEAST_SCALED_BYTES) {
        unscaled.add(option.name());
      }
    }
    if (!setForRivals.isEmpty()) {
      notices.add(design.name() + " keeps its default of " + String.join(", ", setForRivals)
          + ", unlike its rivals; " + KeyNames.SHARED_PREFIX + "OPTION sets an option for all");
    }
    if (!unscaled.isEmpty()) {
      notices.add(design.name() + " does not scale " + String.join(", ", unscaled) + " with the memory budget, as built-in "
          + "designs do with their sizes; set them, or declare them scaledWithBudget() or fixed()");
    }
  }

  /// Says so if the experiment compares with another design than that of the user's options.
  private static Optional<String> otherBaseline(
      ExperimentFile experiment, List<EngineFactory> factories, List<PlannedPoint> points) {
    return points.stream().filter(point -> !point.configuration().target().isExternal())
        .flatMap(point -> factories.stream().filter(each -> each.isOutside() && point.designs().contains(each.name()))
            .map(design -> StoreSettings.effectiveOptions(design, point.configuration()).baseline()))
        .filter(own -> !own.isEmpty() && !experiment.against().isEmpty() && !experiment.against().containsValue(own))
        .findFirst()
        .map(own -> "your options are those of " + own + ", but the ratios are to "
            + experiment.against().firstEntry().getValue() + "; for ratios to yours, run " + own + " and one file");
  }
}
