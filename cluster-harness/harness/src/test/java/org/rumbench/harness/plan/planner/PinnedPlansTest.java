package org.rumbench.harness.plan.planner;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.sizing.AutoMemory;
import org.rumbench.harness.plan.workload.TestTraces;

/// The [PinnedPlans] of this module's designs and settings.
@Tag("deep")
@ExtendWith(LargeMachine.class)
class PinnedPlansTest {
  private static final Map<String, String> OTHER_TEXTS = Map.of("faults", "kill node=1 at=1 for=2",
      "membership", "join at=1", "ladder.target", "20ms", "repair.missedPercents", "1", "memory.readOnlyPhase", "max",
      "topology.weights", "1,2", "topology.replicas", "3", "workload.distribution", "uniform", "data.dir", "x",
      "data.nodeDirs", "x");

  @TempDir
  Path directory;

  @Test
  void builtInExperiments() throws IOException {
    List<String> names = new ArrayList<>(ExperimentFile.known(PinnedPlans.EXPERIMENTS));
    names.removeAll(PinnedPlans.WITH_EXTERNAL_ENGINES);
    names.removeAll(PinnedPlans.WITH_CASSANDRA);
    names.remove("replay");

    PinnedPlans.checkExperiments(names);
  }

  @Test
  void theReplayOfATrace() throws IOException {
    Path trace = TestTraces.write(directory.resolve("test.trace"), 1, 0);
    List<String> lines = PinnedPlans.describe("replay", Map.of("workload.trace", trace.toString()));

    PinnedPlans.compare("replay.txt", lines.stream().map(line -> line.replace(directory + "/", "")).toList());
  }

  /// Nightly, because it makes a plan for every key. [#builtInExperiments] pins plans in the deep tier.
  @Test
  @Tag("nightly")
  void anotherValueOfEachKeyOnEachTarget() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Setting setting : Settings.of(List.of(), List.of()).all()) {
      for (String text : otherValues(setting)) {
        Map<String, List<String>> targets = new LinkedHashMap<>();
        for (String target : List.of("engine", "embedded", "processes", "simulated")) {
          targets.computeIfAbsent(outcome(target, setting.key() + "=" + text), _ -> new ArrayList<>()).add(target);
        }
        lines.add(setting.key() + "=" + text + " " + targets);
      }
    }
    PinnedPlans.compare("keys.txt", lines);
  }

  private static List<String> otherValues(Setting setting) {
    if (setting.key().matches("target|cassandra\\..*|" + AutoMemory.KEY)) {
      return List.of();
    }
    return switch (setting.kind()) {
      case BOOLEAN -> List.of(Boolean.toString(setting.defaultValue().equals("false")));
      case CHOICE -> setting.choices().stream().filter(each -> !each.equals(setting.defaultValue())).limit(2).toList();
      case TEXT -> Stream.ofNullable(OTHER_TEXTS.get(setting.key())).toList();
      case COUNT, POSITIVE, LONG, DECIMAL ->
          List.of(Long.toString((long) Double.parseDouble(setting.defaultValue()) + 1), "99999999999");
    };
  }

  private String outcome(String target, String argument) throws IOException {
    try {
      String yaml = Plans.leveled("settings: {target: " + target + ", jvm.heapMiB: 256}");
      List<String> notices = new Plans(directory).of(yaml, argument).notices();
      return notices.isEmpty() ? "accepted" : notices.toString().contains(" has no effect") ? "no effect" : "notice";
    } catch (UserException e) {
      return "refused";
    } catch (ArithmeticException e) {
      return "CRASH";
    }
  }
}
