package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.ClusterCosts;
import org.rumbench.analysis.metric.DrainedThroughput;
import org.rumbench.analysis.metric.Footprint;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Intervals;
import org.rumbench.analysis.metric.LoadInterval;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricFamily;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.metric.RateBounds;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.analysis.recorded.RecordedPlan;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.warning.DriverTime;
import org.rumbench.analysis.warning.FreeTime;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Layer;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;
import org.rumbench.result.SpaceUse;

/// The sentences below a table, on how to read its values.
final class TableNotes {
  private TableNotes() {}

  /// For a [DesignTable].
  static List<String> ofDesigns(ValueTable table) {
    RunRecord run = table.rivals().run();
    return Stream.concat(general(run, table).stream(), blindUpdates(run).stream()).toList();
  }

  /// For a [WorkloadTable]. `workloads` is its run without the points that only load.
  static List<String> ofWorkloads(ValueTable table, RunRecord workloads) {
    List<Metric> metrics = table.metrics();
    List<Cell> cells = table.rivals().run().cells().stream().filter(Cell::isComplete).toList();
    boolean hasLoad = cells.stream().anyMatch(WorkloadTable::isLoadAlone);
    List<String> notes = new ArrayList<>(List.of("Lower is better unless stated."));
    if (metrics.stream().anyMatch(Metric::isTimed)
        && cells.stream().noneMatch(cell -> cell.isSimulated() || cell.hasEmulatedDisk())) {
      notes.add("Times are measured.");
    }
    boolean isDistinct = workloads.experiment().hasDistinctRows();
    if (!isDistinct && cells.stream().anyMatch(AgedStore::isPrepared)) {
      notes.add("The amplification of " + (hasLoad ? "" : "the load and of ") + "overwrites comes from the prepared "
          + "stores: one engine per design, without the cluster. It does not hold for inserts into an aged store.");
    }
    if (!isDistinct && metrics.stream().anyMatch(Metric::isLatency)
        && cells.stream().anyMatch(AgedStore::hardlyWritesInRun)
        && table.undecidedPairs().noneMatch(pair -> pair.obstacle() == Obstacle.FEW_COMPACTIONS)) {
      notes.add("With under 10 % writes, the tails of gets depend on which compactions they happen to meet.");
    }
    if (cells.stream().filter(WorkloadTable::isLoadAlone).flatMap(cell -> cell.phases().stream())
        .anyMatch(load -> load.settleSeconds() == null)) {
      notes.add("This older run omits the load's pending compactions.");
    }
    if (cells.stream().anyMatch(TableNotes::hasPeakOfSum)) {
      notes.add("Older peaks are those of all nodes together.");
    }
    notes.addAll(table.notes());
    notes.addAll(isDistinct ? conditions(workloads, table) : general(workloads, table));
    notes.add(departures(cells, isDistinct));
    notes.add(Headlines.hasBinding(table.rivals().summaries(), metrics) ? Headlines.BINDING : "");
    return notes.stream().filter(note -> !note.isEmpty()).toList();
  }

  private static List<String> general(RunRecord run, ValueTable table) {
    return Stream.concat(conditions(run, table).stream(), remarks(run, table).stream()).toList();
  }

  /// What the values mean.
  private static List<String> conditions(RunRecord run, ValueTable table) {
    List<Metric> metrics = table.metrics();
    List<CellSummary> summaries = table.rivals().summaries();
    List<String> notes = new ArrayList<>();
    List<String> phases = metrics.stream().filter(Metric::isLatency).map(OfferedRate::phaseOf).distinct().toList();
    // Those rows have their rates.
    boolean hasRates = table.hasDesignsAcross() && run.experiment().hasDistinctRows();
    for (String phase : hasRates ? List.<String>of() : phases) {
      OfferedRate.common(summaries, phase).ifPresent(rate -> notes.add(String.format(Locale.ROOT,
          "Latency%s is at %,.0f op/s offered.", phases.size() == 1 ? "" : " in phase " + phase, rate)));
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && run.cells().stream().anyMatch(Cell::isSimulated)) {
      notes.add("Simulated times are modelled, not measured.");
    }
    StaleReads.slowLinks(run, metrics).ifPresent(notes::add);
    if (metrics.stream().anyMatch(Metric::isTimed) && run.cells().stream().anyMatch(Cell::hasEmulatedDisk)) {
      String dilation = run.provenance().configuration().getOrDefault("device.dilation", "1");
      notes.add(dilation.equals("1")
          ? "Times are measured on an emulated disk."
          : "Times are measured on an emulated disk that is " + dilation + " times slower, and divided by that, which "
              + "hides CPU time, locks and pauses.");
    }
    if (metrics.stream().filter(metric -> metric.family() == MetricFamily.LADDER_RATE)
        .anyMatch(metric -> summaries.stream().anyMatch(each -> RateBounds.of(metric, each).isPresent()))) {
      notes.add(RateBounds.NOTE);
    }
    if (metrics.stream().anyMatch(metric -> metric.key().equals(LoadInterval.KEY))) {
      notes.add("The saturation throughput estimates the request rate that would keep the disk fully busy.");
    }
    if (metrics.stream().anyMatch(Saturation::includes)) {
      notes.add("Throughput is the rate that keeps the disk busy.");
    }
    if (Stream.of(Metric.MAX_THROUGHPUT, Metric.LOAD_THROUGHPUT).map(Saturation::of)
        .anyMatch(metric -> run.cells().stream().anyMatch(cell -> Saturation.isUnlimited(metric, cell)))) {
      notes.add("Where the disk is no limit, no throughput is given: only the real clock can show that of the CPU.");
    }
    if (metrics.stream().anyMatch(Metric::isTimed) && Footprint.isCached(run)) {
      notes.add(Footprint.CACHED);
    }
    ClusterCosts.note(run, metrics).ifPresent(notes::add);
    if (metrics.stream().anyMatch(metric -> metric.family() == MetricFamily.SCAN_READS)
        && run.cells().stream().anyMatch(cell -> cell.comparable(Layer.CLUSTER).isPresent())) {
      notes.add("Reads per scan are summed over the replicas.");
    }
    DrainedThroughput.note(metrics).ifPresent(notes::add);
    if (metrics.stream().anyMatch(metric -> metric.unit().equals("op/s"))) {
      DriverTime.sentence(run).ifPresent(notes::add);
    }
    if (metrics.stream().anyMatch(Metric::isTimed)) {
      new FreeTime(run).note().ifPresent(notes::add);
    }
    return notes;
  }

  /// Why values are not compared, and for which data they hold.
  private static List<String> remarks(RunRecord run, ValueTable table) {
    List<Metric> metrics = table.metrics();
    List<String> notes = new ArrayList<>();
    List<PairVerdict> uncompared =
        table.ranked().filter(Value::isUncompared).flatMap(value -> value.verdicts().stream()).toList();
    if (uncompared.stream().anyMatch(pair -> pair.obstacle() == Obstacle.NEEDS_REPEATS)) {
      notes.add("Some values are not compared: " + Obstacle.NEEDS_REPEATS.reason() + ".");
    }
    List<Value> ranked = table.ranked().toList();
    table.values().filter(value -> value.isUncompared() && !ranked.contains(value))
        .flatMap(value -> value.verdicts().stream()).filter(pair -> !pair.isCompared()).findFirst()
        .ifPresent(pair -> notes.add("Peaks with ? are not compared" + ofPeak(pair, uncompared)));
    if (uncompared.stream().anyMatch(PairVerdict::lacksMetric)) {
      notes.add("Memory per key is not compared for a design that may keep its index in a cache.");
    }
    if (table.rows().stream().anyMatch(row -> row.design().equals(ValueTable.FLOOR))) {
      notes.add("The no-op engine stores nothing.");
    }
    if (metrics.stream().anyMatch(metric -> !metric.isTimed() && Intervals.METRICS.contains(metric))) {
      Footprint.scope(run).ifPresent(notes::add);
    }
    return notes;
  }

  private static boolean hasPeakOfSum(Cell cell) {
    SpaceUse space = cell.space();
    return space != null && space.replicaPeak() == null && Metric.CLUSTER_SPACE_PEAK.of(cell).isPresent();
  }

  /// A reason that the note on other values gives is not repeated.
  private static String ofPeak(PairVerdict pair, List<PairVerdict> others) {
    boolean isStated = Stream.of(List.of(pair), others)
        .allMatch(pairs -> pairs.stream().anyMatch(each -> each.obstacle() == Obstacle.NEEDS_REPEATS));
    return isStated ? " either." : ": " + pair.reason() + ".";
  }

  /// Empty without blind updates. The puts of a trace have no other meaning.
  private static Optional<String> blindUpdates(RunRecord run) {
    boolean isBlind =
        RecordedPlan.facts(run).traces().isEmpty() && run.cells().stream().anyMatch(TableNotes::hasBlindUpdates);
    return Optional.of("Results are for blind updates" + extent(run.cells()) + ".").filter(_ -> isBlind);
  }

  private static String extent(List<Cell> cells) {
    return cells.stream().filter(TableNotes::hasUpdates).allMatch(TableNotes::hasBlindUpdates)
        ? ""
        : " at some points";
  }

  private static boolean hasBlindUpdates(Cell cell) {
    return hasUpdates(cell) && cell.workload().updateMode().equals("whole-record");
  }

  /// The overwrites that age a store are not the workload's.
  private static boolean hasUpdates(Cell cell) {
    return !AgedStore.isAgeing(cell) && cell.phases().stream().filter(Phase::isMeasured)
        .flatMap(phase -> phase.operations().stream())
        .anyMatch(count -> count.operation().equals("UPDATE") && count.ok() > 0);
  }

  /// Where the run is not what YCSB's own client would do.
  private static String departures(List<Cell> cells, boolean isBrief) {
    List<String> clauses = new ArrayList<>();
    if (cells.stream().anyMatch(TableNotes::hasBlindUpdates)) {
      clauses.add((isBrief ? "updates are blind" : "blind updates write the whole record without reading it")
          + extent(cells));
    }
    if (cells.stream().anyMatch(AgedStore::isAged)) {
      clauses.add(isBrief ? "stores are aged" : "each store is first aged by overwrites");
    }
    return clauses.isEmpty() ? "" : "Unlike in YCSB, " + String.join(", and ", clauses) + ".";
  }
}
