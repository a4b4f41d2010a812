package org.rumbench.study.ladder;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.rumbench.result.AgedStore;

/// What a step did to the stores. Older runs recorded none of it.
///
/// @param backlogGrowth      the rise of the compaction backlog, over the live data; NaN if the step could not show it
/// @param missedWrites       replica writes that were refused or expired, or whose outcome is unknown
/// @param space              mean allocated bytes over the live data; NaN if unknown
/// @param largestCompactions how many of the design's largest began on a node; NaN if unknown
/// @param utilisation        the used fraction of a modelled disk; NaN if unknown
record StepLoad(
    double backlogGrowth, double missedWrites, double space, double largestCompactions, double utilisation) {
  /// Each starts the name of an observation, which ends with the step's.
  static final String BACKLOG = "backlogGrowth.";
  static final String MISSED = "missedWrites.";
  static final String SPACE = "space.";
  static final String COMPACTIONS = "largestCompactions.";

  private static final double MAX_BACKLOG_GROWTH = 0.1;
  /// A backlog that levels off above this fraction of the live data is held there by throttling.
  private static final double MAX_PLATEAU = 0.5;
  private static final int MIN_SECONDS = 6;
  private static final double MIN_OVERWRITES = 0.3;

  static StepLoad of(String step, Map<String, Double> observations) {
    return new StepLoad(
        observations.getOrDefault(BACKLOG + step, Double.NaN), observations.getOrDefault(MISSED + step, 0.0),
        observations.getOrDefault(SPACE + step, Double.NaN), observations.getOrDefault(COMPACTIONS + step, Double.NaN),
        DiskLoad.utilisation(step, observations));
  }

  /// A backlog is a sawtooth, so this compares its troughs in the thirds of a step that wrote `overwrites` times the
  /// records. `backlog` has a fraction of the live data for each second. One that only rose to a low plateau, or only
  /// at the end, is at the limit: sustained, but not clearly.
  static double growth(List<Double> backlog, double overwrites) {
    int count = backlog.size();
    if (count < MIN_SECONDS) {
      return overwrites == 0 ? 0 : Double.NaN;
    }
    double first = Collections.min(backlog.subList(0, count / 3));
    double middle = Collections.min(backlog.subList(count / 3, count - count / 3));
    double last = Collections.min(backlog.subList(count - count / 3, count));
    if (overwrites < AgedStore.SETTLED_OVERWRITES && middle <= first && last - first > MAX_BACKLOG_GROWTH) {
      return Double.NaN; // One large compaction can span the last third of a short step.
    }
    boolean hasLevelledOff = last - middle < MAX_BACKLOG_GROWTH / 2 && last < MAX_PLATEAU;
    // The last third can lie between two troughs.
    boolean roseOnlyAtEnd = middle - first < MAX_BACKLOG_GROWTH / 2 && middle < MAX_PLATEAU;
    double growth = hasLevelledOff || roseOnlyAtEnd ? Math.min(last - first, MAX_BACKLOG_GROWTH) : last - first;
    boolean wroteTooLittle = overwrites > 0 && overwrites < MIN_OVERWRITES;
    return wroteTooLittle && growth <= MAX_BACKLOG_GROWTH ? Double.NaN : growth;
  }

  /// The growth of a step that could not finish: not sustained, but clearly so only if its backlog showed it.
  static double aboveLimit(double growth) {
    return growth > MAX_BACKLOG_GROWTH ? growth : Math.nextUp(MAX_BACKLOG_GROWTH);
  }

  /// Whether the backlog grew by more than `times` its limit.
  boolean hasGrowingBacklog(double times) {
    return backlogGrowth > times * MAX_BACKLOG_GROWTH;
  }
}
