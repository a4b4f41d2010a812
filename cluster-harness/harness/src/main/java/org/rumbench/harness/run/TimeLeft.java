package org.rumbench.harness.run;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.plan.method.PlannedCell;

/// About how long a run still takes: the phase that is on by its own pace, the others by their forecast, put right by how
/// long phases of the same name took before. One owner.
final class TimeLeft {
  /// Before this share of a phase is done, its pace says too little.
  private static final double LEAST_SHARE = 0.05;

  private final List<SequencedMap<String, Double>> cells;
  private final List<PlannedCell> planned;
  private final ToDoubleFunction<PlannedCell> speedup;
  private final LongSupplier nanos;
  private final Map<String, Pace> paces = new HashMap<>();
  private SequencedMap<String, Double> present = new LinkedHashMap<>();
  private int number;
  private boolean wasAgeing;
  private boolean isSideBySide;
  private String phase = TimeForecast.START;
  private long beginNanos;
  private double phaseSeconds;
  private double share;

  /// What phases of one name took and what their forecasts were.
  private record Pace(double seconds, double forecastSeconds) {
    Pace plus(Pace other) {
      return new Pace(seconds + other.seconds, forecastSeconds + other.forecastSeconds);
    }
  }

  /// For all cells of a run, none of which has begun; `nanos` is the wall's clock. `speedup` is above 1 for those that
  /// run side by side.
  TimeLeft(List<PlannedCell> cells, ToDoubleFunction<PlannedCell> speedup, LongSupplier nanos) {
    this.planned = List.copyOf(cells);
    this.speedup = speedup;
    this.cells = cells.stream().map(TimeForecast::phases).toList();
    this.nanos = nanos;
  }

  /// A cell begins: that of a number, from 1, or one before them all, of number 0.
  void onCell(int number, PlannedCell cell) {
    this.number = number;
    if (wasAgeing != cell.script().agesForOthers()) {
      wasAgeing = !wasAgeing;
      paces.clear(); // The pace of a bare engine says little about a cluster.
    }
    isSideBySide = speedup.applyAsDouble(cell) > 1;
    present = TimeForecast.phases(cell);
    begin(TimeForecast.START);
  }

  /// The cell has done a share of a phase, the same as before or the next.
  void onPhase(String name, double done) {
    if (!name.equals(phase)) {
      // What the floor takes says nothing of the others. A cell that runs side by side began before its place.
      if (number > 0 && !isSideBySide) {
        paces.merge(phase, new Pace(pastSeconds(), present.getOrDefault(phase, 0.0)), Pace::plus);
      }
      begin(name);
    }
    if (done > share && done >= LEAST_SHARE) {
      share = done;
      phaseSeconds = pastSeconds() / done;
    }
  }

  private void begin(String name) {
    phase = name;
    beginNanos = nanos.getAsLong();
    phaseSeconds = expectedSeconds(name, present);
    share = 0;
  }

  private double pastSeconds() {
    return (nanos.getAsLong() - beginNanos) / 1e9;
  }

  /// Until the last cell has ended.
  double seconds() {
    double left = Math.max(0, phaseSeconds - pastSeconds());
    for (String name : present.reversed().keySet()) {
      if (name.equals(phase)) {
        break;
      }
      left += expectedSeconds(name, present);
    }
    return left + secondsOfLaterCells();
  }

  /// Of the cells after the present one.
  double secondsOfLaterCells() {
    double left = 0;
    for (int index = number; index < cells.size(); index++) {
      SequencedMap<String, Double> cell = cells.get(index);
      for (String name : cell.keySet()) {
        left += expectedSeconds(name, cell) / speedup.applyAsDouble(planned.get(index));
      }
    }
    return left;
  }

  private double expectedSeconds(String name, Map<String, Double> cell) {
    double forecast = cell.getOrDefault(name, 0.0);
    Pace pace = paces.get(name);
    return pace == null || pace.forecastSeconds == 0 ? forecast : forecast * pace.seconds / pace.forecastSeconds;
  }
}
