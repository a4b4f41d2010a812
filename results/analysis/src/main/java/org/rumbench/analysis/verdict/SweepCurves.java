package org.rumbench.analysis.verdict;

import static org.rumbench.analysis.text.Names.list;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.PointLabels;
import org.rumbench.analysis.text.Groups;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// The values of one swept key in their order, and the curves that the designs draw over them.
public final class SweepCurves {
  /// More values than this are given as a range.
  private static final int MAX_LISTED = 2;
  /// More values than this are counted, if they are names.
  private static final int MAX_NAMED = 3;
  /// A label with a number, which may have a unit attached.
  private static final Pattern NUMBER = Pattern.compile("(?<before>(?:.* )?)-?[0-9][^ ]*(?<after>(?: .*)?)");

  private final RunRecord run;
  private final String key;
  private final List<String> otherKeys;
  private final List<String> values;
  private final boolean isNumeric;

  public SweepCurves(RunRecord run, String key) {
    this.run = run;
    this.key = key;
    this.otherKeys = SweptKeys.varying(run).stream().filter(other -> !other.equals(key))
        .sorted(Comparator.comparing(other -> !other.equals(Goal.POINT))).toList();
    Optional<SweepAxis> axis = SweepAxis.of(run, key);
    this.values = axis.map(each -> List.copyOf(each.values().values())).orElse(SweptKeys.values(run, key));
    this.isNumeric = axis.isPresent();
  }

  public String key() {
    return key;
  }

  /// False for more than two names.
  public boolean isOrdered() {
    return isNumeric || values.size() == 2;
  }

  /// The index of a summary's value.
  public int position(CellSummary summary) {
    return values.indexOf(summary.sweep().getOrDefault(key, ""));
  }

  /// A curve for each design and each combination of the other keys, in the order of the values.
  public List<List<CellSummary>> curves(List<CellSummary> summaries) {
    return Groups.grouped(summaries, each -> each.design() + " " + others(each)).values().stream()
        .map(curve -> curve.stream().sorted(Comparator.comparingInt(this::position)).toList())
        .filter(curve -> curve.size() > 1).toList();
  }

  /// The words for the other keys that vary; empty if there are none.
  public String others(CellSummary summary) {
    return otherKeys.stream().filter(other -> summary.sweep().containsKey(other))
        .map(other -> PointLabels.label(run, other, summary.sweep().getOrDefault(other, "")))
        .collect(Collectors.joining(", "));
  }

  public String label(int position) {
    return PointLabels.label(run, key, values.get(position));
  }

  /// "threads 1 and 4", or for many in a row "threads 1 to 64".
  private String words(List<Integer> positions) {
    boolean isRange = isNumeric && positions.size() > MAX_LISTED
        && positions.getLast() - positions.getFirst() == positions.size() - 1;
    return joined(positions, own -> isRange ? own.getFirst() + " to " + own.getLast() : list(own));
  }

  /// The words that all labels have around their number stand once.
  private String joined(List<Integer> positions, Function<List<String>, String> joiner) {
    List<String> labels = positions.stream().map(this::label).toList();
    Matcher number = NUMBER.matcher(labels.getFirst());
    boolean isShared = number.matches() && labels.stream().map(NUMBER::matcher).allMatch(each -> each.matches()
        && each.group("before").equals(number.group("before")) && each.group("after").equals(number.group("after")));
    String start = isShared ? number.group("before") : "";
    String end = isShared ? number.group("after") : "";
    List<String> own =
        labels.stream().map(each -> each.substring(start.length(), each.length() - end.length())).toList();
    return start + joiner.apply(own) + end;
  }

  /// The values that these points cover: "from threads 1 to 16", or for more than two names "among a, b and c".
  public String span(List<CellSummary> points) {
    List<Integer> positions = positions(points);
    if (!isOrdered()) {
      return "among " + words(positions);
    }
    return "from " + joined(List.of(positions.getFirst(), positions.getLast()), own -> String.join(" to ", own));
  }

  /// Whether a point lies within the [#span] of others.
  public boolean isWithin(CellSummary point, List<CellSummary> points) {
    List<Integer> positions = positions(points);
    int position = position(point);
    return isOrdered()
        ? positions.getFirst() <= position && position <= positions.getLast()
        : positions.contains(position);
  }

  public boolean hasSeveralOtherKeys() {
    return otherKeys.size() > 1;
  }

  /// Where some of a run's summaries lie: by the values of one key, if those alone tell the points apart. Only a
  /// finished run knows every point.
  public static String place(RunRecord run, List<CellSummary> some, List<CellSummary> all, boolean isFinished) {
    List<CellSummary> points = distinctPoints(all);
    List<CellSummary> own = distinctPoints(some);
    if (own.size() > 1 && isFinished && points.stream().allMatch(point -> isAmong(point, own))) {
      return "at every point";
    }
    List<SweepCurves> sweeps = SweptKeys.varying(run).stream().map(key -> new SweepCurves(run, key))
        .filter(sweep -> sweep.isNumeric || sweep.positions(own).size() <= MAX_NAMED)
        .sorted(Comparator.comparing(sweep -> !sweep.isNumeric)).toList();
    Stream<String> byOneKey = sweeps.stream()
        .filter(sweep -> points.stream()
            .allMatch(each -> sweep.positions(own).contains(sweep.position(each)) == isAmong(each, own)))
        .map(sweep -> sweep.words(sweep.positions(own)));
    Stream<String> alongOneCurve = sweeps.stream()
        .filter(sweep -> own.stream().map(sweep::others).distinct().count() == 1)
        .map(sweep -> sweep.others(own.getFirst()) + ", " + sweep.words(sweep.positions(own)));
    return Stream.concat(byOneKey, alongOneCurve).findFirst().map(PointLabels::phrase)
        .orElse("in %d of %d cases".formatted(own.size(), points.size()));
  }

  private List<Integer> positions(List<CellSummary> points) {
    return points.stream().map(this::position).distinct().sorted().toList();
  }

  private static boolean isAmong(CellSummary point, List<CellSummary> points) {
    return points.stream().anyMatch(each -> each.sweep().equals(point.sweep()));
  }

  private static List<CellSummary> distinctPoints(List<CellSummary> summaries) {
    return Groups.grouped(summaries, CellSummary::pointName).values().stream().map(List::getFirst).toList();
  }
}
