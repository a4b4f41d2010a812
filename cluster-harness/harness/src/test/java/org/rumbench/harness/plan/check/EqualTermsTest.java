package org.rumbench.harness.plan.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.ExplicitKeys;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.run.PlanText;
import org.rumbench.lsm.LsmFactory;
import org.rumbench.lsm.compaction.CompactionPolicy;

/// A plugin policy is compared on its rivals' terms, or the plan says where it is not.
class EqualTermsTest {
  private static final Path EXPERIMENTS = Path.of("../../workloads/experiments");
  private static final OptionSpec LEVEL = new OptionSpec("level1Bytes", OptionSpec.Kind.LONG, "8m", "size of level 1");

  @TempDir
  Path directory;

  private static final class Tiering extends LsmFactory {
    Tiering(OptionSpec own) {
      super("tiering", "a plugin", List.of(own), Map.of());
    }

    @Override
    protected CompactionPolicy policy(EngineOptions given) {
      return _ -> Optional.empty();
    }
  }

  private static ExperimentPlan plan(String experiment, OptionSpec own, Map<String, String> given) {
    List<EngineFactory> designs = Stream.concat(Engines.all().stream(), Stream.of(new Tiering(own))).toList();
    return ExperimentPlan.of(ExperimentFile.find(experiment, EXPERIMENTS), given, designs);
  }

  @Test
  void aPluginGetsTheSharedSizesOfAnExperimentAndANoticeOfASweepThatMissesIt() {
    ExperimentPlan plan = plan("compaction-design-space", LEVEL, Map.of("engines", "tiering,size-tiered"));

    assertThat(Plans.values(plan, "engine.tiering.memtableBytes")).containsOnly("256k");
    assertThat(plan.notices()).filteredOn(line -> line.contains("tiering")).containsExactly(
        "the sweep of sizeRatio changes nothing for tiering: it sets none of its options",
        "tiering keeps its default of l0SlowdownTrigger, l0StopTrigger, unlike its rivals; engine.*.OPTION sets an "
            + "option for all");
    assertThat(plan.notices()).noneMatch(line -> line.contains("changes nothing for size-tiered"));
  }

  @Test
  void aSharedOptionThatLabelsCellsCannotBeOverriddenInSilence() throws IOException {
    String head = "name: x\nquestion: q\ndesigns: [leveled, bitcask]\nphases: [max]\n";
    String sweep = Files.writeString(directory.resolve("s.yaml"), head + "sweep: {engine.*.memtableBytes: [64k, 256k]}")
        .toString();
    String points = Files.writeString(directory.resolve("p.yaml"), head + "points:\n"
        + "  a: {settings: {engine.*.memtableBytes: 64k}}\n  b: {settings: {engine.*.memtableBytes: 8m}}").toString();

    assertThatThrownBy(() -> plan(sweep, LEVEL, Map.of("engine.leveled.memtableBytes", "2m")))
        .hasMessageContaining("would have no effect");
    assertThatThrownBy(() -> plan(points, LEVEL, Map.of("engine.*.memtableBytes", "1m")))
        .hasMessageContaining("the points a and b would then run the same");
    assertThat(plan(points, LEVEL, Map.of("engine.*.memtableBytes", "1m", "points", "a")).notices())
        .contains("engine.*.memtableBytes applies, but not each of its values: a point's value is overridden by --set");
    assertThat(plan(points, LEVEL, Map.of()).notices())
        .containsExactly("the points change nothing for bitcask: they set none of its options");
  }

  @Test
  void aSharedOptionIsCheckedAsTypedAndNeverSetsNamesakes() {
    assertThatThrownBy(() -> plan("tour", LEVEL, Map.of("engine.*.memtableBytes", "abc")))
        .hasMessageStartingWith("--set engine.*.memtableBytes");
    assertThatThrownBy(() -> plan("tour", LEVEL, Map.of("engines", "universal,lazy-leveled", "engine.*.sizeRatio", "4")))
        .hasMessageContaining("only share a name");
  }

  @Test
  void aSizeScalesWithTheBudgetIfItSaysSoAndGetsANoticeIfItSaysNothing() {
    Map<String, String> given = Map.of("engines", "tiering,leveled", "target", "engine", "memory.budgetMiB", "32");
    ExperimentPlan scaled = plan("quickstart", LEVEL.scaledWithBudget(), given);
    ExperimentPlan fixed = plan("quickstart", LEVEL.fixed(), given);
    ExperimentPlan old = plan("quickstart", LEVEL, given);

    assertThat(scaled.base().text("engine.tiering.level1Bytes"))
        .isEqualTo(scaled.base().text("engine.leveled.baseLevelBytes")).isEqualTo("16384k");
    assertThat(List.of(fixed, old)).allMatch(plan -> plan.base().text("engine.tiering.level1Bytes").equals("8m"));
    assertThat(List.of(scaled, fixed)).flatExtracting(ExperimentPlan::notices).noneMatch(line -> line.contains("scale"));
    assertThat(old.notices()).anyMatch(line -> line.startsWith("tiering does not scale level1Bytes with the memory budget"));
    assertThat(plan("quickstart", new OptionSpec("tableBytes", OptionSpec.Kind.LONG, "2m", ""), given).base()
        .text("engine.tiering.tableBytes")).as("an older plugin's size that scaled by its name").isEqualTo("4096k");
  }

  @Test
  void aDesignsOwnOptionWinsWithinALayerAndAHigherLayerWinsOverBoth() throws IOException {
    String yaml = "{designs: [leveled, size-tiered, bitcask], settings: {engine.*.memtableBytes: 1m, "
        + "engine.leveled.memtableBytes: 3m}}";
    ExperimentPlan file = new Plans(directory).of(yaml);
    ExperimentPlan set = new Plans(directory).of(yaml, "engine.*.memtableBytes=4m");

    assertThat(file.base().texts()).containsEntry("engine.leveled.memtableBytes", "3m")
        .containsEntry("engine.size-tiered.memtableBytes", "1m").containsEntry("engine.universal.memtableBytes", "2m");
    assertThat(set.base().texts()).containsEntry("engine.leveled.memtableBytes", "4m")
        .containsEntry("engine.size-tiered.memtableBytes", "4m");
    assertThat(List.of(file, set)).flatExtracting(ExperimentPlan::notices).isEmpty();
    assertThat(ExplicitKeys.of(file, Map.of())).contains("engine.size-tiered.memtableBytes");
    assertThat(PlanText.lines(file))
        .anyMatch(line -> line.matches("unequal options: .*memtableBytes 3m \\(leveled\\), 1m \\(size-tiered\\).*"));
    assertThat(PlanText.lines(new Plans(directory).of(yaml, "engine.leveled.memtableBytes=1024k")))
        .noneMatch(line -> line.contains("memtableBytes"));
  }

  @Test
  void aSharedOptionCanBeSweptAndIsCheckedForEachDesign() throws IOException {
    Plans plans = new Plans(directory);
    ExperimentPlan plan = plans.of("{designs: [leveled, bitcask], sweep: {engine.*.memtableBytes: [1m, 2m]}}");

    assertThat(Plans.values(plan, "engine.leveled.memtableBytes")).containsOnly("1m", "2m");
    assertThat(plan.notices()).singleElement().asString().contains("changes nothing for bitcask");
    assertThat(plans.of("{designs: [bitcask]}", "engine.*.memtableBytes=1m").notices()).singleElement().asString()
        .startsWith("engine.*.memtableBytes has no effect");
    plans.assertRefused(Plans.leveled(""), "did you mean engine.*.memtableBytes?", "engine.*.memtableByte=1m");
    plans.assertRefused(Plans.leveled(""), "memtableBytes is 'big'", "engine.*.memtableBytes=big");
  }
}
