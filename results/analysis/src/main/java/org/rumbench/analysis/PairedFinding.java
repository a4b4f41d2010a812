package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.rumbench.result.MarkCause;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseTurns;
import org.rumbench.result.RunRecord;

/// The ratios of a run whose cells took turns, and what they say in words.
public final class PairedFinding {
  /// With more, the sentence only counts the pairs.
  private static final int MAX_CLAUSES = 5;
  /// The least difference in throughput that counts.
  private static final double MAX_FREE_SHARE = 0.05;

  private final RunRecord run;
  private final List<CellSummary> summaries;
  private final SequencedMap<Metric, List<PairedRatio>> ratios = new LinkedHashMap<>();

  /// In these metrics and the headline metrics, as far as they are paired. Each p99 brings its p95, which a short phase
  /// can more often decide.
  public PairedFinding(RunRecord run, List<Metric> metrics) {
    this.run = run;
    this.summaries = CellSummary.of(run);
    Stream.concat(metrics.stream(), Headlines.of(run).stream()).flatMap(PairedFinding::withP95).distinct()
        .filter(metric -> run.cells().stream().anyMatch(cell -> metric.pairedValue(cell).isPresent()))
        .forEach(metric -> ratios.put(metric, pairs(metric)));
    ratios.values().removeIf(List::isEmpty);
  }

  private static Stream<Metric> withP95(Metric metric) {
    String phase = Objects.requireNonNullElse(metric.spec().phase(), Phase.RUN);
    UnaryOperator<Metric> inPhase = each -> phase.equals(Phase.RUN) ? each : each.in(phase);
    if (metric.equals(inPhase.apply(Metric.READ_P99))) {
      return Stream.of(inPhase.apply(Metric.READ_P95), metric);
    }
    return metric.equals(inPhase.apply(Metric.WRITE_P99))
        ? Stream.of(inPhase.apply(Metric.WRITE_P95), metric)
        : Stream.of(metric);
  }

  /// Each design against its baseline, or without baselines against every other; and each against itself at other points.
  private List<PairedRatio> pairs(Metric metric) {
    Map<String, String> baselines = RunAnswer.baselines(run);
    List<PairedRatio> pairs = new ArrayList<>();
    for (int i = 0; i < summaries.size(); i++) {
      for (int j = 0; j < summaries.size(); j++) {
        CellSummary reference = summaries.get(i);
        CellSummary subject = summaries.get(j);
        boolean isAsked = subject.sweep().equals(reference.sweep())
            ? (baselines.isEmpty() ? i < j : reference.design().equals(baselines.get(subject.design())))
            : i < j && subject.design().equals(reference.design());
        if (isAsked) {
          PairedRatio.of(metric, subject, reference).ifPresent(pairs::add);
        }
      }
    }
    return pairs;
  }

  /// By metric; empty if no cells took turns.
  public SequencedMap<Metric, List<PairedRatio>> ratios() {
    return ratios;
  }

  /// A sentence for each metric: the pairs that are decided, and how close the others are.
  String sentences() {
    List<String> sentences = new ArrayList<>();
    ratios.forEach((metric, pairs) -> {
      List<CellSummary> paired = pairs.stream().flatMap(pair -> Stream.of(pair.subject(), pair.reference())).toList();
      List<CellSummary> atThesePoints = summaries.stream()
          .filter(summary -> paired.stream().anyMatch(each -> each.sweep().equals(summary.sweep()))).toList();
      String scope = atThesePoints.size() == summaries.size()
          ? ""
          : " with " + RunFinding.list(atThesePoints.stream().map(CellSummary::pointName).distinct().toList());
      sentences.add(sentence(metric, scope, pairs));
      List<String> stalled =
          pairs.stream().flatMap(pair -> pair.stalled().stream()).map(PairedFinding::name).distinct().toList();
      if (!stalled.isEmpty()) {
        sentences.add("One stall decides the " + Headlines.noun(metric) + " of " + RunFinding.list(stalled) + ".");
      }
      atThesePoints.stream().filter(summary -> paired.stream().noneMatch(each -> each.name().equals(summary.name())))
          .forEach(summary -> sentences.add("No verdict in " + Headlines.noun(metric) + " on " + summary.name()
              + ", which " + PairedRatio.obstacle(metric, summary).orElse("has no comparable turns") + "."));
    });
    sentences.addAll(caveats());
    return String.join(" ", sentences);
  }

  private List<String> caveats() {
    List<PairedRatio> all = ratios.values().stream().flatMap(List::stream).toList();
    List<String> sentences = new ArrayList<>();
    if (all.stream().map(PairedRatio::interval).anyMatch(each -> each.repeats() == 2 && !each.isDecided())) {
      sentences.add("Two repeats say little about their spread, so their intervals are wide; set run.repeats=5.");
    }
    if (all.stream().anyMatch(PairedRatio::hasSharedDrift)) {
      sentences.add("Where designs drifted alike, as they do when the machine drifts, their ratio has no warning.");
    }
    if (wasPaused(run, turns -> turns.isBusy() || (turns.values().isEmpty() && !turns.droppedRounds().isEmpty()))) {
      sentences.add("The machine was paused, and too few rounds were undisturbed; repeat the run.");
    } else if (all.stream().anyMatch(PairedRatio::isBusy)) {
      sentences.add("Other load disturbed too many rounds to drop them, so this holds for a busy machine.");
    }
    List<String> favoured = summaries.stream().filter(PairedFinding::hadFreeTime).map(CellSummary::name).toList();
    if (!ratios.isEmpty() && !favoured.isEmpty()) {
      sentences.add("The turns favour " + RunFinding.list(favoured) + ", whose I/O went on for over "
          + Math.round(100 * MAX_FREE_SHARE) + " % of the time with the clock stopped; compare with turns=off.");
    }
    return sentences;
  }

  /// Whether the machine was paused in a phase with such turns.
  private static boolean wasPaused(RunRecord run, Predicate<PhaseTurns> isAffected) {
    return run.cells().stream().anyMatch(cell -> cell.marks().stream()
        .filter(mark -> mark.cause() == MarkCause.HOST_PAUSE)
        .flatMap(mark -> Optional.ofNullable(mark.phase()).flatMap(cell::phase).map(Phase::turns).stream())
        .anyMatch(isAffected));
  }

  private static boolean hadFreeTime(CellSummary summary) {
    return summary.measured().stream().flatMap(cell -> cell.phases().stream()).anyMatch(phase -> {
      PhaseTurns turns = phase.turns();
      return turns != null && !turns.isBusy() && turns.stopWaitSeconds() > MAX_FREE_SHARE * phase.durationSeconds();
    });
  }

  private static String sentence(Metric metric, String scope, List<PairedRatio> pairs) {
    List<PairedInterval> open = pairs.stream().map(PairedRatio::interval).filter(each -> !each.isDecided()).toList();
    if (open.size() == pairs.size()) {
      return "No pair is decided in " + Headlines.noun(metric) + scope + ": "
          + bounds(open, pairs.size() == 1 ? "the two are " : "all are ") + ".";
    }
    List<String> clauses = clauses(metric, pairs);
    String decided = clauses.size() > MAX_CLAUSES
        ? " differs in " + (pairs.size() - open.size()) + " of " + pairs.size() + " pairs"
        : " is " + RunFinding.list(clauses);
    String rest =
        open.isEmpty() ? "" : "; " + bounds(open, open.size() == 1 ? "the other pair is " : "the other pairs are ");
    return Headlines.title(metric) + scope + decided + rest + ".";
  }

  /// How close the undecided pairs are; `subject` begins a clause on all of them.
  private static String bounds(List<PairedInterval> open, String subject) {
    List<PairedInterval> bounded = open.stream().filter(each -> !each.isTooNoisy()).toList();
    if (bounded.isEmpty()) {
      return subject + "too noisy to rank";
    }
    String within = within(bounded.stream().mapToDouble(PairedInterval::greatestDifference).max().orElseThrow());
    return bounded.size() == open.size()
        ? subject + within
        : (bounded.size() == 1 ? "1 pair is " : bounded.size() + " pairs are ") + within + ", and "
            + (open.size() - bounded.size()) + " too noisy to rank";
  }

  /// Rounds up, so that the bound holds.
  static String within(double difference) {
    return difference < 1
        ? String.format(Locale.ROOT, "within %.0f %%", Math.ceil(100 * difference))
        : String.format(Locale.ROOT, "within a factor of %.1f", Math.ceil(10 * (1 + difference)) / 10);
  }

  /// Winners that beat the same others share a clause.
  private static List<String> clauses(Metric metric, List<PairedRatio> pairs) {
    Map<String, List<String>> losersByWinner = new LinkedHashMap<>();
    for (PairedRatio pair : pairs) {
      pair.winner().ifPresent(winner -> losersByWinner.computeIfAbsent(name(winner), _ -> new ArrayList<>())
          .add(name(winner.name().equals(pair.subject().name()) ? pair.reference() : pair.subject())));
    }
    Map<List<String>, List<String>> winnersByLosers = new LinkedHashMap<>();
    losersByWinner.forEach((winner, losers) -> winnersByLosers.computeIfAbsent(losers, _ -> new ArrayList<>()).add(winner));
    return winnersByLosers.entrySet().stream()
        .map(each -> (metric.isMoreBetter() ? "higher for " : "lower for ") + RunFinding.list(each.getValue())
            + " than for " + RunFinding.list(each.getKey()))
        .toList();
  }

  private static String name(CellSummary summary) {
    return summary.design() + (summary.sweep().isEmpty() ? "" : " with " + summary.pointName());
  }

  /// How many rounds were dropped, and what that means; empty if none was.
  static String droppedRounds(RunRecord run) {
    List<PhaseTurns> all = run.cells().stream().flatMap(cell -> cell.phases().stream()).map(Phase::turns)
        .flatMap(Stream::ofNullable).toList();
    int dropped = all.stream().mapToInt(turns -> turns.droppedRounds().size()).sum();
    int rounds = all.stream().mapToInt(PhaseTurns::rounds).sum();
    String cause = wasPaused(run, turns -> !turns.droppedRounds().isEmpty())
        ? "The machine was paused, and the run dropped "
        : "Other load disturbed ";
    return dropped == 0
        ? ""
        : cause + Math.ceilDiv(100L * dropped, rounds) + " % of the rounds. The metrics of throughput "
            + "and percentiles omit them; timelines, histograms and tables of phases do not.";
  }
}
