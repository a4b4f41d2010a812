package org.rumbench.harness.run;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.TailCommand;
import org.rumbench.analysis.text.ShellWords;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.system.WorkloadFiles;

/// The `advise` command that ends a run of the user's workload, and forecasts the same workload on a real node.
final class AdviseStep {
  private static final String SPEC = "workload.spec";

  private AdviseStep() {}

  /// Two lines. Empty unless the user named a workload that `advise` accepts, and that is the same at every point.
  static String text(PlannedRun run) {
    List<PlannedCell> cells = run.plan().defaults().withoutAgeing().cells();
    Configuration settings = cells.getFirst().configuration();
    boolean isTrace = TraceSettings.isOn(settings);
    String name = run.given().get(isTrace ? TraceSettings.KEY : SPEC);
    boolean hasPoints = cells.stream().map(PlannedCell::sweep).distinct().count() > 1;
    if (name == null || !isAtHand(name) || hasPoints || WorkloadSettings.workload(settings).queue().hasBatches()) {
      return "";
    }
    String word = ShellWords.quoted(name);
    String workload = isTrace ? "--trace " + word : "--workload " + word + options(run, settings);
    return "For a forecast at your size, change --data and --memory in:\n"
        + "  ./rumbench advise " + workload + " --data 500GB --memory 64GiB --plan\n";
  }

  /// A rerun knows the content of a workload file, but not its path.
  private static boolean isAtHand(String workload) {
    return WorkloadFiles.isBuiltIn(workload) || Files.isRegularFile(Path.of(workload));
  }

  /// What the user or the experiment changed in the workload, such as blind updates, which `advise` does not assume.
  private static String options(PlannedRun run, Configuration settings) {
    Set<String> stated = Stream.of(run.plan().experiment().settings(), run.given())
        .flatMap(each -> each.keySet().stream()).map(KeyNames::keyOf).collect(Collectors.toSet());
    Map<String, String> rest = TailCommand.conditions(settings.texts());
    rest.keySet().removeIf(key -> !key.startsWith("workload.") || key.equals(SPEC) || !stated.contains(key));
    StringBuilder line = new StringBuilder();
    String valueBytes = rest.getOrDefault(TailCommand.FIELD_LENGTH, "");
    Map<String, String> ofValueBytes = TailCommand.ofValueBytes(valueBytes);
    if (rest.entrySet().containsAll(ofValueBytes.entrySet())) {
      rest.keySet().removeAll(ofValueBytes.keySet());
      line.append(" --value-bytes ").append(ShellWords.quoted(valueBytes));
    }
    if (WorkloadSettings.workload(settings).mix().update() == 0) {
      rest.remove(TailCommand.UPDATE);
    }
    rest.forEach((key, text) -> line.append(" --set ").append(ShellWords.quoted(key + "=" + text)));
    return line.toString();
  }
}
