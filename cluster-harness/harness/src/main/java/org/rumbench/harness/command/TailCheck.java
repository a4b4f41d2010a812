package org.rumbench.harness.command;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.harness.advise.Question;
import org.rumbench.harness.advise.TailModel;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.DeviceSettings;
import org.rumbench.harness.plan.ExperimentPlan;
import org.rumbench.harness.plan.Settings;
import org.rumbench.harness.plan.WorkloadOptions;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.RecordShape;
import org.rumbench.workload.WorkloadSpec;

/// The command that runs `tail-latency` with the workload and the device of a question.
final class TailCheck {
  private static final Pattern KEPT = Pattern.compile("(workload|engine|ladder|cpu|link)\\..*|device.*|durability");
  private static final String READS = Settings.YCSB_PREFIX + "readproportion";

  private TailCheck() {}

  /// Without the arguments that depend on the cluster's size.
  static String command(Question question) {
    Configuration resolved = question.plan().base();
    Map<String, String> settings = new TreeMap<>(question.given());
    question.deployment().ifPresent(deployment -> settings.putAll(deployment.given()));
    settings.keySet().removeIf(key -> !KEPT.matcher(key).matches() || Redaction.isSecret(key));
    settings.keySet().removeIf(TailModel::isOfRealSize);
    WorkloadSpec workload = ExperimentPlan.workload(resolved);
    RecordShape shape = workload.shape();
    // The experiment has records of its own.
    settings.putIfAbsent("workload.update", resolved.text("workload.update"));
    settings.putIfAbsent(Settings.YCSB_PREFIX + "fieldcount", Integer.toString(shape.fieldCount()));
    settings.putIfAbsent(Settings.YCSB_PREFIX + "fieldlength", Integer.toString(shape.fieldBytes()));
    StringBuilder line = new StringBuilder("./rumbench run tail-latency");
    abbreviate(line, settings, "--workload", "workload.spec");
    abbreviate(line, settings, "--device", DeviceSettings.KEY);
    int valueBytes = shape.meanValueBytes();
    abbreviate(line, settings, "--value-bytes", Integer.toString(valueBytes), WorkloadOptions.ofValueBytes(valueBytes));
    String reads = settings.get(READS);
    boolean hasOthers = Stream.of(OperationType.values())
        .anyMatch(type -> type != OperationType.READ && type != OperationType.UPDATE && workload.mix().of(type) > 0);
    if (reads != null && !hasOthers) {
      settings.putAll(WorkloadOptions.ofReads(reads));
      abbreviate(line, settings, "--reads", reads, WorkloadOptions.ofReads(reads));
    }
    settings.forEach((key, text) -> line.append(" --set ").append(MeasuringCommand.typed(key + "=" + text)));
    return line.toString();
  }

  private static void abbreviate(StringBuilder line, Map<String, String> settings, String option, String key) {
    String text = settings.getOrDefault(key, "");
    abbreviate(line, settings, option, text, Map.of(key, text));
  }

  /// Writes an option in place of the settings that it implies, if they are all there.
  private static void abbreviate(
      StringBuilder line, Map<String, String> settings, String option, String text, Map<String, String> implied) {
    if (settings.entrySet().containsAll(implied.entrySet())) {
      settings.keySet().removeAll(implied.keySet());
      line.append(' ').append(option).append(' ').append(MeasuringCommand.typed(text));
    }
  }
}
