package org.rumbench.harness.plan.check;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.Goal;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.WorkloadFiles;

/// Names a workload and its key distribution. "YCSB D" is kept for the mix and the keys that YCSB defines.
public final class WorkloadWords {
  private WorkloadWords() {}

  /// Such as `Zipf 0.8 keys`.
  public static String keys(WorkloadSpec.Requests requests) {
    return switch (requests.distribution()) {
      case UNIFORM -> "uniform keys";
      case YCSB_COMPAT -> "YCSB's scrambled Zipfian keys";
      case ZIPFIAN_EXACT -> "Zipf " + number(requests.zipfExponent()) + " keys";
      case LATEST -> "mostly the latest keys";
      case HOTSPOT -> number(100 * requests.hotOperations()) + " % of requests for " + number(100 * requests.hotData())
          + " % of the keys";
      case EXPONENTIAL -> "exponentially more recent keys";
      case SEQUENTIAL -> "sequential keys";
    };
  }

  /// Such as `95 % read, 5 % update`.
  public static String mix(OperationMix mix) {
    return percentages(mix::shareOf);
  }

  static String percentages(ToDoubleFunction<OperationType> share) {
    return Stream.of(OperationType.values()).filter(type -> share.applyAsDouble(type) > 0)
        .map(type -> percent(share.applyAsDouble(type)) + " " + PhaseWork.nameOf(type))
        .collect(Collectors.joining(", "));
  }

  /// With at most two decimals.
  public static String percent(double share) {
    return String.format(Locale.ROOT, "%.2f", 100 * share).replaceFirst("\\.?0+$", "") + " %";
  }

  private static String number(double value) {
    return BigDecimal.valueOf(value).round(MathContext.DECIMAL32).stripTrailingZeros().toPlainString();
  }

  /// Whether it is one of A to F, with other operations or keys.
  public static boolean isModified(Configuration settings) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    return isLetter(spec) && !(hasStockMix(settings, spec) && hasStockKeys(spec));
  }

  public static boolean isYcsb(Configuration settings) {
    return isLetter(WorkloadSettings.workload(settings)) && !isModified(settings);
  }

  /// The name of a workload with its operations: `YCSB A (50 % read, 50 % update)`, or `my.properties: 100 % read`.
  public static String named(Configuration settings, String operations) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    if (!isLetter(spec)) {
      return spec.name() + ": " + operations;
    }
    String letter = spec.name().toUpperCase(Locale.ROOT);
    return (isModified(settings) ? "Modified " : "YCSB ") + letter + " (" + operations + ")";
  }

  /// `YCSB D`, `D with uniform keys`, `a modified D`, or the name of a file.
  public static String title(Configuration settings) {
    WorkloadSpec spec = WorkloadSettings.workload(settings);
    if (!isLetter(spec)) {
      return "the workload " + spec.name();
    }
    String letter = spec.name().toUpperCase(Locale.ROOT);
    if (!isModified(settings)) {
      return "YCSB " + letter;
    }
    return (hasStockMix(settings, spec) ? "" : "a modified ") + letter
        + (hasStockKeys(spec) ? "" : " with " + keys(spec.requests()));
  }

  /// The experiment's labels and the `added` ones, corrected where they would name a YCSB workload that does not run.
  public static SortedMap<String, String> labels(
      ExperimentFile experiment, Map<String, String> added, List<PlannedCell> cells) {
    Map<String, Set<String>> titlesByLabel = new HashMap<>();
    SortedMap<String, String> labels = experiment.labels();
    labels.putAll(added);
    for (PlannedCell cell : cells) {
      String swept = cell.sweep().get(WorkloadSettings.SPEC);
      String name = swept == null ? cell.sweep().get(Goal.POINT) : WorkloadSettings.SPEC + "=" + swept;
      if (name == null || cell.repeat() > 1 || cell.script().agesForOthers()
          || !isLetter(WorkloadSettings.workload(cell.configuration()))) {
        continue;
      }
      String letter = cell.configuration().text(WorkloadSettings.SPEC).toUpperCase(Locale.ROOT);
      String stock = "YCSB " + letter;
      String label = experiment.labels().getOrDefault(name, swept == null ? "" : stock);
      Set<String> titles = titlesByLabel.computeIfAbsent(name, _ -> new HashSet<>());
      titles.add(title(cell.configuration()));
      // With several titles, another swept key names the difference.
      String title = titles.size() == 1 ? titles.iterator().next() : "workload " + letter;
      String corrected = label.replaceFirst("(?i)YCSB[ -]" + letter + "\\b|^" + letter + "(?=,|$)", title);
      if (!title.equals(stock) && !corrected.equals(label)) {
        labels.put(name, corrected);
      }
    }
    return labels;
  }

  private static boolean isLetter(WorkloadSpec spec) {
    return spec.source().matches("[a-f]");
  }

  private static WorkloadSpec stock(WorkloadSpec spec) {
    return WorkloadFiles.load(spec.name(), Map.of());
  }

  private static boolean hasStockKeys(WorkloadSpec spec) {
    return spec.requests().distribution() == stock(spec).requests().distribution();
  }

  private static boolean hasStockMix(Configuration settings, WorkloadSpec spec) {
    OperationMix stock = stock(spec).mix();
    List<PhasePlan> phases = settings.texts().keySet().stream()
        .filter(key -> key.endsWith(PhasePlan.MIX) && key.indexOf('.') == key.lastIndexOf('.'))
        .map(key -> PhasePlan.named(key.substring(0, key.indexOf('.'))))
        .toList();
    return spec.absentShare() == 0 && PhaseWork.mixes(settings, phases)
        .allMatch(mix -> Stream.of(OperationType.values())
            .allMatch(type -> Math.abs(mix.shareOf(type) - stock.shareOf(type)) < 1e-9));
  }
}
