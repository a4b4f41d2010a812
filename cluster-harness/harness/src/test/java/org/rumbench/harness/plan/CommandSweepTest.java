package org.rumbench.harness.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.harness.UserException;

/// Each point of a sweep on the command line is the single run with that option.
class CommandSweepTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final List<String> NAMES = List.of("tour", "quickstart", AdHocExperiment.NAME, "tail-latency", "skew");
  private static final List<String> OPTIONS = List.of("value-bytes=100,1kB,10000", "threads=1,4", "reads=10%,0.9",
      "data=10MB,40MB", "memory=8MiB,32", "nodes=1,5", "zipf=0.5,1.2", "key-bytes=16,100", "workload=b,c,e",
      "compression=1,3", "durability=buffered,synced", "engine.*.bloomBitsPerKey=0,12", "rate=500,2000",
      "engine.leveled.memtableBytes=256k,1m", "seconds=5,2m", "workload.ycsb.updateproportion=0.1,0.3");

  private static Map<String, String> settings(String name, String text) {
    return RunOption.named(name).map(option -> option.settings(text)).orElse(Map.of(name, text));
  }

  @Test
  @Tag("deep")
  void eachPointPlansTheSettingsOfTheSingleRun() {
    long seed = Long.getLong("seed", System.nanoTime());
    SplittableRandom random = new SplittableRandom(seed);
    int planned = 0;
    for (int attempt = 0; planned < Integer.getInteger("plans", 12); attempt++) {
      assertThat(attempt).as("refusals, -Dseed=" + seed).isLessThan(20 * (planned + 2));
      List<String> options = new ArrayList<>(OPTIONS);
      Collections.shuffle(options, random);
      String[] first = options.getFirst().split("[=,]", -1);
      Map<String, String> fixed = new TreeMap<>(settings(first[0], first[1]));
      Map<String, String> given = new TreeMap<>(fixed);
      options.subList(1, random.nextInt(2, 4)).stream().map(each -> each.split("=", 2))
          .forEach(each -> given.put(CommandSweep.keyOf(each[0]), each[1]));
      String experiment = NAMES.get(random.nextInt(NAMES.size()));
      ExperimentPlan plan;
      try {
        plan = PlannedRun.of(experiment, EXPERIMENTS, given).plan();
      } catch (UserException refusal) {
        continue;
      }
      planned++;
      checkPoints(plan, experiment, fixed, given, "-Dseed=" + seed + " " + experiment + " " + given);
    }
  }

  private static void checkPoints(
      ExperimentPlan plan, String experiment, Map<String, String> fixed, Map<String, String> given, String source) {
    Map<Map<String, String>, List<PlannedCell>> byArguments = new HashMap<>();
    for (PlannedCell cell : plan.cells()) {
      Map<String, String> single = new TreeMap<>(fixed);
      cell.sweep().forEach((name, text) -> {
        if (given.containsKey(CommandSweep.keyOf(name))) {
          single.putAll(settings(name, text));
        }
      });
      byArguments.computeIfAbsent(single, _ -> new ArrayList<>()).add(cell);
    }
    assertThat(byArguments).as(source).hasSize(given.entrySet().stream()
        .filter(each -> each.getKey().startsWith(CommandSweep.PREFIX))
        .mapToInt(each -> Planner.names(each.getValue()).size()).reduce(1, (a, b) -> a * b));
    byArguments.forEach((single, cells) -> assertThat(effects(cells)).as(source)
        .isEqualTo(effects(PlannedRun.of(experiment, EXPERIMENTS, single).plan().cells())));
  }

  private static List<List<Object>> effects(List<PlannedCell> cells) {
    return cells.stream()
        .map(cell -> List.<Object>of(cell.design(), cell.configuration(), cell.phases(), cell.script())).toList();
  }

  @Test
  void aPlanCanBeMadeAgainFromItsOwnExperiment() {
    PlannedRun run = PlannedRun.of(AdHocExperiment.NAME, EXPERIMENTS, Map.of("sweep.nodes", "1,3"));

    assertThat(run.plan().experiment().question()).isEqualTo("What does each design cost, over nodes?");
    assertThat(run.with(Map.of("run.repeats", "2")).plan().cells()).hasSize(2 * run.plan().cells().size());
  }

  /// A rerun plans the sweeps of a stored record.
  @Test
  void noCommandOrPathIsSwept() {
    for (String key : List.of("nodes.launch", "data.dir", "workload.trace")) {
      assertThatThrownBy(() -> PlannedRun.of("quickstart", EXPERIMENTS, Map.of("sweep." + key, "a,b")))
          .hasMessageContaining("only in an experiment file");
    }
  }
}
