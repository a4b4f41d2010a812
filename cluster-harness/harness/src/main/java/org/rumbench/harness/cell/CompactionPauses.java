package org.rumbench.harness.cell;

import java.util.List;
import java.util.function.Consumer;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.SimulatedTarget;
import org.rumbench.result.BlockInterval;
import org.rumbench.workload.Driver;

/// Pauses the driver at even intervals until compaction has caught up. Otherwise a design that takes writes quickly
/// would merge later, and so write less and store more than at a rate that it can sustain. One owner.
final class CompactionPauses implements AutoCloseable {
  private static final int PAUSES_PER_OVERWRITE = 100;
  /// Limits the cost of the pauses of a small store.
  private static final int MIN_WRITES_PER_PAUSE = 50;
  private static final int MIN_PAUSES_PER_BLOCK = 8;
  /// Most of a compaction falls into a pause, and so does the peak of the space.
  private static final int PEAK_SAMPLES_PER_LOOK = 10;

  private final Driver driver;
  private final MeasuredTarget target;
  private final Sampler sampler;
  private final CellTime.Repetition peakSampling;
  private Consumer<List<NodeSample>> observer = _ -> {};
  private final boolean isSimulated;
  private volatile boolean isWaiting;
  /// Whether a pause without a backlog is left out.
  private boolean skipsIdle;
  private boolean hasBacklog;
  private double operationsPerPause;
  private long leftOperations;
  private long leftPauses;

  CompactionPauses(Driver driver, CellStage stage, Sampler sampler) {
    this.driver = driver;
    this.target = stage.target();
    this.sampler = sampler;
    this.isSimulated = target instanceof SimulatedTarget;
    this.peakSampling = stage.time().every(target.lookNanos() / PEAK_SAMPLES_PER_LOOK, 0, () -> {
      if (isWaiting) {
        sampler.samplePeaks();
      }
    });
  }

  /// The pauses in each block of the steps of one kind; 0 if they write nothing, or have too few operations.
  static long perBlock(CellScript script, CellScript.Kind kind) {
    List<CellScript.Step> steps = script.steps(kind);
    double pauses =
        Math.min(PAUSES_PER_OVERWRITE * script.overwrites(kind), CellScript.writes(steps) / MIN_WRITES_PER_PAUSE);
    long perBlock = Math.max(MIN_PAUSES_PER_BLOCK, Math.round(pauses / BlockInterval.BLOCKS));
    return pauses == 0 || CellScript.operations(steps) < BlockInterval.BLOCKS * perBlock ? 0 : perBlock;
  }

  /// Spreads the pauses over the steps of one kind, the last at their end. Each ends with a sample for `onSample`.
  void plan(CellScript script, CellScript.Kind kind, Consumer<List<NodeSample>> onSample) {
    observer = onSample;
    // Draining the requests in flight would cap the throughput of a log. A real engine may not report its backlog.
    skipsIdle = isSimulated && kind == CellScript.Kind.LOAD;
    leftOperations = CellScript.operations(script.steps(kind));
    leftPauses = BlockInterval.BLOCKS * perBlock(script, kind);
    operationsPerPause = leftOperations / (double) leftPauses;
    resume();
  }

  /// Drops the pauses that are still planned.
  void cancel() {
    leftPauses = 0;
    resume();
  }

  /// Whether the driver waits for [#pause]. It goes on by itself where a pause is left out.
  boolean isDue() {
    if (skipsIdle && !hasBacklog && driver.isPausing()) {
      hasBacklog = Overheads.debt(target.sample()) > 0;
      if (!hasBacklog) {
        resume();
      }
    }
    return driver.isPaused();
  }

  /// Waits for compaction, and lets the driver go on.
  void pause() {
    isWaiting = true;
    target.awaitCompaction();
    isWaiting = false;
    observer.accept(sampler.sampleSpace());
    resume();
  }

  private void resume() {
    hasBacklog = false;
    if (leftPauses == 0) {
      driver.pauseAfter(Long.MAX_VALUE);
      return;
    }
    long operations = Math.round(leftOperations - (leftPauses - 1) * operationsPerPause);
    leftOperations -= operations;
    leftPauses--;
    driver.pauseAfter(operations);
  }

  @Override
  public void close() {
    peakSampling.close();
  }
}
