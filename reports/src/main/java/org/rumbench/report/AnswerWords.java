package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.rumbench.analysis.CellSummary;
import org.rumbench.analysis.Leaders;
import org.rumbench.analysis.MedianInterval;
import org.rumbench.analysis.Metric;
import org.rumbench.result.MarkKind;

/// What may be said of a run in a sentence: who leads in what or, with too few repeats to say, what it takes.
///
/// @param answer the sentence; empty for a single design, unless it was profiled
/// @param notes  what else has to be known
record AnswerWords(String answer, List<String> notes) {
  /// The marks that the first screen names: those that change what its figures mean.
  private static final List<MarkKind> DOUBTS = List.of(
      MarkKind.FAILED, MarkKind.PARTIAL, MarkKind.OVERLOADED, MarkKind.NOT_DURABLE, MarkKind.MISSED_WRITES,
      MarkKind.COPIES_DIFFER, MarkKind.NOT_STEADY, MarkKind.DISTURBED, MarkKind.PROFILED, MarkKind.SHARE);

  static AnswerWords of(View view, List<Metric> metrics) {
    List<String> notes = new ArrayList<>();
    String doubts = doubts(view);
    int designs = (int) view.summaries().stream().filter(summary -> !summary.measured().isEmpty())
        .map(CellSummary::design).distinct().count();
    String answer = "";
    if (view.summaries().stream().anyMatch(summary -> summary.marks().contains(MarkKind.PROFILED))) {
      answer = "A profiler slowed these runs down: they are for the flame graphs, and compare nothing.";
    } else if (view.summaries().stream().anyMatch(summary -> summary.marks().contains(MarkKind.SHARE))) {
      answer = "One of several drivers measured this, its share of the load alone: merge the parts before you compare anything.";
    } else if (designs > 1) {
      Leaders leaders = view.leaders();
      answer = leads(view, leaders, metrics);
      int repeats = view.summaries().stream().mapToInt(summary -> summary.measured().size()).max().orElse(0);
      // From so many on there are intervals, too.
      int needed = Math.max(MedianInterval.FEWEST, leaders.neededRepeats());
      if (answer.isEmpty() && repeats >= needed) {
        answer = "No design is ahead of all others in any figure, as far as " + repeats + " runs of each can tell.";
      } else if (answer.isEmpty()) {
        answer = (repeats == 1 ? "One run" : repeats + " runs") + " of each design: the "
            + (view.points().size() <= 2 ? "bars" : "points")
            + " show an order, no ranking; less is better but for operations.";
        notes.add("For a ranking: " + view.run().provenance().commandLine() + " --set run.repeats=" + needed);
      }
    }
    if (!doubts.isEmpty()) {
      notes.add(doubts);
    }
    return new AnswerWords(answer, List.copyOf(notes));
  }

  /// Who leads in what. Of several points, a design is named that leads at all of them, or that the lead changes.
  private static String leads(View view, Leaders leaders, List<Metric> metrics) {
    Map<String, List<String>> praises = new LinkedHashMap<>();
    List<String> changes = new ArrayList<>();
    for (Metric metric : metrics) {
      List<Optional<String>> first =
          IntStream.range(0, view.points().size()).mapToObj(point -> leaders.at(point, metric)).toList();
      if (first.stream().allMatch(Optional::isPresent)) {
        List<String> names = first.stream().flatMap(Optional::stream).distinct().toList();
        if (names.size() == 1) {
          praises.computeIfAbsent(names.getFirst(), key -> new ArrayList<>()).add(praise(metric));
        } else {
          changes.add("which one " + praise(metric) + " depends on the point (" + String.join(", ", names) + ")");
        }
      }
    }
    String where = view.points().size() == 1 ? "" : " at every point";
    List<String> parts = praises.entrySet().stream().map(entry -> entry.getKey() + " " + listed(entry.getValue()) + where)
        .collect(Collectors.toCollection(ArrayList::new));
    parts.addAll(changes);
    return parts.isEmpty() ? "" : String.join("; ", parts) + ".";
  }

  private static String doubts(View view) {
    List<String> doubts = new ArrayList<>();
    for (MarkKind kind : DOUBTS) {
      List<String> designs = view.summaries().stream().filter(summary -> summary.marks().contains(kind))
          .map(CellSummary::design).distinct().toList();
      if (!designs.isEmpty()) {
        doubts.add(SummarySection.name(kind) + " (" + String.join(", ", designs) + ")");
      }
    }
    return doubts.isEmpty() ? "" : "Marked: " + String.join(", ", doubts) + ".";
  }

  private static String listed(List<String> parts) {
    return parts.size() == 1
        ? parts.getFirst()
        : String.join(", ", parts.subList(0, parts.size() - 1)) + " and " + parts.getLast();
  }

  private static String praise(Metric metric) {
    return switch (metric.key()) {
      case "max-throughput" -> "did the most operations";
      case "read-p99" -> "had the shortest read tail";
      case "write-p99" -> "had the shortest update tail";
      case "engine-write" -> "wrote least";
      case "table-write" -> "wrote least, the log left out";
      case "table-read" -> "read the fewest tables";
      case "stale-reads" -> "had the fewest stale reads";
      case "file-reads" -> "read files least often";
      case "read-before-write" -> "read least before writes";
      case "engine-space" -> "took the least disk";
      case "engine-memory" -> "took the least memory";
      default -> "was best in " + metric.title().toLowerCase(Locale.ROOT);
    };
  }
}
