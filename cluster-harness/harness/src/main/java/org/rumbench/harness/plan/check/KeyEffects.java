package org.rumbench.harness.plan.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Rule;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.MethodKeys;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Goal;
import org.rumbench.workload.RequestDistribution;

/// Enforces the rule that every value given takes effect on at least one cell, or the plan names its key.
///
/// A value is ineffective if another one replaces it, or if no cell reads it ([KeyScope]). That is a notice, unless
/// cells would be labelled with one value and run with another: then the plan is refused.
public final class KeyEffects {
  /// The plan says in other words what these replace.
  private static final Set<Rule> ANNOUNCED = Set.of(Rule.OWN_DESIGN, Rule.REAL_CLOCK, Rule.UNTIMED, Rule.LOAD_ONLY);

  private KeyEffects() {}

  /// Refuses a `--set` that would make the points of an experiment equal.
  public static void checkOverrides(List<Assignment> assignments) {
    for (Assignment given : assignments) {
      if (given.layer() != Layer.COMMAND_LINE) {
        continue;
      }
      for (Assignment varied : assignments) {
        if (varied.isVaried() && isProportion(given) && isProportion(varied)) {
          throw new UserException(given.origin() + ": the experiment varies " + varied.key() + "; remove one of them");
        }
        if (varied.layer() == Layer.SWEEP && varied.key().equals(given.key())) {
          throw new UserException(given.origin() + ": the experiment sweeps this key; remove one of them");
        }
      }
    }
  }

  /// The notices, one for each reason. They name keys but no given values, which may be secrets or local paths.
  /// `sweptOrigins` are those of the values that a `CommandSweep` gives.
  public static List<String> check(
      ExperimentFile experiment, Settings catalogue, Configuration base, List<PlannedPoint> points,
      Set<String> sweptOrigins) {
    List<String> notices = new ArrayList<>();
    Set<Assignment> effective = new HashSet<>();
    Set<String> usedKeys = new HashSet<>();
    Map<Assignment, String> reasons = new LinkedHashMap<>();
    Set<Assignment> ofLoads = new HashSet<>(); // Those whose reason is that of a point that only loads.
    for (PlannedPoint point : points) {
      if (point.designs().isEmpty()) {
        notices.add("point " + point.label().get(Goal.POINT) + " is skipped: "
            + (base.text("engines").isBlank() ? "none of its designs is installed" : "engines selects none of its designs"));
        continue;
      }
      KeyScope scope = new KeyScope(experiment, catalogue, point);
      for (Assignment each : point.assignments()) {
        String reason = perRun(each, catalogue, base);
        reason = reason != null ? reason : replaced(each, point);
        reason = reason != null ? reason : scope.whyUnused(each);
        if (reason == null) {
          usedKeys.add(each.key());
        }
        if (reason == null || isOverriddenOnPurpose(each, point)) {
          effective.add(each);
        } else if (!reasons.containsKey(each) || scope.whyUnused(each) == null || ofLoads.remove(each)) {
          reasons.put(each, reason); // A point that would have read the value has the more useful reason.
          if (MethodKeys.LOAD_ONLY.in(point.configuration())) {
            ofLoads.add(each);
          }
        }
      }
    }
    reasons.keySet().removeAll(effective);
    // The experiment's values for its phases are there for its other points.
    reasons.keySet().removeIf(each -> ofLoads.contains(each) && each.layer().compareTo(Layer.SETTINGS) <= 0);
    points.stream().flatMap(point -> point.assignments().stream()).filter(each -> sweptOrigins.contains(each.origin()))
        .distinct().collect(Collectors.groupingBy(Assignment::origin, TreeMap::new, Collectors.toList()))
        .values().forEach(implied -> checkSwept(implied, catalogue, reasons));
    // The user named the swept option, and not each setting that it implies.
    reasons.keySet().removeIf(each -> sweptOrigins.contains(each.origin()));
    Map<String, Set<String>> keys = new LinkedHashMap<>();
    Set<String> partly = new LinkedHashSet<>();
    reasons.forEach((each, reason) -> {
      if (usedKeys.contains(each.key())) {
        partly.add(each.key() + " applies, but not each of its values: " + reason);
      } else {
        keys.computeIfAbsent(reason, _ -> new TreeSet<>()).add(each.key());
      }
    });
    notices.addAll(partly);
    if (experiment.settings().containsKey("engines") && !experiment.designs().isEmpty()) {
      keys.put("the setting engines overrides it", Set.of("designs"));
    }
    keys.forEach((reason, names) -> notices.add(notice(names, reason)));
    return List.copyOf(notices);
  }

  /// Refuses a value of a `CommandSweep` if none of the settings that it implies has an effect, or if one takes the
  /// effect from another option.
  private static void checkSwept(List<Assignment> implied, Settings catalogue, Map<Assignment, String> ineffective) {
    for (Assignment swept : implied) {
      UserException.require(catalogue.key(swept.key()).filter(key -> key.perRunAdvice != null).isEmpty(),
          swept.origin() + ": " + swept.key() + " cannot vary within a run; leave it out");
      UserException.require(!ineffective.keySet().containsAll(implied),
          swept.origin() + ": " + swept.key() + " would have no effect: " + ineffective.get(swept));
      for (Assignment other : ineffective.keySet()) {
        UserException.require(
            other.layer() != Layer.COMMAND_LINE || implied.contains(other) || !sets(swept, settingOf(other)),
            swept.origin() + ": another option sets " + other.key() + "; leave one out");
      }
    }
  }

  private static String notice(Collection<String> keys, String reason) {
    return String.join(", ", keys) + (keys.size() == 1 ? " has" : " have") + " no effect: " + reason;
  }

  /// Whether `given` takes the place of `value`, with another effect.
  static boolean replaces(Assignment given, Assignment value) {
    if (value.key().equals(WorkloadSettings.SPEC) && (isProportion(given) || isMix(given))) {
      return true;
    }
    boolean isInOtherUnit = given.key().equals(WorkloadSettings.DATA_BYTES.name())
        != value.key().equals(WorkloadSettings.DATA_BYTES.name());
    return (sets(given, settingOf(value)) || sets(value, settingOf(given)))
        && (isInOtherUnit || !Setting.isEqual(given.text(), value.text()));
  }

  private static @Nullable String perRun(Assignment value, Settings catalogue, Configuration base) {
    String advice = catalogue.key(value.key()).map(key -> key.perRunAdvice).orElse(null);
    if (advice == null || !value.isVaried() || base.text(value.key()).equals(value.text())) {
      return null;
    }
    if (value.layer() == Layer.SWEEP || value.key().equals("engines") || value.key().equals("data.dir")) {
      throw new UserException(value.origin() + ": " + value.key() + " cannot vary within a run; " + advice);
    }
    return "a point cannot change a setting of the whole run; " + advice;
  }

  private static @Nullable String replaced(Assignment value, PlannedPoint point) {
    String key = value.key();
    if (key.startsWith(KeyNames.SHARED_PREFIX)) {
      return replacedForAnyDesign(value, point);
    }
    if (TraceSettings.replaces(point.configuration(), key)) {
      if (value.layer() == Layer.SWEEP) {
        throw new UserException(
            value.origin() + ": the sweep of " + key + " would have no effect on a trace; remove one of them");
      }
      return "a trace is replayed";
    }
    if (key.equals(AutoMemory.DEEP_TREE.name()) && !WorkloadSettings.DATA_BYTES.isOn(point.configuration())
        && (value.layer() == Layer.SETTINGS || value.layer() == Layer.POINT)) {
      return null;
    }
    String setting = settingOf(value);
    String actual = point.configuration().text(key.equals(WorkloadSettings.RECORD_COUNT) ? setting : key);
    boolean isShadowed = key.equals(WorkloadSettings.DATA_BYTES.name())
        ? WorkloadSettings.DATA_BYTES.isOn(point.configuration()) && DataSize.hasRecordsAboveBytes(point.settings())
        : key.equals(WorkloadSettings.REQUEST_DISTRIBUTION) && !point.configuration().text(setting).equals("file");
    isShadowed |= isExponent(value) && point.workload().requests().distribution() != RequestDistribution.ZIPFIAN_EXACT;
    // The workload has its own notice for the properties that it ignores.
    boolean isIgnored = point.workload().ignored().stream().anyMatch(name -> key.equals(KeyNames.YCSB_PREFIX + name));
    UserException.require(!isIgnored || value.layer() != Layer.SWEEP || !key.contains("zipfian"), value.origin()
        + ": the sweep of " + key + " would have no effect on these keys; sweep " + WorkloadSettings.ZIPF + " instead");
    boolean isScaled = point.settings().ruleOf(key).equals(Optional.of(Rule.REFERENCE_BATCH));
    if (isIgnored || isScaled || (!isShadowed && Setting.isEqual(actual, value.text()))
        || (value.layer() == Layer.COMMAND_LINE && isProportion(value))) {
      return null;
    }
    String reason = point.assignments().reversed().stream()
        .filter(other -> !other.equals(value) && other.layer().compareTo(value.layer()) >= 0
            && sets(other, setting))
        .findFirst().map(other -> (value.layer() == Layer.POINT ? "a point's value is " : "") + "overridden by "
            + (other.key().equals(key) || other.key().equals(KeyNames.sharedKeyOf(key))
                ? nameOf(other.layer()) : other.key()))
        .or(() -> point.settings().ruleOf(setting)
            .filter(rule -> rule == Rule.CLOSED_LOOP || (rule == Rule.TRACE_PHASES && key.endsWith(".seconds")))
            .map(rule -> rule.reason))
        .orElse("other settings imply " + setting + "=" + actual);
    if (value.layer() == Layer.SWEEP) {
      throw new UserException(
          value.origin() + ": the sweep of " + key + " would have no effect: " + reason + "; remove one of them");
    }
    return reason;
  }

  /// A shared option that labels cells must hold for each design that has it. A design's own value beside it is meant.
  private static @Nullable String replacedForAnyDesign(Assignment value, PlannedPoint point) {
    return !value.isVaried() ? null : point.designs().stream().map(design -> value.key().replace("*", design))
        .filter(own -> point.configuration().texts().containsKey(own) && point.assignments().stream()
            .anyMatch(other -> other.layer().compareTo(value.layer()) > 0 && sets(other, own)))
        .map(own -> replaced(new Assignment(own, value.text(), value.layer(), value.origin()), point))
        .filter(Objects::nonNull).findFirst().orElse(null);
  }

  /// Overriding a fixed value of the file is the purpose of `--set`, and needs no notice.
  private static boolean isOverriddenOnPurpose(Assignment value, PlannedPoint point) {
    String setting = settingOf(value);
    boolean isOfWorkloadFile = value.key().startsWith(KeyNames.YCSB_PREFIX) || setting.equals(WorkloadSettings.RECORDS);
    // A given duration is meant to replace the one that samples or overwrites would choose.
    if (point.settings().ruleOf(setting).filter(rule -> rule == Rule.FIXED_LENGTH || ANNOUNCED.contains(rule))
        .isPresent()) {
      return true;
    }
    return value.layer().compareTo(Layer.POINT) < 0
        && point.assignments().stream().filter(each -> each.layer() == Layer.COMMAND_LINE).anyMatch(given ->
            sets(given, setting) || (isProportion(given) && isProportion(value))
                || ClusterSize.bounds(given.key(), value.key())
                || removesCluster(given, value, point)
                || (given.key().equals(TraceSettings.KEY) && TraceSettings.replaces(point.configuration(), value.key()))
            || (given.key().equals(WorkloadSettings.SPEC) && isOfWorkloadFile));
  }

  /// Whether `given` asks for a single engine, and `value` describes the cluster that it replaces.
  private static boolean removesCluster(Assignment given, Assignment value, PlannedPoint point) {
    return given.key().equals(KeyNames.TARGET)
        && point.configuration().target().isBare()
        && value.key().startsWith("cluster.");
  }

  private static boolean sets(Assignment value, String setting) {
    return settingOf(value).equals(setting) || value.key().equals(KeyNames.sharedKeyOf(setting))
        || Concurrency.replaces(value, setting);
  }

  /// The key, or the one that it stands for if it is a YCSB synonym or the size of the data.
  private static String settingOf(Assignment value) {
    if (value.key().equals(WorkloadSettings.DATA_BYTES.name()) && !Key.isOff(value.text())) {
      return WorkloadSettings.RECORDS;
    }
    if (isExponent(value)) {
      return WorkloadSettings.DISTRIBUTION;
    }
    return switch (value.key()) {
      case WorkloadSettings.RECORD_COUNT -> WorkloadSettings.RECORDS;
      case WorkloadSettings.REQUEST_DISTRIBUTION -> WorkloadSettings.DISTRIBUTION;
      default -> value.key();
    };
  }

  private static boolean isExponent(Assignment value) {
    return value.key().equals(WorkloadSettings.ZIPF.name()) && !value.text().equals("-");
  }

  static boolean isMix(Assignment value) {
    return value.key().endsWith(PhasePlan.MIX) && !value.text().equalsIgnoreCase(PhasePlan.OF_WORKLOAD);
  }

  private static boolean isProportion(Assignment value) {
    return WorkloadSettings.operationOf(value.key()).isPresent();
  }

  private static String nameOf(Layer layer) {
    return switch (layer) {
      case PHASE, SETTINGS -> "settings";
      case FIELD -> "the top-level field";
      case POINT -> "the points";
      case SWEEP -> "the sweep";
      case COMMAND_LINE -> "--set";
    };
  }
}
