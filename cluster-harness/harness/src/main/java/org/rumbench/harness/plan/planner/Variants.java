package org.rumbench.harness.plan.planner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.check.EqualTerms;
import org.rumbench.harness.plan.check.IdleMechanisms;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Cell;
import org.rumbench.result.VariantCells;

/// Plans the variants of `run --what-if`: those of the experiment file for a design, or else [EngineFactory#variants].
///
/// A variant is applied to the effective settings of its point, so nothing that was derived from them changes: not the
/// number of records, the memory budget or the method.
final class Variants {
  static final String SEED = "workload.seed";

  /// A label is part of file names.
  private static final int MAX_LABEL_LENGTH = 60;

  private final Map<String, List<Assignment>> ofFile;
  /// By the design and the sweep point of their default.
  private final Map<List<Object>, List<PlannedPoint>> byDefault = new HashMap<>();
  private final Set<String> notices = new LinkedHashSet<>();
  private final Map<String, String> recipes = new TreeMap<>();

  private Variants(Map<String, List<Assignment>> ofFile) {
    this.ofFile = ofFile;
  }

  /// The variants of all points; none unless [MethodKeys#WHAT_IF] is on. `ofFile` has the file's, checked and by label.
  static Variants plan(
      Map<String, List<Assignment>> ofFile, Configuration base, List<PlannedPoint> points,
      List<EngineFactory> designs) {
    ofFile.values().stream().flatMap(List::stream).forEach(each -> UserException.require(
        each.key().startsWith(KeyNames.ENGINE_PREFIX) || each.key().equals(SEED),
        each.origin() + ": a variant sets engine options or " + SEED + "; vary " + each.key() + " in points"));
    Variants variants = new Variants(ofFile);
    if (!MethodKeys.WHAT_IF.in(base)) {
      if (!ofFile.isEmpty()) {
        variants.notices.add("the variants run only with --what-if");
      }
      return variants;
    }
    for (PlannedPoint point : points) {
      designs.stream()
          .filter(design -> point.designs().contains(design.name()) && !point.configuration().target().isExternal())
          .forEach(design -> variants.byDefault.put(List.of(design.name(), point.label()), variants.at(point, design)));
    }
    ofFile.keySet().stream()
        .filter(label -> designs.stream().flatMap(design -> variants.fromFile(design).stream())
            .noneMatch(variant -> variant.label.equals(label)))
        .forEach(label -> variants.notices.add("the variant '" + label + "' is skipped: its design does not run"));
    if (!variants.notices.isEmpty()) {
      variants.recipes.put(VariantCells.NOTICES, String.join("\n", variants.notices));
    }
    UserException.require(variants.count() > 0, "--what-if: " + variants.notices.stream().findFirst()
        .orElse("no design of this run has a variant; list some under variants in the experiment file"));
    return variants;
  }

  /// A point for each variant of a cell, with its design alone.
  List<PlannedPoint> of(PlannedCell cell) {
    return byDefault.getOrDefault(List.of(cell.design(), cell.sweep()), List.of());
  }

  private List<PlannedPoint> at(PlannedPoint point, EngineFactory design) {
    List<Variant> candidates = fromFile(design);
    boolean isDeclared = candidates.isEmpty();
    candidates = isDeclared ? declared(design, point.configuration()) : candidates;
    candidates = withDistinctIds(design, candidates);
    List<PlannedPoint> points = new ArrayList<>();
    for (Variant variant : candidates) {
      String problem = "the variant '" + variant.label + "' of " + design.name();
      try {
        SortedMap<String, String> changes = changes(design, point.configuration(), variant.settings);
        List<String> idle = idleParts(design, point, variant.settings);
        // A user's variant may do more than its idle part.
        boolean isSkipped = changes.isEmpty() || (isDeclared && design.isOutside() && !idle.isEmpty());
        if (!idle.isEmpty() && !(isDeclared && changes.isEmpty())) {
          notices.add(problem + (isSkipped ? " is skipped: it " : " ") + String.join(", and ", idle));
        } else if (isSkipped && !isDeclared) {
          notices.add(problem + " is skipped: it sets what the default has");
        }
        if (!isSkipped) {
          points.add(planned(point, design, variant, changes));
        }
      } catch (UserException e) {
        UserException.require(isDeclared, variant.origin + ": " + problem + " cannot run: " + e.getMessage());
        notices.add(problem + " is skipped: " + e.getMessage());
        recipes.put(VariantCells.recipeKey(design.name(), sweep(point, variant.label)), "skipped");
      }
    }
    return points;
  }

  /// A clause on each of a variant's options and mechanisms that cannot act.
  private static List<String> idleParts(EngineFactory design, PlannedPoint point, Map<String, String> wanted) {
    Configuration changed = point.configuration().with(wanted);
    boolean areValuesRandom = !IdleMechanisms.hasCompressibleValues(point);
    List<String> clauses = new ArrayList<>(IdleMechanisms.notices(design, changed, areValuesRandom));
    clauses.removeAll(IdleMechanisms.notices(design, point.configuration(), areValuesRandom));
    String cause = design.isOutside() ? "optionsFile or extra replaces; set it in extra" : "other options leave unused";
    design.unusedOptions(StoreSettings.options(design, changed)).stream().sorted()
        .filter(option -> wanted.containsKey(prefix(design) + option))
        .forEach(option -> clauses.add("sets " + option + ", which " + cause));
    return clauses;
  }

  /// How many run in each repeat.
  int count() {
    return byDefault.values().stream().mapToInt(List::size).sum();
  }

  /// Why variants do not run.
  List<String> notices() {
    return List.copyOf(notices);
  }

  /// What applies each variant, for the configuration of the run.
  Map<String, String> recipes() {
    return recipes;
  }

  private record Variant(String label, Map<String, String> settings, String origin, List<String> lines) {}

  private List<Variant> fromFile(EngineFactory design) {
    Set<String> keys = design.options().stream().map(option -> prefix(design) + option.name())
        .collect(Collectors.toSet());
    List<Variant> variants = new ArrayList<>();
    ofFile.forEach((label, assignments) -> {
      // Sorted by key, so that a design's own option follows the shared one and replaces it.
      Map<String, String> settings = new TreeMap<>();
      Assignment.texts(assignments).forEach((key, text) -> settings.put(key.replace("*", design.name()), text));
      settings.keySet().removeIf(key -> !keys.contains(key) && !key.equals(SEED));
      if (!settings.isEmpty()) {
        variants.add(new Variant(label, settings, assignments.getFirst().origin(), List.of()));
      }
    });
    return variants;
  }

  private static List<Variant> declared(EngineFactory design, Configuration settings) {
    EngineFactory factory = settings.target().isBare() ? design : design.forReplica();
    List<DesignVariant> variants = Emulation.variants(design, settings);
    if (variants.isEmpty()) {
      variants = factory.variants(StoreSettings.options(design, settings), MemoryBudget.bytes(settings));
    }
    return variants.stream()
        .map(variant -> new Variant(variant.label(), variant.options().entrySet().stream()
            .collect(Collectors.toMap(each -> prefix(design) + each.getKey(), Map.Entry::getValue)), design.name(),
            variant.lines()))
        .toList();
  }

  /// File names keep only ASCII, so labels that differ in nothing else are numbered.
  private static List<Variant> withDistinctIds(EngineFactory design, List<Variant> variants) {
    List<Variant> distinct = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    for (Variant variant : variants) {
      UserException.require(keys.size() < DesignVariant.MAX_PER_DESIGN, variant.origin + ": " + design.name() + " has "
          + variants.size() + " variants; keep at most " + DesignVariant.MAX_PER_DESIGN);
      UserException.require(variant.label.matches("\\S\\P{Cc}{0," + (MAX_LABEL_LENGTH - 1) + "}"),
          variant.origin + ": the label of a variant is one line of 1 to " + MAX_LABEL_LENGTH + " characters");
      String label = variant.label;
      for (int number = 2; !keys.add(Cell.idOf(label, new TreeMap<>(), 1)); number++) {
        label = variant.label + " (" + number + ")";
      }
      distinct.add(new Variant(label, variant.settings, variant.origin, variant.lines));
    }
    return distinct;
  }

  /// Those of a variant's settings that take effect.
  private static SortedMap<String, String> changes(
      EngineFactory design, Configuration settings, Map<String, String> wanted) {
    EngineOptions before = StoreSettings.options(design, settings);
    EngineOptions after = StoreSettings.options(design, settings.with(wanted));
    Set<String> unused = design.unusedOptions(after);
    SortedMap<String, String> changes = new TreeMap<>(wanted);
    changes.remove(SEED, settings.text(SEED));
    after.texts().keySet().stream()
        .filter(name -> unused.contains(name)
            || EqualTerms.valueOf(before, name).equals(EqualTerms.valueOf(after, name)))
        .forEach(name -> changes.remove(prefix(design) + name));
    return changes;
  }

  private PlannedPoint planned(PlannedPoint point, EngineFactory design, Variant variant, Map<String, String> changes) {
    for (Assignment each : point.assignments()) {
      boolean isChanged = changes.keySet().stream()
          .anyMatch(key -> each.key().equals(key) || each.key().equals(KeyNames.sharedKeyOf(key)));
      UserException.require(each.layer() != Assignment.Layer.SWEEP || !isChanged,
          "the experiment sweeps " + each.key());
    }
    Configuration changed = point.configuration().with(changes);
    Map<String, String> memory = JvmMemory.needed(changed, point.phases(), List.of(design));
    memory.keySet().removeIf(point.settings()::isSet);
    Configuration settings = changed.with(memory);
    var _ = StoreSettings.effectiveOptions(design, settings);
    SortedMap<String, String> sweep = sweep(point, variant.label);
    recipes.put(VariantCells.recipeKey(design.name(), sweep),
        variant.lines.isEmpty() ? recipe(design, changes) : String.join("; ", variant.lines));
    return new PlannedPoint(sweep, List.of(design.name()), point.phases(), point.settings(), settings,
        WorkloadSettings.workload(settings), point.script());
  }

  private static SortedMap<String, String> sweep(PlannedPoint point, String label) {
    SortedMap<String, String> sweep = new TreeMap<>(point.label());
    sweep.put(VariantCells.KEY, label);
    return sweep;
  }

  private static String recipe(EngineFactory design, Map<String, String> changes) {
    String lines = changes.get(prefix(design) + ExternalModule.OWN_LINES);
    if (design.isOutside() && lines != null && changes.size() == 1) {
      return lines.replaceAll(";\\s*", ";").replaceAll(";(?![^{]*})", "; ");
    }
    return changes.entrySet().stream().map(each -> "--set " + quoted(each.toString())).collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    return word.matches("[\\w.=,:/+-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  private static String prefix(EngineFactory design) {
    return KeyNames.ENGINE_PREFIX + design.name() + ".";
  }
}
