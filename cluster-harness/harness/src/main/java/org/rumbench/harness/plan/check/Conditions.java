package org.rumbench.harness.plan.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PointSettings;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.method.ReferenceBatch;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// Compares the conditions under which a plan counts and times with those that were asked for. Each condition is
/// worded, and two are equal if their words are.
public final class Conditions {
  private static final int MAX_LISTED = 4;
  private static final String EQUAL_MEMORY = "equal memory";

  private enum Aspect {
    RECORDS("records"),
    VALUE_SIZE("value size"),
    KEY_SIZE("key size"),
    MIX("operation mix"),
    KEYS("key distribution"),
    CONCURRENCY("concurrency"),
    MEMORY("memory"),
    BUDGET("memory");

    private final String title;

    Aspect(String title) {
      this.title = title;
    }
  }

  /// `remedy` is empty if no argument restores the condition.
  private record Asked(Aspect aspect, String text, String remedy) {}

  private Conditions() {}

  /// One notice for each condition that some step does not have. `alone` holds only the command line's settings.
  public static List<String> notices(PointSettings alone, List<PlannedPoint> points) {
    Map<Asked, Set<String>> differences = new LinkedHashMap<>();
    for (PlannedPoint point : points.stream().filter(each -> !each.designs().isEmpty()).toList()) {
      for (Asked asked : asked(alone, point)) {
        actual(asked.aspect, point).forEach((step, text) -> {
          if (!text.equals(asked.text)) {
            differences.computeIfAbsent(asked, _ -> new LinkedHashSet<>()).add(text + step);
          }
        });
      }
    }
    return differences.entrySet().stream().map(each -> notice(each.getKey(), each.getValue())).toList();
  }

  private static String notice(Asked asked, Set<String> actual) {
    String verb = asked.aspect == Aspect.MEMORY ? ": a comparison needs " : ": asked for ";
    return asked.aspect.title + verb + asked.text + ", but the run has "
        + String.join(", or ", actual.stream().limit(MAX_LISTED).toList())
        + (actual.size() > MAX_LISTED ? ", or others" : "") + (asked.remedy.isEmpty() ? "" : "; " + asked.remedy);
  }

  private static List<Asked> asked(PointSettings alone, PlannedPoint point) {
    Configuration settings = point.configuration();
    List<Asked> asked = new ArrayList<>(TraceSettings.isOn(settings) ? List.of() : ofWorkload(alone, point));
    long threads = Concurrency.asked(point);
    if (threads > 0) {
      boolean canRestore = !point.settings().isSet(Concurrency.KEY) && Concurrency.hasEffect(settings, point.phases());
      String remedy = canRestore ? "for that, give --threads " + threads : "";
      asked.add(new Asked(Aspect.CONCURRENCY, Concurrency.requests(threads), remedy));
    }
    boolean expectsBudget = AutoMemory.SETTING.isOn(point.settings().stated())
        || (point.designs().size() > 1 && (TraceSettings.isOn(settings) || point.settings().isSet(AutoMemory.KEY)));
    if (expectsBudget && !settings.target().isExternal()) {
      asked.add(new Asked(Aspect.MEMORY, EQUAL_MEMORY, "set " + MemoryBudget.KEY + ", which must fit in the JVM"));
    }
    point.designs().forEach(design -> asked.addAll(beyondBudget(point, design)));
    return asked;
  }

  /// The caches and write buffers that were set for a design, and are larger than its whole budget.
  private static List<Asked> beyondBudget(PlannedPoint point, String design) {
    String prefix = KeyNames.ENGINE_PREFIX + design + ".";
    EngineOptions options = new EngineOptions(point.configuration().under(prefix));
    long budgetBytes = MemoryBudget.bytes(point.configuration());
    return Stream.of("blockCacheBytes", "blobCacheBytes", DataSize.WRITE_BUFFER)
        .filter(name -> budgetBytes > 0 && point.settings().isSet(prefix + name))
        .filter(name -> DataSize.bytesOf(options, name) > budgetBytes)
        .map(name -> new Asked(Aspect.BUDGET, prefix + name + "=" + options.text(name), "raise " + MemoryBudget.KEY))
        .toList();
  }

  /// A built-in workload asks for its mix and its keys. A file also asks for its sizes, YCSB's defaults included.
  private static List<Asked> ofWorkload(PointSettings alone, PlannedPoint point) {
    if (!alone.isSet(WorkloadSettings.SPEC)) {
      return askedMix(point).stream().map(mix -> new Asked(Aspect.MIX, mix, "")).toList();
    }
    WorkloadSpec spec = WorkloadSettings.workload(alone.current());
    Map<Aspect, String> remedies = new EnumMap<>(Aspect.class);
    if (!ReferenceBatch.SETTING.isOn(alone.current())) {
      remedies.put(Aspect.MIX, "");
    }
    remedies.put(Aspect.KEYS, WorkloadSettings.DISTRIBUTION + "=file");
    if (alone.current().texts().containsKey(WorkloadSettings.READ)) {
      remedies.put(Aspect.VALUE_SIZE, "");
      remedies.put(Aspect.KEY_SIZE, "workload.keyBytes=0");
    }
    if (alone.isOfWorkloadFile(WorkloadSettings.RECORDS) && !WorkloadSettings.DATA_BYTES.isOn(alone.current())) {
      remedies.put(Aspect.RECORDS, WorkloadSettings.RECORDS + "=" + spec.records()
          + WorkloadSettings.PARTIAL_LOAD.stream().filter(alone::isOfWorkloadFile).sorted()
              .map(key -> " --set " + key + "=" + alone.current().text(key)).collect(Collectors.joining()));
    }
    return remedies.entrySet().stream().map(each -> {
      String key = each.getValue().split("=", -1)[0];
      boolean canRestore = !key.isEmpty() && !point.settings().isVaried(key);
      return new Asked(
          each.getKey(), of(each.getKey(), spec), canRestore ? "for that, add --set " + each.getValue() : "");
    }).toList();
  }

  /// The proportions that were set, if they read as fractions. One above 1 is evidently a weight.
  private static List<String> askedMix(PlannedPoint point) {
    WorkloadSpec spec = point.workload();
    if (ReferenceBatch.SETTING.isOn(point.configuration())) {
      return List.of(); // It scales the proportions on request.
    }
    Set<String> keys = point.settings().setFrom(Layer.SETTINGS).keySet();
    List<String> proportions = keys.stream().filter(key -> WorkloadSettings.operationOf(key).isPresent()).toList();
    boolean areFractions = Stream.of(OperationType.values()).allMatch(type -> spec.mix().of(type) <= 1);
    double sum = Stream.of(OperationType.values()).mapToDouble(spec.mix()::of).sum();
    if (!proportions.isEmpty() && areFractions && Math.abs(sum - 1) > 0.01) {
      return List.of(WorkloadWords.percentages(spec.mix()::of));
    }
    boolean isGiven = proportions.stream().anyMatch(key -> point.settings().isSet(key, Layer.COMMAND_LINE));
    return isGiven ? List.of(of(Aspect.MIX, spec)) : List.of();
  }

  /// By the words that name a step, which are empty for all steps.
  private static Map<String, String> actual(Aspect aspect, PlannedPoint point) {
    Configuration settings = point.configuration();
    Map<String, String> bySteps = new LinkedHashMap<>();
    switch (aspect) {
      case RECORDS, VALUE_SIZE, KEY_SIZE, KEYS -> bySteps.put("", of(aspect, point.workload()));
      case MEMORY -> bySteps.put("", MemoryBudget.bytes(settings) > 0 ? EQUAL_MEMORY : "each design's default memory");
      case BUDGET -> bySteps.put("", "a budget of " + settings.text(MemoryBudget.KEY) + " MiB");
      case MIX -> {
        bySteps.put("", StudyPlan.ownPhase(settings).map(StudyPlan.OwnPhase::operations)
            .orElse(of(aspect, point.workload())));
        point.phases().forEach(phase -> PhaseWork.ownMix(settings, phase)
            .ifPresent(mix -> bySteps.put(" in phase " + phase.name(), WorkloadWords.mix(mix))));
      }
      case CONCURRENCY -> {
        point.phases().stream().filter(phase -> phase.isClosed(settings)).forEach(phase ->
            bySteps.put(" in phase " + phase.name(), Concurrency.requests(Concurrency.atOnce(settings, phase))));
        if (bySteps.isEmpty() && !point.settings().isSet(Concurrency.KEY)) {
          bySteps.put("", "only open loops");
        }
        if (Concurrency.changesBytes(settings) && !point.script().steps(CellScript.Kind.COUNTED).isEmpty()) {
          bySteps.put(" while amplification is counted", Concurrency.requests(point.script().warmUpInFlight()));
        }
      }
    }
    return bySteps;
  }

  private static String of(Aspect aspect, WorkloadSpec spec) {
    return switch (aspect) {
      case RECORDS -> String.format(Locale.ROOT, "%,d", spec.insertCount())
          + (spec.insertCount() == spec.records() ? "" : String.format(Locale.ROOT, " of %,d", spec.records()));
      case VALUE_SIZE -> String.format(Locale.ROOT, "%,d B", spec.shape().meanValueBytes());
      case KEY_SIZE -> spec.keyBytes() == 0 ? "YCSB's keys" : spec.keyBytes() + " B";
      case MIX -> WorkloadWords.mix(spec.mix()) + (spec.hasTtls() ? " with TTLs" : "");
      case KEYS -> WorkloadWords.keys(spec.requests()) + (spec.absentShare() == 0 ? "" : " and absent ones");
      case CONCURRENCY, MEMORY, BUDGET ->
          throw new IllegalArgumentException(aspect + " is no condition of a workload");
    };
  }
}
