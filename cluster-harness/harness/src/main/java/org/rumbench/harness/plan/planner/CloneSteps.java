package org.rumbench.harness.plan.planner;

import java.util.List;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.plan.method.CellScript.Step;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.WriteMix;
import org.rumbench.workload.RequestDistribution;
import org.rumbench.workload.WorkloadSpec;

/// The steps of a cell that starts from a prepared store, besides the reads on its replicas that fill their caches.
record CloneSteps(Configuration settings, WorkloadSpec spec) {
  private static final double COUNTED_GETS_PER_RECORD = 0.1;
  private static final long MIN_COUNTED_GETS = 40_000;
  /// These give the disk time of a get within about 2 %, which is enough to choose a rate.
  private static final long GAUGING_GETS = 10_000;
  /// So that the inserts of a small store stay few.
  private static final long MAX_GETS_PER_RECORD = 3;
  /// Of the records, by the inserts that precede the warming.
  private static final double MAX_GROWTH = 0.1;
  /// File reads change with each compaction, so a workload that writes counts them for longer.
  private static final int WRITING_FACTOR = 2;

  /// Uncounted operations of the workload. Writes replace cached files, so they go on until the cache is renewed.
  List<Step> load() {
    double cachedRecords = MemoryBudget.bytes(settings) / (double) spec.meanRecordBytes();
    double gets = CommonRate.SATURATION.in(settings) ? GAUGING_GETS : MIN_COUNTED_GETS;
    Step warming = new Step(Kind.CACHE_WARMING, spec.mix(), operations(Math.max(gets, writes() ? cachedRecords : 0)));
    long inserts = (long) Math.min(cachedRecords, MAX_GROWTH * spec.records());
    return readsItsInserts() && inserts > 0
        ? List.of(new Step(Kind.INSERTS, WriteMix.withoutReads(spec.mix()), inserts), warming)
        : List.of(warming);
  }

  /// The popular records of such a workload lie side by side in new files, where the ageing has scattered them.
  private boolean readsItsInserts() {
    RequestDistribution keys = spec.requests().distribution();
    return WriteMix.growsSlowly(spec)
        && (keys == RequestDistribution.LATEST || keys == RequestDistribution.EXPONENTIAL);
  }

  /// The operations whose reads are counted. A cell without closed loops counts those of its latency phase instead,
  /// which is as long as its design needs.
  List<Step> warmUp() {
    long operations = operations(Math.max(MIN_COUNTED_GETS, COUNTED_GETS_PER_RECORD * spec.records()));
    return CommonRate.SATURATION.in(settings)
        ? List.of()
        : List.of(new Step(Kind.READS, spec.mix(), (writes() ? WRITING_FACTOR : 1) * operations));
  }

  private boolean writes() {
    return !WriteMix.hasFewWrites(spec.mix());
  }

  /// So many cost as much as these gets.
  private long operations(double gets) {
    double bounded = Math.min(gets, (double) MAX_GETS_PER_RECORD * spec.records());
    return (long) Math.ceil(bounded / PhaseWork.costInGets(spec, spec.mix()));
  }
}
