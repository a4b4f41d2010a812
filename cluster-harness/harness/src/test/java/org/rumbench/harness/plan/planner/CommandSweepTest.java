package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.runtime.Seeds;

/// A sweep on the command line plans what it would in a file. Apart from the rules that hold [AcrossPoints], each point
/// is the single run with that option.
class CommandSweepTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final List<String> NAMES = List.of("tour", "quickstart", AdHocExperiment.NAME, "tail-latency", "skew");
  private static final List<String> OPTIONS = List.of("value-bytes=100,1kB,10000", "threads=1,4", "reads=10%,0.9",
      "data=10MB,40MB", "memory=8MiB,32", "nodes=1,5", "zipf=0.5,1.2", "key-bytes=16,100", "workload=b,c,e",
      "compression=1,3", "durability=buffered,synced", "engine.*.bloomBitsPerKey=0,12", "rate=500,2000",
      "engine.leveled.memtableBytes=256k,1m", "seconds=5,2m", "workload.ycsb.updateproportion=0.1,0.3");

  /// Without proportions and durations, which only the command line makes exact.
  private static final List<String> SETTINGS = List.of("workload.ycsb.fieldlength=100,1000,10000", "threads=1,4",
      "workload.dataBytes=10MB,40MB", "memory.budgetMiB=8,32", "cluster.nodes=3,5", "workload.zipf=0.5,1.2",
      "workload.keyBytes=16,100", "workload.spec=b,c,d", "workload.valueCompressibility=0,0.5",
      "durability=buffered,synced", "engine.*.bloomBitsPerKey=0,12", "engine.*.memtableBytes=256k,1m,4m",
      "engine.leveled.baseLevelBytes=4m,64m", "run.rate=500,2000",
      "workload.records=20000,200000", "device.readIops=3000,6000", "cluster.readQuorum=1,3");
  /// Experiments whose points share a memory budget, and the size of their data.
  private static final String KEYS = """
      designs: [leveled, bitcask]
      settings: {target: engine, workload: {spec: a, records: 200000}, memory: {autoRatio: 64}}
      phases: [max, run]
      """;
  private static final String TREES = """
      designs: [leveled, size-tiered]
      settings: {target: engine, workload: {spec: a, fillTree: true}}
      phases: [max]
      """;

  @TempDir private Path directory;

  private static Map<String, String> settings(String name, String text) {
    return RunOption.named(name).map(option -> option.settings(text)).orElse(Map.of(name, text));
  }

  @Test
  @Tag("deep")
  void eachPointPlansTheSettingsOfTheSingleRun() {
    long seed = Seeds.one(1);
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
        .mapToInt(each -> KeyNames.listed(each.getValue()).size()).reduce(1, (a, b) -> a * b));
    byArguments.forEach((single, cells) -> assertThat(effects(cells)).as(source)
        .containsExactlyInAnyOrderElementsOf(effects(PlannedRun.of(experiment, EXPERIMENTS, single).plan().cells())));
  }

  private static List<List<Object>> effects(List<PlannedCell> cells) {
    return cells.stream()
        .map(cell -> List.<Object>of(cell.design(), cell.configuration(), cell.phases(), cell.script())).toList();
  }

  private PlannedRun planned(String experiment, Map<String, String> given) throws IOException {
    return PlannedRun.of(Files.writeString(directory.resolve("own.yaml"), experiment).toString(), EXPERIMENTS, given);
  }

  @Test
  @Tag("deep")
  void aSweepPlansTheSameFromTheCommandLineAndFromAFile() throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    List<String> experiments = new ArrayList<>(List.of(KEYS, TREES));
    for (String name : List.of("tour", "quickstart", "tail-latency")) {
      experiments.add(Files.readString(EXPERIMENTS.resolve(name + ".yaml")));
    }
    int planned = 0;
    for (int attempt = 0; planned < Integer.getInteger("plans", 25); attempt++) {
      assertThat(attempt).as("refusals, -Dseed=" + seed).isLessThan(20 * (planned + 2));
      List<String> sweeps = new ArrayList<>(SETTINGS);
      Collections.shuffle(sweeps, random);
      Map<String, String> given = new TreeMap<>();
      String experiment = experiments.get(random.nextInt(experiments.size()));
      StringBuilder file = new StringBuilder(experiment + "sweep:\n");
      for (String sweep : sweeps.subList(0, random.nextInt(1, 3))) {
        String[] parts = sweep.split("=", 2);
        given.put(CommandSweep.keyOf(parts[0]), parts[1]);
        file.append("  %s: [%s]\n".formatted(parts[0], parts[1]));
      }
      String source = "-Dseed=" + seed + "\n" + file;
      List<PlannedCell> ofFile;
      try {
        ofFile = planned(file.toString(), Map.of()).plan().cells();
      } catch (UserException refusal) {
        assertThatThrownBy(() -> planned(experiment, given), source.replace("%", "%%"))
            .isInstanceOf(UserException.class);
        continue;
      }
      List<PlannedCell> ofCommand;
      try {
        ofCommand = planned(experiment, given).plan().cells();
      } catch (UserException refusal) {
        // A file gets a notice instead.
        assertThat(refusal).as(source).hasMessageContaining("would have no effect");
        continue;
      }
      planned++;
      assertThat(ofCommand).as(source).hasSameSizeAs(ofFile);
      for (int index = 0; index < ofFile.size(); index++) {
        assertThat(ofCommand.get(index).configuration().texts()).as(source)
            .containsExactlyInAnyOrderEntriesOf(ofFile.get(index).configuration().texts());
      }
      assertThat(effects(ofCommand)).as(source).isEqualTo(effects(ofFile));
    }
  }

  private static Set<String> values(PlannedRun run, String key) {
    return run.plan().cells().stream().map(cell -> cell.configuration().text(key)).collect(Collectors.toSet());
  }

  @Test
  void pointsShareTheSizeOfTheirDataAndTheirMemory() throws IOException {
    assertThat(values(planned(TREES, Map.of("sweep.engine.*.memtableBytes", "64m,256m")), "workload.records"))
        .hasSize(1);
    assertThat(values(planned(KEYS, Map.of("sweep.workload.ycsb.insertproportion", "0,0.3")), "memory.budgetMiB"))
        .hasSize(1);
  }

  @Test
  void theSettingsThatAnOptionImpliesGetNoNotice() {
    Map<String, String> given = Map.of("workload.spec", "c", "sweep.value-bytes", "64,1024");

    assertThat(PlannedRun.of(AdHocExperiment.NAME, EXPERIMENTS, given).plan().notices())
        .noneMatch(notice -> notice.contains("workload.update"));
  }

  @Test
  void aSweepThatDoesNotReachADesignSaysSo() {
    Map<String, String> given = Map.of("engines", "leveled,wisckey", "engine.leveled.bloomBitsPerKey", "10",
        "sweep.engine.*.bloomBitsPerKey", "0,5,20");

    assertThat(PlannedRun.of("tour", EXPERIMENTS, given).plan().notices())
        .filteredOn(notice -> notice.contains("changes nothing")).singleElement().asString().contains("for leveled");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c", "d", "e", "f"})
  @Tag("deep")
  void anOptionIsRefusedForHavingNoEffectOnlyWhereItHasNoneInASingleRun(String workload) {
    Map<String, String> fixed = Map.of("workload.spec", workload, "engines", "leveled");
    EnumSet<RunOption> unswept = EnumSet.of(RunOption.WORKLOAD, RunOption.ENGINES, RunOption.REPEATS);
    for (RunOption option : EnumSet.complementOf(unswept)) {
      List<String> values = twoValues(option);
      Map<String, String> swept = new TreeMap<>(fixed);
      swept.put(CommandSweep.keyOf(option.word()), String.join(",", values));
      String refusal = refusal(swept);

      assertThat(refusal.isEmpty()).as("%s: %s", option, refusal).isEqualTo(values.stream().allMatch(value -> {
        Map<String, String> single = new TreeMap<>(fixed);
        single.putAll(option.settings(value));
        return refusal(single).isEmpty();
      }));
    }
  }

  private static List<String> twoValues(RunOption option) {
    return switch (option) {
      case NODES -> List.of("3", "5");
      case ZIPF, READS -> List.of("0.5", "1");
      case KEY_BYTES, VALUE_BYTES, MEMORY, RATE -> List.of("64", "200");
      case DEVICE -> List.of("gp3", "single-queue");
      case DATA -> List.of("10MB", "20MB");
      default -> List.of("2", "3");
    };
  }

  private static String refusal(Map<String, String> given) {
    try {
      PlannedRun.of(AdHocExperiment.NAME, EXPERIMENTS, given);
      return "";
    } catch (UserException e) {
      return String.valueOf(e.getMessage());
    }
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
