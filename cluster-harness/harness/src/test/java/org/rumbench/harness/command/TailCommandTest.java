package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.TailCommand;
import org.rumbench.analysis.answer.TailStep;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The `tail-latency` commands that `advise` and `run` print can be planned, and have the user's conditions.
@Tag("deep")
class TailCommandTest {
  private static final Path CHECKOUT = Path.of("../..");
  private static final String START = "./rumbench run tail-latency";

  /// The options of `run`.
  static final class Typed {
    @Mixin
    SetupOptions setup = new SetupOptions();

    @Option(names = "--set")
    Map<String, String> set = new LinkedHashMap<>();
  }

  private static Map<String, String> settings(String options) {
    String[] words = options.replace("'", "").strip().split(" +", -1);
    Typed typed = CommandLine.populateCommand(new Typed(), words);
    Map<String, String> settings = new TreeMap<>(typed.setup.settings());
    settings.putAll(typed.set);
    return settings;
  }

  private static ExperimentPlan plan(String experiment, String options) {
    return PlannedRun.of(experiment, CHECKOUT.resolve("workloads/experiments"), settings(options)).plan();
  }

  private static String pick(SplittableRandom random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /// Options that `run` and `advise` share.
  private static String conditions(SplittableRandom random, String design) {
    List<String> options = new ArrayList<>(List.of(
        "--workload " + pick(random, "a", "b", "c", "d", "f", "a --reads 30%", "b --zipf 0.8"),
        pick(random, "", "--value-bytes 300", "--value-bytes 4000", "--set workload.ycsb.fieldlength=50"),
        pick(random, "", "--key-bytes 100"),
        pick(random, "", "--set durability=synced"),
        pick(random, "", "--replicas 1", "--read-quorum 1 --write-quorum 3")));
    if (!design.equals("bitcask")) {
      options.add(pick(random, "", "--set engine.*.blockBytes=16k", "--compression 4 --set engine.*.compression=zstd"));
    }
    return String.join(" ", options).replaceAll(" +", " ").strip();
  }

  private static void assertKeeps(String command, String conditions, String design, String source) {
    ExperimentPlan planned = plan(TailCommand.EXPERIMENT, command.substring(START.length()));
    Configuration check = planned.base();
    Configuration wanted = plan("quickstart", conditions + " --engines " + design).base();
    WorkloadSpec workload = WorkloadSettings.workload(check);
    WorkloadSpec wantedWorkload = WorkloadSettings.workload(wanted);

    assertThat(planned.designs()).as(source).containsExactly(design);
    assertThat(workload.shape()).as(source).usingRecursiveComparison().isEqualTo(wantedWorkload.shape());
    assertThat(workload.requests()).as(source).isEqualTo(wantedWorkload.requests());
    assertThat(workload.keyBytes()).as(source).isEqualTo(wantedWorkload.keyBytes());
    for (OperationType type : OperationType.values()) {
      assertThat(workload.mix().shareOf(type)).as(source).isEqualTo(wantedWorkload.mix().shareOf(type));
    }
    // A check has only the nodes that survive the loss of one.
    int survivors = command.contains("rate.base") ? check.intOf("cluster.nodes") : Integer.MAX_VALUE;
    for (String key : List.of("cluster.replicas", "cluster.writeQuorum")) {
      assertThat(check.intOf(key)).as("%s of %s", key, source).isEqualTo(Math.min(survivors, wanted.intOf(key)));
    }
    String own = "engine." + design;
    for (String key : List.of("durability", "cluster.readQuorum", own + ".blockBytes", own + ".compression")) {
      assertThat(check.texts().get(key)).as("%s of %s", key, source).isEqualTo(wanted.texts().get(key));
    }
  }

  @Test
  void theCheckOfAnAdviceHasItsConditions() {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    int checked = 0;
    for (int round = 0; checked < Integer.getInteger("rounds", 8); round++) {
      assertThat(round).as("questions without a check, -Dseed=" + seed).isLessThan(10 * (checked + 3));
      String design = pick(random, "leveled", "size-tiered", "bitcask", "wisckey");
      String conditions = conditions(random, design);
      String device = pick(random, "gp3", "single-queue", "nvme", "sata", "hdd");
      String question = "advise %s --set engines=%s --device %s --total-data %s --total-rate %d --memory %s".formatted(
          conditions, design, device, pick(random, "20GB", "500GB"), random.nextInt(50, 10_000),
          pick(random, "8GiB", "64GiB"));
      String answer = AdviseOutput.output(0, question);
      String source = "-Dseed=" + seed + " " + question + "\n" + answer;
      if (answer.contains(START)) {
        String command = answer.substring(answer.indexOf(START));
        assertThat(command).as(source).contains("--device " + device, "--set rate.base=");
        assertKeeps(command, conditions, design, source);
        checked++;
      } else {
        assertThat(answer).as(source).containsAnyOf("No simulation can check this", "nothing for a simulation");
      }
    }
  }

  @Test
  void theStepAfterARunHasItsConditions(@TempDir Path directory) throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    for (int round = 0; round < Integer.getInteger("rounds", 3); round++) {
      String design = round == 0 ? "leveled" : pick(random, "size-tiered", "bitcask", "wisckey");
      String conditions = round > 0
          ? conditions(random, design)
          : "--workload b --key-bytes 100 --compression 4 --set engine.*.compression=zstd --set durability=synced";
      Path out = directory.resolve("run" + round);
      String line = "run " + conditions + " --engines " + design + " --data 1MB --rate 100 --seconds 1 --out " + out
          + " --set target=simulated --set max.seconds=1 --set workload.overwrites=0.1 --set workload.ageing=0";
      PublishedRunTest.assertStatus(0, CHECKOUT, line.split(" ", -1));
      TailCommand step = TailStep.of(RunStore.load(out).record()).orElseThrow();

      assertKeeps(step.text(), conditions, design, "-Dseed=" + seed + " " + line + "\n" + step.text());
    }
  }
}
