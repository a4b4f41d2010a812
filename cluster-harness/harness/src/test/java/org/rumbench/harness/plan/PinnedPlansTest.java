package org.rumbench.harness.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.ProcessMeter;
import org.rumbench.harness.run.PlanText;

/// The planner's answers as stored text, so that a change to them shows in a diff. `-Drewrite` stores them anew.
class PinnedPlansTest {
  private static final List<EngineFactory> ENGINES = Engines.all();
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final Map<String, String> OTHER_TEXTS = Map.of("faults", "kill node=1 at=1 for=2",
      "membership", "join at=1", "ladder.target", "20ms", "repair.missedPercents", "1", "memory.readOnlyPhase", "max",
      "topology.weights", "1,2", "topology.replicas", "3", "workload.distribution", "uniform", "data.dir", "x",
      "data.nodeDirs", "x");

  @TempDir
  Path directory;

  @Test
  void builtInExperiments() throws IOException {
    List<String> lines = new ArrayList<>();
    for (String name : ExperimentFile.known(EXPERIMENTS)) {
      lines.add("== " + name);
      ExperimentFile file = ExperimentFile.find(name, EXPERIMENTS);
      try {
        // Left to itself, an automatic budget chooses the storage by the machine.
        ExperimentPlan plan = ExperimentPlan.of(
            file, file.settings().containsKey(AutoMemory.KEY) ? Map.of("storage", "direct-reads") : Map.of(), ENGINES);
        PlanText.lines(plan).stream().filter(line -> !isOfMachine(line)).forEach(lines::add);
        lines.add("base: " + changed(plan, plan.base()));
        lines.add("hash of all cells: "
            + plan.cells().stream().map(cell -> cell.id() + changed(plan, cell.configuration())).toList().hashCode());
      } catch (UserException e) {
        lines.add("refused: " + String.valueOf(e.getMessage()).replaceFirst("; known: .*", ""));
      }
    }
    compare("experiments.txt", lines);
  }

  private static boolean isOfMachine(String line) {
    return line.contains("has no direct I/O") || line.contains("the environment passes")
        || ProcessMeter.notices().stream().anyMatch(line::endsWith);
  }

  /// The settings that are not defaults, without the options of designs that do not run.
  private static Map<String, String> changed(ExperimentPlan plan, Configuration settings) {
    Map<String, String> changed = new TreeMap<>(settings.texts());
    Settings.of(ENGINES, plan.phases()).all().forEach(each -> changed.remove(each.key(), each.defaultValue()));
    changed.keySet().removeIf(key -> key.startsWith("engine.") && !plan.designs().contains(key.split("\\.", -1)[1]));
    return changed;
  }

  @Test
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
    compare("keys.txt", lines);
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
      return notices.isEmpty() ? "accepted" : String.join("; ", notices).replaceFirst(".* has no effect", "no effect");
    } catch (UserException e) {
      return "refused";
    } catch (ArithmeticException e) {
      return "CRASH";
    }
  }

  private static void compare(String name, List<String> lines) throws IOException {
    Path file = Path.of("src/test/resources/plans", name);
    if (System.getProperty("rewrite") != null) {
      Files.createDirectories(file.getParent());
      Files.write(file, lines);
    }
    assertThat(lines).as("if the change is intended, run this test with -Drewrite").isEqualTo(Files.readAllLines(file));
  }
}
