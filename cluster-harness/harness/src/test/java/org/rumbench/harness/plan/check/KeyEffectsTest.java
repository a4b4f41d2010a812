package org.rumbench.harness.plan.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.harness.plan.planner.Plans.leveled;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.result.Goal;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.WorkloadSpec;

/// Every key that is set or varied takes effect, in the documented order of precedence, or the plan names it.
@Tag("deep")
class KeyEffectsTest {
  private final Plans plans;

  KeyEffectsTest(@TempDir Path directory) {
    plans = new Plans(directory);
  }

  private List<WorkloadSpec> workloads(String fields, String... arguments) throws IOException {
    return plans.of(leveled(fields), arguments).cells().stream()
        .map(cell -> WorkloadSettings.workload(cell.configuration())).toList();
  }

  @Test
  void settingsHoldUnderASweptWorkload() throws IOException {
    Files.writeString(plans.directory().resolve("mine.properties"), "recordcount=7\nrequestdistribution=latest");

    assertThat(workloads("settings: {workload.records: 2000, workload.ycsb.requestdistribution: uniform}, "
        + "sweep: {workload.spec: [a, b, mine.properties]}")).hasSize(3)
        .allMatch(each -> each.records() == 2000 && each.requests().distribution().settingName().equals("uniform"));
  }

  @Test
  void precedenceHoldsBetweenSynonyms() throws IOException {
    Files.writeString(plans.directory().resolve("mine.properties"), "recordcount=7");
    String points = "settings: {workload.records: 2000}, points: {small: {settings: {workload.ycsb.recordcount: 1000}},"
        + " large: {settings: {workload.ycsb.recordcount: 9000}}, plain: {}}";

    assertThat(workloads(points)).extracting(WorkloadSpec::records).containsExactly(1000L, 9000L, 2000L);
    assertThat(workloads(points, "workload.spec=mine.properties")).extracting(WorkloadSpec::records)
        .containsExactly(1000L, 9000L, 7L);
    assertThat(workloads(
        "settings: {workload.distribution: uniform}, sweep: {workload.ycsb.requestdistribution: [latest, hotspot]}"))
        .extracting(each -> each.requests().distribution().settingName()).containsExactly("latest", "hotspot");
  }

  @Test
  void workloadWithoutACountTakesTheExperiments() throws IOException {
    Path file = Files.writeString(plans.directory().resolve("e.spec"), "readproportion=1\nupdateproportion=0");

    assertThat(workloads("settings: {workload.records: 500}", "workload.spec=" + file)).singleElement()
        .matches(each -> each.records() == 500 && each.mix().update() == 0);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      phases: [{name: max, rate: 500}] | max.rate
      phases: [max, {name: run, rate: 5, rateShare: 0.5}] | run.rateShare
      phases: [{name: max, seconds: 3}], settings: {max.seconds: 4} | max.seconds
      sweep: {engine.bitcask.segmentBytes: [1m, 8m]} | engine.bitcask.segmentBytes
      settings: {target: engine}, sweep: {cluster.writeQuorum: [1, 2]} | cluster.writeQuorum
      settings: {target: simulated, storage: mapped} | storage
      settings: {run.rateOf: reference} | run.rateOf
      settings: {run.extraSeconds: 5} | run.extraSeconds
      settings: {rate.base: 5} | rate.base
      settings: {cluster.quorum: sloppy, cluster.hintMinutes: 5} | cluster.hintMinutes
      sweep: {cluster.repairLeaves: [64, 4096]} | cluster.repairLeaves
      settings: {data.keep: true} | data.keep
      settings: {engines: bitcask} | designs
      settings: {run.repeats: 2}, repeats: 3 | run.repeats
      settings: {max.operations: 9, workload.overwrites: 2} | workload.overwrites
      settings: {workload.records: 5, workload.ycsb.recordcount: 6} | workload.ycsb.recordcount
      settings: {workload.spec: c}, sweep: {workload.update: [whole-record]} | workload.update
      settings: {cluster.eventLoops: 1}, faults: [kill node=1 at=1 for=1] | cluster.eventLoops
      sweep: {workload.ycsb.maxscanlength: [1, 2]} | maxscanlength
      sweep: {workload.ycsb.table: [a, b]} | workload.ycsb.table
      points: {p: {phases: [max], settings: {run.seconds: 3}}} | run.seconds
      points: {p: {settings: {run.repeats: 3}}} | run.repeats
      """)
  void ineffectiveKeyIsNamed(String fields, String key) throws IOException {
    assertThat(PlanText.lines(plans.of(leveled(fields))))
        .filteredOn(line -> line.matches(".*(no effect|applies, but).*"))
        .singleElement().asString().startsWith("notice: " + key + " ");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      sweep: {engines: [bitcask, wisckey]} | line 2: engines cannot vary within a run; list the engines under designs
      points: {p: {settings: {engines: bitcask}}} | line 2: engines cannot vary
      sweep: {data.dir: [ssd, hdd]} | line 2: data.dir cannot vary
      sweep: {run.repeats: [1, 2]} | line 2: run.repeats cannot vary
      sweep: {workload.records: [1], workload.ycsb.recordcount: [2]} | overridden by workload.records
      aliases: {n: {max.seconds: "{}"}}, sweep: {n: [1], max.seconds: [2]} | sweep of max.seconds would have no effect
      phases: [{name: run, seconds: 1}] | set run.rate
      phases: [run, max] | set run.rate
      points: {p: {phases: [run]}} | set run.rate
      settings: {run.rateShare: 0} | set run.rate
      settings: {engine.leveled.l0StopTrigger: 3} | line 2: engine.leveled: l0SlowdownTrigger is 20, above l0StopTrigger 3
      sweep: {engine.leveled.l0StopTrigger: [30, 3]} | above l0StopTrigger 3
      settings: {cluster.nodes: 1000} | line 2: cluster.nodes is 1,000, above the limit
      settings: {target: simulated, cluster.nodes: 1000} | above the limit
      settings: {max.inFlight: 9999999999} | line 2: max.inFlight is 9,999,999,999, above the limit
      settings: {cluster.replicas: 9999999999, cluster.level: all} | line 2: cluster.replicas is 9,999,999,999
      settings: {cluster.timeoutMillis: 9999999999} | line 2: cluster.timeoutMillis is 9,999,999,999
      settings: {cluster.nodes: 20}, sweep: {cluster.replicas: [3, 17]} | line 2: cluster.replicas is 17, outside
      sweep: {cluster.virtualNodes: [64, 8192]} | line 2: cluster.virtualNodes is 8192, outside
      settings: {target: simulated, cluster.maxRecordBytes: 2MiB} | line 2: cluster.maxRecordBytes is 2097152
      repeats: 9999999999 | line 2: run.repeats is 9,999,999,999, above the limit of 1,000
      """)
  void whatWouldBeMislabelledOrCannotRunIsRefused(String fields, String message) {
    plans.assertRefused(leveled(fields), message);
  }

  @Test
  void planRefusesTooLittleDiskAndCreatesNothing() throws IOException {
    Path data = plans.directory().resolve("new/data");
    Path file = Files.writeString(plans.directory().resolve("huge.yaml"), leveled(
        "settings: {target: engine, workload.ycsb.fieldlength: 100kB}, sweep: {workload.records: [1, 1000000000]}"));
    ExperimentRun run = new ExperimentRun(new Home(plans.directory()), "", System.out);

    assertThatThrownBy(() -> run.printPlan(file.toString(), Map.of("data.dir", data.toString())))
        .isInstanceOf(UserException.class).hasMessageContainingAll("data.dir", "1,000,023,000 MB of records");
    assertThat(data.getParent()).doesNotExist();
  }

  @Test
  void cellsAreCountedBeforeTheyAreExpanded() {
    String sweep = Stream.of("workload.seed", "max.seconds", "run.seconds", "max.inFlight", "run.inFlight",
        "load.inFlight").map(key -> key + ": [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]").collect(Collectors.joining(", "));

    plans.assertRefused(leveled("sweep: {" + sweep + "}"), "1,000,000 cells");
  }

  @Test
  void rescaledProportionIsNamed() throws IOException {
    String key = "workload.ycsb.readproportion";

    assertThat(plans.of(leveled("sweep: {" + key + ": [0.1, 0.9]}")).notices())
        .hasSize(2).first().asString()
        .isEqualTo("operation mix: asked for 10 % read, 50 % update, but the run has 16.67 % read, 83.33 % update");
    assertThat(plans.of(leveled("settings: {" + key + ": 0.9, workload.ycsb.updateproportion: 0.1}")).notices())
        .isEmpty();
    assertThat(plans.of(leveled("name: x"), key + "=0.9").notices()).isEmpty();
  }

  @Test
  void largeSweepIsCheckedOutOfOrderButRunsInOrder() throws IOException {
    List<String> values = IntStream.rangeClosed(1, 120).mapToObj(Integer::toString).toList();

    assertThat(Plans.values(plans.of(leveled("sweep: {max.seconds: " + values + "}")), "max.seconds"))
        .isEqualTo(values);
    assertThatThrownBy(() -> plans.of(leveled("sweep: {cluster.readQuorum: " + values + "}")))
        .hasMessageContaining("above cluster.replicas").hasMessageNotContaining("readQuorum is 4,");
  }

  /// A key, and the cells that read it.
  private record Key(String name, Predicate<PlannedCell> isRead) {}

  private static boolean has(PlannedCell cell, String key, String text) {
    return cell.configuration().text(key).equals(text);
  }

  private static final List<Key> KEYS = List.of(
      new Key("workload.records", _ -> true),
      new Key("workload.ycsb.fieldlength", _ -> true),
      new Key("max.seconds", _ -> true),
      new Key("max.rate", _ -> false),
      new Key("run.rate", cell -> cell.phases().size() == 2 && !has(cell, "run.arrival", "closed")),
      new Key("run.burst", cell -> cell.phases().size() == 2 && has(cell, "run.arrival", "burst")),
      new Key("cluster.virtualNodes", cell -> !has(cell, "target", "engine")),
      new Key("jvm.pauseMillis", cell -> has(cell, "jvm.gc", "g1")),
      new Key("engine.leveled.levelMultiplier", cell -> cell.design().equals("leveled")),
      new Key("engine.wisckey.levelMultiplier", cell -> cell.design().equals("wisckey")));

  /// Each place has its own value: 11 in settings, 12 and 13 in the two points, 14 on the command line. So a cell's
  /// value shows which place won.
  @Test
  void generatedExperimentsKeepTheRule() throws IOException {
    for (long seed : Seeds.of(400).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      boolean isSweep = random.nextBoolean();
      List<Key> fixed = KEYS.stream().filter(_ -> random.nextInt(3) == 0).toList();
      List<Key> given = KEYS.stream().filter(_ -> random.nextInt(5) == 0).toList();
      Key varied = KEYS.get(random.nextInt(KEYS.size()));
      String name = varied.name().equals("workload.records") && random.nextBoolean()
          ? "workload.ycsb.recordcount"
          : varied.name();
      String yaml = "designs: [" + pick(random, "leveled", "wisckey", "leveled, wisckey") + "]\nsettings: {"
          + fixed.stream().map(key -> key.name() + ": 11, ").collect(Collectors.joining())
          + "target: " + pick(random, "engine", "embedded", "simulated") + ", jvm.gc: " + pick(random, "g1", "z")
          + ", run.arrival: " + pick(random, "closed", "burst", "poisson") + "}\n"
          + (isSweep
              ? "sweep: {" + name + ": [12, 13], workload.spec: [a, b]}"
              : "points: {12: {settings: {" + name + ": 12}}, 13: {settings: {" + name + ": 13}, phases: ["
                  + pick(random, "max", "max, run") + "]}}");
      String[] arguments = given.stream().map(key -> key.name() + "=14").toArray(String[]::new);
      if (given.contains(varied)) {
        plans.assertRefused(yaml, name, arguments);
        continue;
      }
      ExperimentPlan plan = plans.of(yaml, arguments);
      String notices = plan.notices().stream().filter(line -> !line.contains(" nothing for ")).collect(Collectors.joining("\n"));
      for (Key key : Stream.of(fixed, given, List.of(varied)).flatMap(List::stream).toList()) {
        String context = "seed " + seed + ", " + key.name() + "\n" + yaml + "\n" + notices;
        Set<String> unread = new TreeSet<>(key.equals(varied) ? List.of("12", "13") : List.of());
        if (given.contains(key) || fixed.contains(key)) {
          unread.add(given.contains(key) ? "14" : "11");
        }
        for (PlannedCell cell : plan.cells()) {
          String expected =
              given.contains(key) ? "14" : key.equals(varied) ? cell.sweep().get(isSweep ? name : Goal.POINT) : "11";
          assertThat(cell.configuration().text(key.name())).as(context).isEqualTo(expected);
          if (key.isRead().test(cell)) {
            unread.remove(cell.configuration().text(key.name()));
          }
        }
        assertThat(notices.contains(key.name())).as(context).isEqualTo(!unread.isEmpty());
      }
    }
  }

  private static String pick(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
