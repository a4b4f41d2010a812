package org.rumbench.analysis.warning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.text.Names;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;

/// A reason why a value may be wrong.
///
/// @param summary a few words for the line of its group
/// @param remedy  what would lift it
/// @param detail  a sentence with the cause, and the metrics and designs that it affects
/// @param isForDetails whether the first screen omits it, because another remark there covers the same values
public record Warning(Group group, String summary, Remedy remedy, String detail, boolean isForDetails) {
  /// Summaries of what a run is too short for.
  static final String LATENCY = "latency";
  static final String AMPLIFICATION = "amplification";

  /// In the order of display.
  public enum Group {
    FAILED("Failed: "),
    NOT_COMPARABLE("Not comparable: "),
    NOISY_MACHINE("Noisy machine: "),
    TOO_SHORT("The run is too short to judge "),
    NO_EVENTS("The run kept too few events to judge ");

    private final String title;

    Group(String title) {
      this.title = title;
    }

    static Group of(Mark mark) {
      return switch (mark.kind()) {
        case DISTURBED, LATE_DRIVER -> NOISY_MACHINE;
        case NOT_STEADY, UNSETTLED, TOO_SHORT, COLD_JVM, NO_BACKGROUND ->
            mark.cause() == MarkCause.BACKLOG ? NOT_COMPARABLE : TOO_SHORT;
        case FAILED, PARTIAL, ENGINE_ERRORS, COPIES_DIFFER -> FAILED;
        case OVERLOADED, NOT_DURABLE, OVER_BUDGET, EMPTY_STORE, MISSED_WRITES, UNCOUNTED_WRITES, CACHED_READS,
            GROWING_BACKLOG, HARNESS_LIMIT, LOCKSTEP, CACHED_DATA, OWN_COUNTERS, PROFILED, SHARE, NOT_APPLICABLE,
            SIDE_BY_SIDE, UNCERTAIN_LIVE_DATA, UNREPORTED_BACKLOG, EXPIRED_DATA_KEPT -> NOT_COMPARABLE;
      };
    }

    /// What a step against a warning of this summary is for.
    public String purpose(String summary) {
      return this == TOO_SHORT ? "to judge " + summary : "to address '" + title + summary + "'";
    }
  }

  /// One that the first screen shows.
  public Warning(Group group, String summary, Remedy remedy, String detail) {
    this(group, summary, remedy, detail, false);
  }

  /// One whose summary says it all.
  public Warning(Group group, String summary, Remedy remedy) {
    this(group, summary, remedy, summary + ".");
  }

  /// Whether it only says that the run is too short for its timings.
  public boolean isOfTimings() {
    return group == Group.TOO_SHORT && !summary.equals(AMPLIFICATION);
  }

  public Warning forDetails() {
    return new Warning(group, summary, remedy, detail, true);
  }

  /// All in one line, for the first screen: `Noisy machine: other load. The run is too short to judge latency.`
  public static String line(List<Warning> warnings) {
    return String.join(" ", lines(warnings.stream().filter(each -> !each.isForDetails)
        .map(each -> new Warning(each.group, each.summary, Remedy.NONE)).toList()));
  }

  /// A line for each group that occurs, with the remedies: `The run is too short to judge latency (add --seconds 180).`
  public static List<String> lines(List<Warning> warnings) {
    return warnings.stream().collect(Collectors.groupingBy(Warning::group, TreeMap::new, Collectors.toList()))
        .entrySet().stream().map(each -> line(each.getKey(), each.getValue())).toList();
  }

  /// The sentences behind those lines, each once.
  public static List<String> details(List<Warning> warnings) {
    return warnings.stream().sorted(Comparator.comparing(Warning::group)).map(Warning::detail).distinct().toList();
  }

  private static String line(Group group, List<Warning> warnings) {
    Map<String, List<String>> summariesByRemedy = new LinkedHashMap<>();
    Groups.grouped(warnings, Warning::summary).forEach((summary, same) -> summariesByRemedy
        .computeIfAbsent(Remedy.merged(same.stream().map(Warning::remedy).toList()).text(), _ -> new ArrayList<>())
        .add(summary));
    List<String> clauses = new ArrayList<>();
    summariesByRemedy.forEach((remedy, summaries) ->
        clauses.addAll(remedy.isEmpty() ? summaries : List.of(Names.list(summaries) + " (" + remedy + ")")));
    if (group != Group.TOO_SHORT) {
      return group.title + String.join("; ", clauses) + ".";
    }
    boolean hasRemedy = !summariesByRemedy.keySet().stream().allMatch(String::isEmpty);
    return group.title + (hasRemedy ? String.join(", or ", clauses) : Names.list(clauses)) + ".";
  }
}
