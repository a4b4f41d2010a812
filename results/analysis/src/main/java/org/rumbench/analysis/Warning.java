package org.rumbench.analysis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// A reason to doubt an answer.
///
/// @param summary a few words for the line of its group
/// @param remedy  an option to add to the command, or else what to do or why nothing helps; may be empty
/// @param detail  a sentence with the cause, and the metrics and designs that it affects
public record Warning(Group group, String summary, String remedy, String detail) {
  /// In the order of display.
  public enum Group {
    FAILED("Failed: ", "; "),
    NOT_COMPARABLE("Not comparable: ", "; "),
    NOISY_MACHINE("Noisy machine: ", "; "),
    TOO_SHORT("Run too short for ", ", for ");

    private final String title;
    private final String separator;

    Group(String title, String separator) {
      this.title = title;
      this.separator = separator;
    }
  }

  /// One whose summary says it all.
  Warning(Group group, String summary, String remedy) {
    this(group, summary, remedy, summary + ".");
  }

  /// A line for each group that occurs: `Run too short for latency (add --seconds 180).`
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
    AnswerSentence.grouped(warnings, Warning::summary).forEach((summary, same) -> summariesByRemedy
        .computeIfAbsent(Remedies.merged(same.stream().map(Warning::remedy).toList()), _ -> new ArrayList<>())
        .add(summary));
    List<String> clauses = new ArrayList<>();
    summariesByRemedy.forEach((remedy, summaries) ->
        clauses.addAll(remedy.isEmpty() ? summaries : List.of(RunFinding.list(summaries) + " (" + remedy + ")")));
    return group.title + String.join(group.separator, clauses) + ".";
  }
}
