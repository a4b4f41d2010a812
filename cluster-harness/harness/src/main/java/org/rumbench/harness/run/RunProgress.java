package org.rumbench.harness.run;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.harness.cell.Batch;
import org.rumbench.harness.cell.LiveFigures;
import org.rumbench.harness.cell.TimeForecast;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;

/// What a run is doing, in one line: the cell with its phase and present figures, and about how long the rest takes. Any
/// thread.
final class RunProgress {
  private final LongSupplier nanos;
  private TimeLeft timeLeft;
  private Map<String, String> labels = Map.of();
  private int cells;
  private String subject = "";
  private LiveFigures figures = LiveFigures.begin(TimeForecast.START);
  private boolean isBrief;
  private boolean isInCell;
  private @Nullable CellScript script;
  private boolean isSideBySide;
  /// By the id of each cell that runs side by side on the real clock.
  private final Map<String, Double> speedups = new HashMap<>();
  /// By phase, the seconds that the cells which wait for their turns have yet to measure, all together.
  private final SequencedMap<String, Double> waitingSeconds = new LinkedHashMap<>();
  private int waitingCells;

  /// Before a run is planned; `nanos` is the wall's clock.
  RunProgress(LongSupplier nanos) {
    this.nanos = nanos;
    this.timeLeft = new TimeLeft(List.of(), _ -> 1, nanos);
  }

  /// Whether the permanent lines leave cells and turns to `--details`.
  synchronized void setBrief(boolean isOn) {
    isBrief = isOn;
  }

  synchronized boolean isBrief() {
    return isBrief;
  }

  /// How the permanent lines name a cell.
  synchronized String nameOf(PlannedCell cell) {
    if (!isBrief) {
      return cell.id();
    }
    String point = Cell.pointName(cell.sweep());
    point = labels.getOrDefault(point, point);
    return cell.design() + (point.isEmpty() ? "" : ", " + point)
        + (cell.repeat() == 1 ? "" : ", repeat " + cell.repeat());
  }

  /// The permanent line before the phases that cells run in turns.
  synchronized String turnsHeading() {
    return isBrief ? "[all] measured alternately, so that machine noise affects all designs alike" : "[in turns]";
  }

  /// The points have these words, by name.
  synchronized void onLabels(Map<String, String> byName) {
    labels = Map.copyOf(byName);
  }

  /// The cells of these batches are going to run side by side.
  synchronized void onBatches(List<Batch> batches) {
    speedups.putAll(TimeForecast.speedups(batches));
  }

  /// These cells are going to run, in this order.
  synchronized void onPlan(List<PlannedCell> planned) {
    timeLeft = new TimeLeft(planned, this::speedupOf, nanos);
    cells = (int) planned.stream().filter(cell -> cell.role() == PlannedCell.Role.MEASURE).count();
  }

  private double speedupOf(PlannedCell cell) {
    return speedups.getOrDefault(cell.id(), 1.0);
  }

  /// Something other than a cell goes on; empty: nothing that anybody waits for.
  synchronized void onWork(String words) {
    subject = words;
    isInCell = false;
  }

  /// A cell begins: that of a number, from 1, or the floor, of number 0 or the one after the last.
  synchronized void onCell(int number, PlannedCell cell) {
    subject = number == 0 || number > cells ? "[no-op engine]" : "[" + number + "/" + cells + "] " + cell.design();
    isInCell = true;
    script = cell.script();
    isSideBySide = speedups.containsKey(cell.id());
    figures = LiveFigures.begin(TimeForecast.START);
    timeLeft.onCell(number, cell);
  }

  /// The present cell has warmed up, and measures later.
  synchronized void onWaitingForTurns(PlannedCell cell) {
    Map<String, Double> forecast = TimeForecast.phases(cell);
    cell.phases().forEach(phase -> waitingSeconds.merge(phase.name(), forecast.getOrDefault(phase.name(), 0.0), Double::sum));
    waitingCells++;
  }

  /// A round begins after so many, of which `clean` were undisturbed. `planned` is 0 if the cells end the phase.
  synchronized void onRound(PhasePlan phase, int rounds, int clean, int planned) {
    double turnSeconds = Turns.TURN_NANOS / 1e9;
    double left = planned == 0
        ? waitingSeconds.getOrDefault(phase.name(), 0.0) - waitingCells * rounds * turnSeconds
        : waitingCells * turnSeconds * Math.min(planned - clean, 1.5 * planned - rounds);
    double later = waitingSeconds.sequencedKeySet().stream().dropWhile(name -> !name.equals(phase.name())).skip(1)
        .mapToDouble(name -> waitingSeconds.getOrDefault(name, 0.0)).sum();
    onWork(String.format(Locale.ROOT, "[all]  %s, %.0f s each%s  about %s left", PhaseNames.of(phase.name()),
        rounds * turnSeconds, rounds == clean ? "" : ", " + (rounds - clean) + " of " + rounds + " rounds disturbed",
        TimeForecast.text(Math.max(0, left) + later + timeLeft.secondsOfLaterCells())));
  }

  /// The cells that took turns have ended.
  synchronized void onTurnsEnded() {
    waitingSeconds.clear();
    waitingCells = 0;
  }

  /// The present cell has sent its figures.
  synchronized void onFigures(LiveFigures latest) {
    if (isInCell) {
      figures = latest;
      timeLeft.onPhase(latest.phase(), latest.share());
    }
  }

  /// The line as of now; empty when there is nothing to wait for.
  synchronized String line() {
    double waiting = waitingSeconds.values().stream().mapToDouble(Double::doubleValue).sum();
    return isInCell
        ? subject + "  " + phase() + rates() + "  about " + TimeForecast.text(timeLeft.seconds() + waiting)
            + " left"
        : subject;
  }

  private String phase() {
    Optional<CellScript> method = Optional.ofNullable(script);
    return method.filter(CellScript::agesForOthers).isPresent() && figures.phase().equals(Phase.WARM_UP)
        ? String.format(Locale.ROOT, "ageing, %.0f %%", 100 * figures.share())
        : method.flatMap(each -> each.nameOf(figures.phase())).orElse(PhaseNames.of(figures.phase()));
  }

  private String rates() {
    if (figures.isSettling()) {
      return ", settling";
    }
    if (figures.share() == 0 || isSideBySide) {
      return "";
    }
    String p99 = figures.p99Nanos() == 0 || !LatencySummary.supports(figures.operationsPerSecond(), 0.99)
        ? ""
        : "  p99 " + RunText.time(figures.p99Nanos());
    return String.format(Locale.ROOT, "  %,d op/s%s", figures.operationsPerSecond(), p99);
  }
}
