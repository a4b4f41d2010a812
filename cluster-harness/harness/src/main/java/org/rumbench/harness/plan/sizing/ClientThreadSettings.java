package org.rumbench.harness.plan.sizing;

import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.TraceSettings;

/// The independent client threads of a bare engine, and what they exclude.
public final class ClientThreadSettings {
  static final int MAX_COUNT = 1_024;
  /// Their number.
  public static final Key<Long> COUNT = Key.positive("clientThreads", 1,
      "independent clients of a single engine in the measured phases, each with a phase's inFlight; "
          + "they share its rate")
      .atMost(MAX_COUNT).onlyOn(TargetKind::isBare);
  /// The threads to which a single client hands its reads instead.
  public static final Key<Long> READ_THREADS = Key.count("readThreads", 0,
      "threads for the gets and scans of a single engine, and so the queue depth of its reads; 0: the driver's thread, "
          + "which always writes").atMost(255).onlyOn(TargetKind::isBare);

  private ClientThreadSettings() {}

  /// Whether there are several.
  public static boolean areOn(Configuration settings) {
    return settings.target().isBare() && COUNT.in(settings) > 1;
  }

  /// Empty unless several clients write. It names RocksDB only if that is among the `designs` of the run.
  public static String notice(PlannedCell cell, List<String> designs) {
    if (!haveWrites(cell)) {
      return "";
    }
    return haveSerialRocksdbWrites(cell, designs)
        ? RunAnswer.ONE_WRITER
        : "client threads write one at a time, so only reads scale with the cores";
  }

  /// Whether several clients write, and RocksDB is among the `designs` of the run.
  public static boolean haveSerialRocksdbWrites(PlannedCell cell, List<String> designs) {
    return haveWrites(cell)
        && designs.stream().map(cell.configuration()::baseOf).anyMatch(design -> design.startsWith("rocksdb-"));
  }

  private static boolean haveWrites(PlannedCell cell) {
    return areOn(cell.configuration()) && PhaseWork.measuresWrites(cell.configuration(), cell.phases());
  }

  public static void check(Configuration settings) {
    if (areOn(settings)) {
      Key<Long> cause = Concurrency.THREADS.isOn(settings) ? Concurrency.THREADS : COUNT;
      cause.needs(!READ_THREADS.isOn(settings), READ_THREADS + "=0");
      unmetNeed(settings).ifPresent(need -> cause.needs(false, need));
    }
  }

  /// What the set-up lacks for client threads, if anything.
  static Optional<String> unmetNeed(Configuration settings) {
    if (TraceSettings.isOn(settings)) {
      return Optional.of(
          "a generated workload on a single engine; replay a trace with " + READ_THREADS + ", or on a cluster");
    }
    return StudyPlan.all(settings).filter(study -> !study.needs().isEmpty() || study.ownPhase() != null).findFirst()
        .map(study -> study.key().name() + " to be off");
  }
}
