package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.store.Store;

/// The plans of a design that `engine.NAME.design` names.
class NamedDesignPlanTest {
  @TempDir
  private Path directory;

  private static List<PlannedCell> cells(String experiment, String settings) {
    Map<String, String> given = new HashMap<>();
    Stream.of(settings.split(" ", -1)).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
    return PlannedRun.of(experiment, PinnedPlans.EXPERIMENTS, given).plan().cells();
  }

  /// All that a cell runs with, without the names of its design.
  private static List<Object> terms(PlannedCell cell) {
    Map<String, String> options = cell.configuration().under("engine." + cell.design() + ".");
    options.remove("design");
    Map<String, String> others = new HashMap<>(cell.configuration().texts());
    others.keySet().removeIf(key -> key.startsWith("engine"));
    return List.of(options, others, cell.script(), cell.phases(), JvmMemory.localMib(cell));
  }

  @ParameterizedTest
  @CsvSource({
      "tour, bitcask, workload.records=3000000 workload.ycsb.fieldlength=1",
      "ycsb-suite, bitcask, points=a",
      "queue, wisckey, run.repeats=1",
      "time-series, wisckey, run.repeats=1"})
  void itHasTheMemoryTheOptionsAndThePointsOfItsBase(String experiment, String base, String settings) {
    List<PlannedCell> named = cells(experiment, settings + " engines=mine engine.mine.design=" + base);

    assertThat(named).isNotEmpty().allMatch(cell -> cell.design().equals("mine")).map(NamedDesignPlanTest::terms)
        .isEqualTo(cells(experiment, settings + " engines=" + base).stream().map(NamedDesignPlanTest::terms).toList());
  }

  @Test
  void itsOptionsAndThoseThatTheUserSetsForItsBaseStayApart() {
    Map<String, String> settings = cells("queue", "engines=wisckey,mine engine.mine.design=wisckey "
        + "engine.wisckey.segmentBytes=2m engine.mine.tableBytes=256k").getFirst().configuration().texts();

    assertThat(settings).containsAllEntriesOf(Map.of(
        "engine.wisckey.segmentBytes", "2m", "engine.mine.segmentBytes", "1m",
        "engine.wisckey.tableBytes", "128k", "engine.mine.tableBytes", "256k"));
  }

  @Test
  void aNameOfTheFileTakesNoneOfTheFilesOptionsForItsBase() throws IOException {
    Path file = Files.writeString(directory.resolve("named.yaml"), """
        designs: [wisckey, mine]
        settings:
          engine.mine.design: wisckey
          engine.wisckey.collectDeadShare: 0.4
        """);

    assertThat(cells(file.toString(), "run.repeats=1").getFirst().configuration().texts())
        .containsEntry("engine.wisckey.collectDeadShare", "0.4")
        .containsEntry("engine.mine.collectDeadShare", "0.25");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      engine.mine.design=wiskey    | engine.mine.design: unknown engine 'wiskey'; known: bitcask,
      engine.leveled.design=wisckey | engine.leveled.design: the name leveled is taken; choose another
      engine.floor.design=wisckey  | engine.floor.design: the name floor is taken; choose another
      engine.a/b.design=wisckey    | engine.a/b.design: a design's name has up to 40 lower-case letters
      engine.gc-0.4.design=wisckey | engine.gc-0.4.design: a design's name has up to 40 lower-case letters
      """)
  void aWrongNameOrBaseIsRefusedInOneLine(String setting, String message) {
    assertThatThrownBy(() -> cells("tour", setting)).isInstanceOf(UserException.class)
        .hasMessageStartingWith(message).hasMessageNotContaining("\n");
  }

  @Test
  void aDirectoryDoesNotOpenWithAnotherBaseUnderItsName() {
    Store.open("mine", directory, Map.of("engine.mine.design", "bitcask")).close();

    assertThatThrownBy(() -> Store.open("mine", directory, Map.of("engine.mine.design", "leveled")).close())
        .hasMessageContaining("has a store with engine.mine.design=bitcask, not leveled");
    Store.open("mine", directory, Map.of("engine.mine.design", "bitcask")).close();
  }

  /// A method that the interface gains would otherwise keep its default without anybody noticing.
  @Test
  void itPassesOnEveryQuestionToItsBase() {
    EngineFactory named = Engines.named("mine", Map.of("engine.mine.design", "leveled"));

    assertThat(Stream.of(named.getClass().getMethods()).filter(Method::isDefault).map(Method::getName))
        .containsExactly("withLibrary");
  }
}
