package org.rumbench.harness.advise;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.MemoryBudget;
import org.rumbench.harness.plan.Settings;
import org.rumbench.harness.plan.SpaceLadders;

/// What the user asks about one node.
///
/// @param dataBytes live key and value bytes
/// @param diskBytes infinite if there is no limit
/// @param operationsPerSecond requests that the node serves; 0 if unknown
/// @param given     the settings that the user gave or implied
/// @param plan      these settings as the planner resolves them, with the engine options for the real memory
/// @param notes     assumptions to print with the answer
public record Question(
    double dataBytes, double diskBytes, double operationsPerSecond, Map<String, String> given, ExperimentPlan plan,
    List<String> notes) {
  private static final Pattern RESERVED = Pattern.compile(
      "target|memory\\..*|max\\.operations|workload\\.(records|trace.*|ycsb\\.(recordcount|insertstart|insertcount))");

  /// Checks the settings as `run` would.
  public static Question of(
      double dataBytes, double memoryBytes, double diskBytes, Map<String, String> given, List<String> notes)
      throws IOException {
    for (String key : given.keySet()) {
      if (RESERVED.matcher(key).matches()) {
        throw new UserException("--set " + key + ": advise chooses this setting; use --data, --memory or --trace");
      }
    }
    Map<String, String> settings = new TreeMap<>(given);
    settings.put(MemoryBudget.KEY, Long.toString((long) memoryBytes >> 20));
    settings.put("workload.records", Long.toString(Scale.MIN_RECORDS));
    ExperimentPlan plan = Experiments.resolve(settings);
    double overwrites = plan.base().doubleOf("workload.overwrites");
    if (overwrites <= 0 || overwrites > WorkloadProfile.MAX_OVERWRITES) {
      throw new UserException(
          "--set workload.overwrites: must be above 0 and at most " + WorkloadProfile.MAX_OVERWRITES);
    }
    Question question = new Question(dataBytes, diskBytes, 0, given, plan, notes);
    WorkloadProfile workload = question.workload();
    int digits = Long.toString((long) (dataBytes / workload.recordBytes())).length();
    if (workload.spec().isOrdered() && workload.spec().keyBytes() == 0 && workload.spec().zeroPadding() < digits) {
      // Ordered keys grow with the number of records. Padding gives every scale the keys of the real size.
      Map<String, String> padded = new TreeMap<>(given);
      padded.put("workload.ycsb.zeropadding", Integer.toString(digits));
      return of(dataBytes, memoryBytes, diskBytes, padded, notes);
    }
    return question;
  }

  /// The same for a node that serves this request rate.
  public Question at(double rate) {
    return new Question(dataBytes, diskBytes, rate, given, plan, notes);
  }

  /// The options of a design's tighter steps, the loosest first, without those that would replace a given one.
  List<Map<String, String>> tighterSteps(EngineFactory design) {
    return SpaceLadders.of(design).headMap(0L, false).descendingMap().values().stream()
        .filter(step -> step.keySet().stream().noneMatch(option -> given.containsKey(Settings.SHARED_PREFIX + option)
            || given.containsKey(Settings.ENGINE_PREFIX + design.name() + "." + option)))
        .toList();
  }

  double memoryBytes() {
    return (double) MemoryBudget.bytes(plan.base());
  }

  WorkloadProfile workload() {
    return WorkloadProfile.of(plan.base());
  }
}
