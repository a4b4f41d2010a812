package org.rumbench.result;

import java.util.Arrays;
import java.util.Optional;

/// The names under which older runs stored the metric of a [Goal]. The names are stored; new runs store a [MetricSpec].
public enum GoalFigure {
  /// Operations of a phase that ended ok, per second.
  RATE("rate", true),
  /// Response time of one operation type of a phase, or of an [OperationGroup], p99.9, in nanoseconds.
  RESPONSE_P999("response-p999", true),
  /// Syncs of files over writes of a phase.
  SYNCS_PER_WRITE("syncs-per-write", true),
  /// Time to open the store again before the phase, in nanoseconds.
  OPEN_TIME("open-time", true),
  /// Bytes issued over bytes of client writes that the engine accepted, commit log included, over the work that designs are
  /// compared by ([Cell#comparable]); of older runs, over all bytes accepted.
  WRITE_AMPLIFICATION("engine-write", false),
  /// The same while loading, background work until settled included.
  LOAD_WRITE_AMPLIFICATION("engine-write-load", false),
  /// Measured write amplification over what the design's own cost model said.
  WRITE_OVER_FORECAST("write-over-forecast", false),
  /// Write amplification over the cost of cleaning a log.
  WRITE_OVER_CLEANING_COST("write-over-cleaning-cost", false),
  /// Allocated over live bytes after the same work, all background work done.
  SETTLED_SPACE("engine-space", false),
  /// Largest allocation of any replica over its live bytes, in the window of the mean space.
  PEAK_SPACE("engine-space-peak", false),
  /// Largest resident total of the engine's memory in the timeline after loading, in bytes.
  PEAK_MEMORY("memory-peak", false);

  private final String key;
  private final boolean isOfPhase;

  GoalFigure(String key, boolean isOfPhase) {
    this.key = key;
    this.isOfPhase = isOfPhase;
  }

  /// Name in experiment files, the same as in `summary.csv` where that has the figure too: `engine-write`.
  public String key() {
    return key;
  }

  /// The figure with that key, if there is one.
  public static Optional<GoalFigure> named(String key) {
    return Arrays.stream(values()).filter(each -> each.key.equals(key)).findFirst();
  }

  /// Whether it belongs to a phase; the others belong to the cell.
  public boolean isOfPhase() {
    return isOfPhase;
  }
}
