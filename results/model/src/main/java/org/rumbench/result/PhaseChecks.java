package org.rumbench.result;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/// The operations, latencies, events and marks of one cell's phases, against the stored histograms.
final class PhaseChecks {
  /// Share of the target rate below which a phase is overloaded.
  private static final double TARGET_SHARE = Phase.SUSTAINED_FRACTION;

  /// The same over the few seconds before a fault, in which a random schedule may ask for less than its mean.
  private static final double SHARE_BEFORE_FAULT = 0.95;

  /// What histogram buckets may add to a sum of service times.
  private static final double BUCKET_ERROR = 2e-3;

  private final Path directory;
  private final Cell cell;
  private final String place;
  private final Findings findings;

  PhaseChecks(Path directory, Cell cell, String place, Findings findings) {
    this.directory = directory;
    this.cell = cell;
    this.place = place;
    this.findings = findings;
  }

  void run() {
    Set<String> names = new HashSet<>();
    for (Phase phase : cell.phases()) {
      String where = place + " phases " + phase.name();
      findings.check(names.add(phase.name()), Relation.REFERENCE, where, "the phase occurs twice");
      checkLatencies(phase, where);
      checkOperations(phase, where);
      checkBackground(phase, where);
    }
    for (Event event : cell.events()) {
      findings.check(event.endSeconds() >= event.beginSeconds(), Relation.RANGE, place + " events " + event.kind(),
          "ends at " + event.endSeconds() + " s, before its start at " + event.beginSeconds() + " s");
    }
    if (cell.isComplete()) {
      checkMarks();
      checkEventFile();
    }
  }

  /// A cell that died may have written the file once more than its record.
  private void checkEventFile() {
    if (RunArchive.isSummary(directory)) {
      return;
    }
    List<EventSum> stored = cell.eventSums();
    try {
      findings.check(stored == null || stored.equals(EventFile.sums(EventFile.of(directory, cell))),
          Relation.EVENT_COUNT, place + " eventSums", "they are not the sums of " + cell.id() + EventFile.SUFFIX);
    } catch (IOException e) {
      findings.add(Relation.FILE, cell.id() + EventFile.SUFFIX, "cannot be read: " + e.getMessage());
    }
  }

  private void checkOperations(Phase phase, String where) {
    findings.equal(phase.offeredOperations(), phase.operations().stream().mapToLong(OperationCount::offered).sum(),
        Relation.OPERATION_SUM, where + " offeredOperations", "the sum of the outcomes");
    Double rate = Ratio.of((double) phase.okOperations(), phase.durationSeconds());
    phase.latency("UPDATE_GET", LatencyKind.PROBE).ifPresent(reads ->
        findings.equal(phase.updateReads(), reads.count(), Relation.HISTOGRAM_COUNT, where + " updateReads",
            "the count of the histogram of UPDATE_GET"));
    Long inTime = phase.answeredInWindow();
    findings.check(inTime == null || inTime <= answered(phase), Relation.RANGE,
        where + " answeredInWindow", "more than were answered at all");
    phase.operations().forEach(each -> findings.check(each.successful() <= each.ok() + each.absent(), Relation.RANGE,
        where + " operations " + each.operation() + " correctNotFound", "exceeds notFound plus early"));
    checkStaleness(phase.staleness(), where + " staleness");
    findings.close(phase.achievedOperationsPerSecond(), rate == null ? Double.valueOf(0) : rate, Relation.OPERATION_SUM,
        where + " achievedOperationsPerSecond", "ok operations over durationSeconds");
  }

  private void checkStaleness(@Nullable Staleness staleness, String where) {
    if (staleness == null) {
      return;
    }
    long judged = staleness.sinceWrite().stream().mapToLong(StalenessStep::judgedReads).sum();
    long stale = staleness.sinceWrite().stream().mapToLong(StalenessStep::staleReads).sum();
    findings.check(staleness.staleReads() <= staleness.judgedReads() && judged <= staleness.judgedReads()
            && stale <= staleness.staleReads()
            && staleness.sinceWrite().stream().allMatch(step -> step.staleReads() <= step.judgedReads()),
        Relation.RANGE, where, "a part is more than the whole");
  }

  private void checkLatencies(Phase phase, String where) {
    for (OperationCount operation : phase.operations()) {
      findings.check(operation.successful() == 0 || phase.latencies().stream().anyMatch(each ->
              each.operation().equals(operation.operation()) && each.kind() != LatencyKind.PROBE),
          Relation.HISTOGRAM_COUNT, where + " " + operation.operation(), "operations without a histogram");
    }
    for (LatencySummary latency : phase.latencies()) {
      String line = where + " latencies " + latency.operation() + " " + latency.kind();
      checkAgainstLog(directory, latency, line, findings);
      if (latency.kind() != LatencyKind.PROBE) {
        long ok = phase.operations().stream()
            .filter(each -> each.operation().equals(latency.operation()))
            .mapToLong(OperationCount::successful)
            .sum();
        findings.equal(ok, latency.count(), Relation.HISTOGRAM_COUNT,
            where + " operations " + latency.operation() + " ok", "the count of the " + latency.kind() + " histogram");
      }
      if (latency.kind() == LatencyKind.SERVICE) {
        phase.latency(latency.operation(), LatencyKind.RESPONSE).ifPresent(response ->
            findings.check(latency.meanNanos() * latency.count()
                    <= response.meanNanos() * response.count() * (1 + BUCKET_ERROR),
                Relation.SERVICE_WITHIN_RESPONSE, line, "total service time is above the total response time"));
      }
    }
  }

  /// Compares the figures of a summary with the histogram log that it names.
  static void checkAgainstLog(Path directory, LatencySummary latency, String where, Findings findings) {
    if (RunArchive.isSummary(directory)) {
      return;
    }
    Histogram histogram;
    try {
      histogram = HistogramLog.read(StoredRun.file(directory, latency.file()));
    } catch (IOException e) {
      findings.add(Relation.FILE, where, String.valueOf(e.getMessage()));
      return;
    }
    LatencySummary stored = LatencySummary.of(latency.operation(), latency.kind(), histogram, latency.file());
    String meaning = "that of " + latency.file();
    findings.equal(latency.count(), stored.count(), Relation.HISTOGRAM_COUNT, where + " count", meaning);
    findings.close(latency.meanNanos(), stored.meanNanos(), Relation.PERCENTILE, where + " meanNanos", meaning);
    percentile(latency.p50Nanos(), stored.p50Nanos(), where + " p50Nanos", meaning, findings);
    percentile(latency.p90Nanos(), stored.p90Nanos(), where + " p90Nanos", meaning, findings);
    percentile(latency.p99Nanos(), stored.p99Nanos(), where + " p99Nanos", meaning, findings);
    percentile(latency.p999Nanos(), stored.p999Nanos(), where + " p999Nanos", meaning, findings);
    percentile(latency.p9999Nanos(), stored.p9999Nanos(), where + " p9999Nanos", meaning, findings);
    percentile(latency.maxNanos(), stored.maxNanos(), where + " maxNanos", meaning, findings);
  }

  private static void percentile(long value, long stored, String where, String meaning, Findings findings) {
    findings.equal(value, stored, Relation.PERCENTILE, where, meaning);
  }

  private void checkBackground(Phase phase, String where) {
    Background stored = phase.background();
    Background counted = Background.ofSums(cell.eventTotals(), phase.name());
    count(stored.flushes(), counted.flushes(), where + " background.flushes");
    count(stored.compactions(), counted.compactions(), where + " background.compactions");
    count(stored.merges(), counted.merges(), where + " background.merges");
    count(stored.collections(), counted.collections(), where + " background.collections");
    count(stored.stalls(), counted.stalls(), where + " background.stalls");
    count(stored.gcPauses(), counted.gcPauses(), where + " background.gcPauses");
  }

  private void count(long stored, long counted, String where) {
    findings.equal(stored, counted, Relation.EVENT_COUNT, where, "the number of events");
  }

  private void checkMarks() {
    boolean isOverloaded = cell.phases().stream().anyMatch(phase -> isOverloaded(cell, phase));
    findings.check(isOverloaded == cell.hasMark(MarkKind.OVERLOADED), Relation.MARK, place + " marks OVERLOADED",
        isOverloaded ? "missing though a target rate was not met" : "present though every target rate was met");
    findings.check(!cell.hasLedger() || cell.phase(Phase.WARM_UP).isEmpty() || cell.amplification(Layer.ENGINE, Phase.WARM_UP).isPresent(),
        Relation.AMPLIFICATION, place + " amplifications", "missing for the warm-up");
    // Older runs have NOT_STEADY for either kind, and no warning for a drift that was shown to be under a quarter.
    boolean isShownSteady = cell.closedLoop().map(Phase::steadyRate).filter(SteadyRate::isSteady).isPresent();
    Marks.ofRate(cell).filter(_ -> !isShownSteady).ifPresent(due -> findings.check(
        cell.hasMark(due.kind()) || cell.hasMark(MarkKind.NOT_STEADY), Relation.MARK,
        place + " marks " + due.kind(), "missing though throughput was not steady"));
    boolean isQuiet = isWithoutBackground(cell);
    findings.check(isQuiet == cell.hasMark(MarkKind.NO_BACKGROUND), Relation.MARK, place + " marks NO_BACKGROUND",
        isQuiet ? "missing though no background work was seen" : "present though background work was seen");
  }

  /// Whether a phase of a cell was overloaded. The effect of a declared fault on the rate is a result, so such a phase
  /// is judged by the time before the fault.
  static boolean isOverloaded(Cell cell, Phase phase) {
    Optional<OutageStage> before = before(cell, phase);
    Double target = phase.targetOperationsPerSecond();
    if (!cell.hasFaultIn(phase)) {
      return isOverloaded(phase) && !cell.ranSideBySide();
    }
    // The target of a ramp or a trace is its mean, which says nothing about the seconds before the fault.
    if (before.isEmpty() || target == null || phase.arrival().matches("ramp|recorded")) {
      return false;
    }
    long seconds = before.get().endSecond() - before.get().beginSecond();
    double asked = target * seconds;
    return before.get().okOperations() < SHARE_BEFORE_FAULT * asked - 3 * Math.sqrt(asked);
  }

  private static Optional<OutageStage> before(Cell cell, Phase phase) {
    FaultOutcome faults = cell.faults();
    return faults == null
        ? Optional.empty()
        : faults.outages().stream().filter(outage -> outage.phase().equals(phase.name()))
            .flatMap(outage -> outage.stage(StageKind.BEFORE).stream()).findFirst();
  }

  /// Whether a phase answered less than 99 % of what was asked in the time in which it was asked; that a key is absent
  /// is an answer too. Older runs do not say how many answers were late, and are judged by the time of the last answer.
  static boolean isOverloaded(Phase phase) {
    Double target = phase.targetOperationsPerSecond();
    Long inTime = phase.answeredInWindow();
    if (target != null && inTime != null) {
      return inTime < TARGET_SHARE * phase.offeredOperations();
    }
    return target != null
        && answered(phase) < TARGET_SHARE * target * phase.durationSeconds();
  }

  private static long answered(Phase phase) {
    return phase.operations().stream().mapToLong(each -> each.ok() + each.absent()).sum();
  }

  /// Whether no measured phase saw background work, although the engine reports such work.
  static boolean isWithoutBackground(Cell cell) {
    boolean isTold = !cell.hasMark(MarkKind.OWN_COUNTERS)
        || cell.phases().stream().anyMatch(phase -> phase.background().work() > 0);
    boolean onlyCounts = cell.isComplete() && cell.phases().stream().noneMatch(Phase::isMeasured);
    return isTold && !onlyCounts && cell.phases().stream()
        .filter(Phase::isMeasured)
        .allMatch(phase -> phase.background().work() == 0);
  }
}
