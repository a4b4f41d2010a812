package org.rumbench.analysis.micro;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.statistics.MedianInterval;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// What a result of the microbenchmarks says, in the words that its page and the terminal share.
public final class MicroAnswer {
  /// The condition that is too long for [#parameters].
  public static final String JVM_FLAGS = "JVM flags";
  /// The condition with the engine options that were set.
  public static final String OPTIONS = "options";
  /// The condition with the number of calls that JMH counts as one operation; absent if that is 1.
  public static final String BATCH_SIZE = "batch size";
  /// The name of the allocation without JMH's tear-down, among a result's other figures.
  public static final String ALLOCATION = "allocated, B/op";

  private static final String JMH_ALLOCATION = "gc.alloc.rate.norm, B/op";
  private static final String NONE = "–";

  private final MicroRun run;
  private final List<MicroGroup> groups;

  /// Reads a run.
  public MicroAnswer(MicroRun run) {
    this.run = run;
    this.groups = MicroGroup.of(run);
  }

  /// A sentence for each operation of the designs; without designs, for each benchmark.
  public List<String> findings() {
    boolean hasDesigns = groups.stream().anyMatch(MicroGroup::isOfDesigns);
    Stream<String> findings = groups.stream().filter(group -> group.isOfDesigns() || !hasDesigns)
        .map(group -> group.title() + ": " + finding(group) + ".");
    return Stream.concat(findings, forksNeeded()).toList();
  }

  private String finding(MicroGroup group) {
    List<MicroResult> ranked = group.ranked();
    MicroResult best = ranked.getFirst();
    if (ranked.size() == 1) {
      return score(best) + (group.isOfDesigns() ? " for " + group.label(best) : "");
    }
    String range = Units.number(best.score()) + " to " + score(ranked.getLast());
    if (!group.isOfDesigns()) {
      return range + ", depending on the parameters";
    }
    List<Placing.Kind> placings = ranked.stream().map(each -> placing(group, each).kind()).toList();
    if (placings.contains(Placing.Kind.BEST)) {
      return "best first, " + ListedValue.join(ranked.stream()
          .map(each -> new ListedValue(name(group, each), score(each), placing(group, each))).toList(), "");
    }
    boolean isCompared = placings.contains(Placing.Kind.NO_DIFFERENCE);
    return (isCompared ? Placing.Kind.NO_DIFFERENCE : Placing.Kind.NOT_COMPARED).words() + "; "
        + ranked.stream().map(each -> name(group, each) + " " + score(each)).collect(Collectors.joining(", "));
  }

  /// Says how to get the verdicts that lack forks.
  private Stream<String> forksNeeded() {
    boolean lacksForks = groups.stream().filter(group -> group.isOfDesigns() && group.results().size() > 1)
        .flatMap(group -> group.results().stream()).anyMatch(each -> !MicroComparison.hasEnoughForks(each));
    return Stream.of("A verdict needs " + MicroComparison.MIN_FORKS + " undisturbed forks of each design; add -f "
        + MedianInterval.FEWEST + ".").filter(_ -> lacksForks && run.allowsComparison());
  }

  private Placing placing(MicroGroup group, MicroResult result) {
    return run.allowsComparison() ? group.placing(result) : Placing.of(Placing.Kind.NOT_COMPARED);
  }

  private static String name(MicroGroup group, MicroResult result) {
    return Headlines.timed(group.label(result));
  }

  private static String score(MicroResult result) {
    return Units.number(result.score()) + " " + result.unit() + (MicroGroup.isDisturbed(result) ? "*" : "");
  }

  /// Why the scores may mislead.
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    int failures = Objects.requireNonNull(run.failures()).size();
    if (failures > 0) {
      warnings.add("Failed: " + failures + " of " + (failures + run.results().size()) + " benchmarks.");
    }
    if (run.results().stream().anyMatch(MicroGroup::isDisturbed)) {
      warnings.add("Noisy machine: other processes disturbed the scores with a *, so measure them again.");
    }
    warnings.addAll(warningsOfAllScores());
    return warnings;
  }

  /// Those that concern each score of the run.
  List<String> warningsOfAllScores() {
    List<String> warnings = new ArrayList<>();
    if (List.of(run.provenance().commandLine().split(" ", -1)).contains("--quick")) {
      warnings.add("The run is too short: --quick hardly warms the JVM up, so do not quote its scores.");
    }
    if (run.results().stream().anyMatch(each -> "0".equals(MicroGroup.conditions(each).get("forks")))) {
      warnings.add("Not comparable: without forks, all scores shared one JVM, and other load was not checked.");
    }
    boolean hasFixedStore = run.results().stream().anyMatch(
        each -> each.benchmark().startsWith("EngineBenchmark.") && !each.parameters().containsKey("valueBytes"));
    if (hasFixedStore && run.provenance().commandLine().matches("(?s).*(records|valueBytes)=.*")) {
      warnings.add("Not comparable: this EngineBenchmark had 50,000 values of 100 B, whatever the command says.");
    }
    if (!run.allowsComparison()) {
      warnings.add("Not comparable: a profiler slowed these scores down.");
    }
    return warnings;
  }

  /// The parameters and conditions that ran, in one line.
  public String parameters() {
    Map<String, Set<String>> values = new LinkedHashMap<>();
    for (MicroResult result : run.results()) {
      for (Map<String, String> each : List.of(result.parameters(), MicroGroup.conditions(result))) {
        each.forEach((name, value) -> values.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(value));
      }
    }
    if (values.getOrDefault(MicroGroup.DESIGN, Set.of()).stream().anyMatch(Headlines::hasBinding)) {
      values.put("RocksDB:", Set.of("Java binding"));
    }
    values.remove(MicroGroup.DESIGN);
    values.remove(JVM_FLAGS);
    return values.entrySet().stream().map(each -> each.getKey() + " " + String.join(", ", each.getValue()))
        .collect(Collectors.joining(" · "));
  }

  /// The headings of [#rows].
  public List<String> header() {
    return Stream.of(List.of("benchmark", "of", "score", "error (99.9 %)"),
        MicroPercentile.in(run).stream().map(MicroPercentile::title).toList(),
        List.of("against the best", ALLOCATION)).flatMap(List::stream).toList();
  }

  /// A row for each score.
  public List<List<String>> rows() {
    return groups.stream().flatMap(group -> group.results().stream().map(result -> row(group, result))).toList();
  }

  private List<String> row(MicroGroup group, MicroResult result) {
    Double error = result.error();
    Double allocatedBytes = allocatedBytes(result);
    List<String> row = new ArrayList<>(List.of(group.title(), name(group, result), score(result)));
    row.add(error == null ? NONE : "± " + Units.number(error));
    MicroPercentile.in(run).forEach(percentile -> row.add(percentile.of(result).map(Units::number).orElse(NONE)));
    row.add(group.results().size() == 1 ? NONE : String.join(", ", placing(group, result).lines()));
    row.add(allocatedBytes == null ? NONE : String.format(Locale.ROOT, "%,.1f", allocatedBytes));
    return row;
  }

  static @Nullable Double allocatedBytes(MicroResult result) {
    return result.others().getOrDefault(ALLOCATION, result.others().get(JMH_ALLOCATION));
  }
}
