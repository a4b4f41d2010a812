package org.rumbench.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.result.AgedStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.RunRecord;

/// The options that would lift a warning from a metric, with values that follow from the run.
record Remedies(RunRecord run) {
  /// A run of this many times the length at least halves an interval.
  private static final int LONGER = 4;
  private static final int SHARP_OVERWRITES = 12;
  private static final int MIN_JIT_SECONDS = 60;
  private static final int MIN_REPLACE_SECONDS = 600;
  private static final String PHASE_OVERWRITES = "workload.phaseOverwrites";
  /// The end of a mark's reason, if it says what to do.
  private static final Pattern ADVICE =
      Pattern.compile("(?:; |, so )((?:set|raise|lower|use|write|replay|let|limit|compare|replace|split|to) [^;]*)$");

  /// Several remedies as one. Of two values for an option, it keeps the larger.
  static String merged(List<String> remedies) {
    Map<String, String> options = new TreeMap<>();
    remedies.stream().filter(each -> each.startsWith("--")).flatMap(each -> Stream.of(each.split(" (?=--)", -1)))
        .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .forEach(option -> options.put(option.replaceFirst("[0-9]+$", ""), option));
    Stream<String> added = Stream.of("add " + String.join(" ", options.values())).filter(_ -> !options.isEmpty());
    return Stream.concat(remedies.stream().filter(each -> !each.isEmpty() && !each.startsWith("--")), added)
        .distinct().collect(Collectors.joining("; "));
  }

  /// For a mark of `cell` that affects `metric`.
  String of(Mark mark, Cell cell, Metric metric) {
    String phase = Objects.requireNonNullElse(mark.phase(), OfferedRate.phaseOf(metric));
    return switch (mark.kind()) {
      case OVERLOADED -> lowerRate(phase);
      case DISTURBED -> isTransient(mark) ? measureAgain(cell) : stated(mark);
      case NOT_STEADY, TOO_SHORT -> mark.cause() == MarkCause.BACKLOG ? stated(mark) : longer(cell, phase);
      case UNSETTLED -> settle(mark, cell);
      case COLD_JVM -> mark.reason().contains("jvm.jitWarmUpSeconds")
          ? raised("jvm.jitWarmUpSeconds", MIN_JIT_SECONDS)
          : longer(cell, phase);
      case GROWING_BACKLOG -> mark.reason().contains("jvm.heapMiB") ? raised("jvm.heapMiB", 1) : lowerRate(phase);
      case OVER_BUDGET -> moreMemory(cell);
      case LOCKSTEP -> "--set workload.prepared=off";
      case NOT_DURABLE -> "--set data.dir=.";
      case MISSED_WRITES -> cell.hasMark(MarkKind.OVERLOADED) ? lowerRate(phase) : "";
      default -> stated(mark);
    };
  }

  /// The remedy that a mark's reason ends with; empty if it has none.
  static String stated(Mark mark) {
    return ADVICE.matcher(mark.reason()).results().findFirst()
        .map(found -> found.group(1).replaceFirst("^set (\\S+=\\S+)$", "--set $1")).orElse("");
  }

  /// For a pair whose interval is too wide, or that has none.
  String narrower(PairVerdict pair) {
    Cell cell = pair.subject().shown();
    // The least width of an interval of file reads is the spread between seeds, which a longer run keeps.
    boolean isSharp = overwrites(cell) >= SHARP_OVERWRITES
        && pair.metric().family().has(MetricFamily.Trait.SAVED_BY_CACHE);
    if (!pair.obstacle().equals(Intervals.TOO_WIDE) || isSharp) {
      return moreRepeats();
    }
    return pair.metric().isTimed() ? longer(cell, OfferedRate.phaseOf(pair.metric())) : moreOverwrites(cell);
  }

  String moreRepeats() {
    return "--repeats " + Math.max(PairEvidence.MIN_REPEATS, 2 * run.experiment().repeats());
  }

  String longer(Cell cell, String phase) {
    return seconds(phase, LONGER * Math.max(2, Math.round(cell.phase(phase).map(Phase::durationSeconds).orElse(0.0))));
  }

  /// A given length turns off `workload.phaseOverwrites`, which would shorten the other phases.
  String seconds(String phase, long seconds) {
    if (setting(phase + ".operations") > 0) {
      return "give phase " + phase + " more operations";
    }
    String key = phase + ".seconds";
    if (setting(PHASE_OVERWRITES) > 0 || run.experiment().sweepKeys().contains(key)) {
      return inFile(key);
    }
    return (phase.equals(Phase.RUN) ? "--seconds " : "--set " + key + "=") + seconds;
  }

  /// Half of the least that any design achieved in the phase.
  String lowerRate(String phase) {
    double least = run.cells().stream().flatMap(cell -> cell.phase(phase).stream())
        .mapToDouble(Phase::achievedOperationsPerSecond).min().orElse(0);
    return set(phase + ".rate", Math.max(1, Math.round(least / 2)));
  }

  private String settle(Mark mark, Cell cell) {
    if (stated(mark).matches("(let a phase|limit it|raise its) .*")) {
      return inFile(cell.phases().getLast().name() + ".overwrites");
    }
    if (stated(mark).startsWith("compare ")) {
      return raised("workload.ageing", AgedStore.SETTLED_OVERWRITES);
    }
    return stated(mark).equals("raise workload.overwrites") ? moreOverwrites(cell) : stated(mark);
  }

  private static boolean isTransient(Mark mark) {
    return mark.cause() != MarkCause.CPU_QUOTA && mark.cause() != MarkCause.SLOW_HOST;
  }

  private String measureAgain(Cell cell) {
    boolean tookTurns = cell.phases().stream().anyMatch(phase -> phase.turns() != null);
    return tookTurns ? moreRepeats() : raised("run.replaceSeconds", MIN_REPLACE_SECONDS);
  }

  /// Data that are a multiple of the budget would grow with it.
  private String moreMemory(Cell cell) {
    double peakMebibytes = Metric.MEMORY_PEAK_PER_NODE.of(cell).orElse(0);
    return setting("memory.dataRatio") > 0
        ? "lower memory.dataRatio"
        : raised("memory.budgetMiB", Math.round(2 * peakMebibytes));
  }

  private String moreOverwrites(Cell cell) {
    return set("workload.overwrites", LONGER * overwrites(cell));
  }

  private static long overwrites(Cell cell) {
    return Math.max(AgedStore.SETTLED_OVERWRITES, cell.steadyWindow().map(each -> (long) each.overwrites()).orElse(0L));
  }

  private String raised(String key, long least) {
    return set(key, Math.max(least, Math.round(2 * setting(key))));
  }

  /// The command line must not override what the experiment varies.
  private String set(String key, long value) {
    boolean isVaried = run.experiment().sweepKeys().contains(key)
        || run.provenance().configuration().entrySet().stream()
            .anyMatch(each -> each.getKey().matches("(point|alias)\\..*") && each.getValue().contains(key));
    return isVaried ? inFile(key) : "--set " + key + "=" + value;
  }

  private static String inFile(String key) {
    return (key.endsWith(".rate") ? "lower " : "raise ") + key + " in the experiment file";
  }

  private double setting(String key) {
    String text = run.provenance().configuration().getOrDefault(key, "");
    return text.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(text) : 0;
  }
}
