package org.rumbench.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.PinnedPlans;

/// A built-in experiment that headlines write or space amplification counts it in a steady state. The test is here
/// because this module has all engines.
@Tag("deep")
@EnabledIfSystemProperty(named = "os.name", matches = "Linux")
class SteadyExperimentsTest {
  private static final String AMPLIFICATION =
      "(engine|cluster|table)-(write|space).*|frontier\\..*|parity\\.table-write";

  /// These cannot be planned here, and are never steady.
  private static final Map<String, String> UNPLANNED = Map.of(
      "cassandra", "an external cluster cannot wait for compaction without a flush",
      "replay", "the trace decides every write");
  private static final Map<String, String> EXCEPTIONS = Map.ofEntries(
      Map.entry("delete-cost", "it follows the space of a loaded store through one mass delete"),
      Map.entry("design-map", "its study ages the store in one phase, and counts the next"),
      Map.entry("devices", "it asks about read latency, and flags its amplification as unsettled"),
      Map.entry("engines-vs-rocksdb", "it asks about speed; its paced points overwrite in phases of their own"),
      Map.entry("frontier", "its study ages the store in one phase, and counts the next"),
      Map.entry("gc-pressure", "it asks for the space under a closed loop, in which GC competes with the writer"),
      Map.entry("larger-than-memory", "its many small records are overwritten once, and flagged as unsettled"),
      Map.entry("queue", "it overwrites nothing, and counts while its records are replaced three times or more"),
      Map.entry("range-crossover", "it scans a store as it was loaded"),
      Map.entry("reproduce", "each point has the fixed work of a published result"),
      Map.entry("table-pick", "its data grow, so it has no steady state"),
      Map.entry("unsorted-vs-rocksdb", "it asks about speed; its paced point overwrites in a phase of its own"),
      Map.entry("ycsb-suite", "the load and C overwrite nothing, and D and E grow"));

  @Test
  void onlyTheNamedExceptionsAreNotSteady() {
    List<String> notSteady = ExperimentFile.known(PinnedPlans.EXPERIMENTS).stream()
        .filter(name -> !UNPLANNED.containsKey(name))
        .map(name -> ExperimentFile.find(name, PinnedPlans.EXPERIMENTS))
        .filter(file -> headlines(file).anyMatch(key -> key.matches(AMPLIFICATION)) && !isSteady(file))
        .map(ExperimentFile::name)
        .toList();

    assertThat(notSteady).containsExactlyInAnyOrderElementsOf(EXCEPTIONS.keySet());
  }

  private static Stream<String> headlines(ExperimentFile file) {
    return Stream.concat(
        file.figures().isEmpty() ? Headlines.DEFAULT.stream().map(Metric::key) : file.figures().stream(),
        Stream.ofNullable(file.answer()).flatMap(answer -> answer.metrics().stream()));
  }

  private static boolean isSteady(ExperimentFile file) {
    return ExperimentPlan.of(file, Map.of(), Engines.all()).cells().stream()
        .filter(cell -> cell.role() == PlannedCell.Role.MEASURE)
        .allMatch(cell -> cell.script().isSteady());
  }
}
