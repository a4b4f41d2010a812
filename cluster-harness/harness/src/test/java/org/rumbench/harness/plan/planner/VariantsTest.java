package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.LargeMachine;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.RepeatSeed;
import org.rumbench.harness.run.PlanText;

@ExtendWith(LargeMachine.class)
class VariantsTest {
  private static final String ON = "whatIf=true";
  private static final String TWO_DESIGNS = """
      designs: [leveled, wisckey]
      variants:
        large blocks: {engine.*.blockBytes: 32k}
        large memtable: {engine.leveled.memtableBytes: 8m}
      """;

  @TempDir
  private Path directory;

  private ExperimentPlan plan(String yaml, String... settings) throws IOException {
    return new Plans(directory).of(yaml, settings);
  }

  @Test
  void variantsFollowTheirDefaultsWhichStayAsTheyAre() throws IOException {
    String yaml = TWO_DESIGNS + "points: {small: {settings: {workload.records: 100}}, large: {designs: [wisckey]}}";

    ExperimentPlan plan = plan(yaml, ON);

    assertThat(plan.cells()).extracting(PlannedCell::id).containsExactly("leveled_point=small_r1",
        "leveled_point=small_what-if=large-blocks_r1", "leveled_point=small_what-if=large-memtable_r1",
        "wisckey_point=small_r1", "wisckey_point=small_what-if=large-blocks_r1",
        "wisckey_point=large_r1", "wisckey_point=large_what-if=large-blocks_r1");
    assertThat(plan.defaults().cells())
        .isEqualTo(plan(yaml, "workload.overwrites=12").cells().stream()
            .map(cell -> cell.with(Map.of("whatIf", "true"))).toList());
    assertThat(PlanText.lines(plan)).contains("variants of leveled: large blocks; large memtable")
        .contains("cells: 7, for 2 designs and 3 variants, 2 points, 1 repeat");
    assertThat(plan(yaml).notices()).contains("the variants run only with --what-if");
  }

  @Test
  void aVariantKeepsTheDataTheBudgetAndTheSeedOfEachRepeat() throws IOException {
    ExperimentPlan filled = plan(TWO_DESIGNS, ON, "workload.fillTree=true", "engines=leveled");
    ExperimentPlan automatic = plan(TWO_DESIGNS, ON, "memory.autoRatio=5", "run.repeats=2", "engines=leveled");

    assertThat(Plans.values(filled, "workload.records")).hasSize(3)
        .containsOnly(plan(TWO_DESIGNS, "workload.fillTree=true", "engines=leveled").base().text("workload.records"));
    assertThat(Plans.values(automatic, MemoryBudget.KEY)).hasSize(6).containsOnly("20");
    String second = Long.toString(RepeatSeed.of(1, 2));
    assertThat(Plans.values(automatic, "workload.seed")).containsExactly("1", "1", "1", second, second, second);
  }

  @Test
  void aVariantThatChangesNothingIsDroppedAndARecipeHasOnlyTheChanges() throws IOException {
    ExperimentPlan plan = plan("""
        designs: [leveled]
        settings: {engine.leveled.memtableBytes: 1m}
        variants:
          same: {engine.leveled.memtableBytes: 1024k, workload.seed: 1}
          blocks: {engine.leveled.memtableBytes: 1m, engine.*.blockBytes: 8k, engine.leveled.blockBytes: 32k}
        """, ON);

    assertThat(plan.cells()).hasSize(2);
    assertThat(plan.base().under("what-if.").values()).containsExactly("--set engine.leveled.blockBytes=32k");
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void variantsTakeTurnsWithTheirDefaultsUnlessTheyNeedItsRate() throws IOException {
    String yaml = TWO_DESIGNS + "settings: {storage: direct-reads, workload.records: 1000, jvm.heapMiB: 128}";

    assertThat(Turns.groups(plan(yaml, ON, "run.commonShare=0.3").cells())).singleElement()
        .matches(group -> group.isInTurns() && group.cells().size() == 5);
    List<Turns.Group> apart = Turns.groups(plan(yaml, ON, "run.rateShare=0.3").cells());
    assertThat(apart).extracting(Turns.Group::isInTurns).containsExactly(true, false);
    assertThat(apart.getFirst().cells()).noneMatch(PlannedCell::isVariant);
  }

  @Test
  void aDeclaredVariantOfASweptOptionIsSkippedAndRecordedAsSuch() throws IOException {
    ExperimentPlan plan = plan(Plans.leveled("sweep: {engine.*.blockBytes: [1k, 2k]}"), ON);

    assertThat(plan.notices()).anyMatch(each -> each.endsWith("is skipped: the experiment sweeps engine.*.blockBytes"));
    assertThat(Plans.values(plan, "engine.leveled.blockBytes")).containsOnly("1k", "2k");
    assertThat(plan.base().under("what-if.")).containsValue("skipped");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', value = {
      "{a: {workload.records: 5}} | line 2: a variant sets engine options",
      "{a: {engine.leveled.blockByte: 5}} | did you mean engine.leveled.blockBytes",
      "{a: {engine.leveled.levelMultiplier: 0}} | the variant 'a' of leveled cannot run",
      "{a: {}} | a variant needs settings",
      "{a: {workload.seed: 1}} | it sets what the default has",
      "{a: &s {workload.seed: 2}, b: *s, c: *s, d: *s, e: *s, f: *s, g: *s, h: *s, i: *s} | keep at most 8"})
  void aBadVariantIsRefused(String variants, String message) {
    new Plans(directory).assertRefused(Plans.leveled("variants: " + variants), message, ON);
  }

  @Test
  void anyLabelIsRefusedOrGivesCellsOfTheirOwn() throws IOException {
    SplittableRandom random = new SplittableRandom(91);
    String alphabet = "ab1 _=./<&×";
    for (int i = 0; i < 30; i++) {
      StringBuilder yaml = new StringBuilder("designs: [leveled]\nvariants:\n");
      for (int seed = 2; seed < 5; seed++) {
        yaml.append("  \"");
        random.ints(random.nextInt(4), 0, alphabet.length()).forEach(at -> yaml.append(alphabet.charAt(at)));
        yaml.append("\": {workload.seed: ").append(seed).append("}\n");
      }
      try {
        assertThat(plan(yaml.toString(), ON).cells()).extracting(PlannedCell::id).as(yaml.toString()).hasSize(4)
            .doesNotHaveDuplicates().allMatch(id -> id.matches("[\\w.=-]+"));
      } catch (UserException refused) {
        assertThat(refused).as(yaml.toString()).hasMessageContaining("x.yaml line ").hasMessageNotContaining("\n");
      }
    }
  }
}
