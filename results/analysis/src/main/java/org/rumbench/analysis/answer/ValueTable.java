package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;

/// A table of [Value]s. The terminal, the report, its figures and the exports only lay out this one model.
///
/// @param rivals     whom its values are compared with
/// @param metrics    what it shows; if the metrics are across, one for each column
/// @param columns    empty if there is no table
/// @param notes      sentences on how to read the values
/// @param labelTitle the heading of the rows' labels, which follow the first column; empty without labels
public record ValueTable(
    Rivals rivals, List<Metric> metrics, Orientation orientation, List<Column> columns, List<Row> rows,
    List<String> notes, String labelTitle) {
  /// The design of the floor's row.
  public static final String FLOOR = "floor";
  /// What a reader sees in its place.
  public static final String FLOOR_NAME = "no-op engine";
  /// The unit of a column whose fields have a peak.
  public static final String MEAN_AND_PEAK = "mean (peak)";

  /// What the columns are.
  public enum Orientation {
    /// A column for each metric, and a row for each design at each point.
    METRICS_ACROSS,
    /// A column for each design, and a row for each metric at each point.
    DESIGNS_ACROSS
  }

  /// A heading; the unit may be empty.
  public record Column(String name, String unit) {
    /// The heading of a metric.
    public static Column of(Metric metric) {
      String name = Headlines.noun(metric).replace(" latency ", " ").replace("mean space", "space");
      return new Column(name, name.equals("space amplification") ? "per live byte" : metric.words().unit());
    }

    /// Name and unit, for a data table.
    public String heading() {
      return unit.isEmpty() ? name : name + ", " + unit;
    }

    /// Name and unit in one line.
    public String text() {
      if (unit.equals(MEAN_AND_PEAK)) {
        return name + ", " + unit;
      }
      return unit.matches("×?") ? name : name + " (" + unit + ")";
    }
  }

  /// A row, with a field for each column.
  ///
  /// @param group  the title under which it stands; may be empty
  /// @param design empty if the designs are across
  public record Row(String group, String name, String design, List<Field> fields, String label) {
    /// Group and name.
    public String fullName() {
      return group.isEmpty() ? name : group + ": " + name;
    }
  }

  /// One value, a pair of values, or mere words.
  ///
  /// @param form a format with a place for each value, such as `%s (%s)`; without values, the words
  public record Field(List<Value> values, String form) {
    static final Field BLANK = new Field(List.of(), "-");

    public static Field of(Value value) {
      return new Field(List.of(value), "%s");
    }

    /// Whether it has no number.
    public boolean isEmpty() {
      return values.stream().noneMatch(Value::isPresent);
    }

    /// The value that a bar or a remark beside the field is about.
    public Value first() {
      return values.getFirst();
    }

    /// Its text, given that of each value; or why it has none.
    public String text(Function<Value, String> text) {
      if (values.isEmpty()) {
        return form;
      }
      return isEmpty() ? text.apply(first()) : form.formatted(values.stream().map(text).toArray());
    }

    /// The [Value#flagged] numbers. `escape` is applied to all words, and then `bold` to each leading value.
    public String text(UnaryOperator<String> escape, UnaryOperator<String> bold) {
      return values.isEmpty() ? escape.apply(form) : text(value -> {
        String number = escape.apply(value.flagged());
        return value.isLeading() ? bold.apply(number) : number;
      });
    }

    /// The numbers, for a place that has the verdict of the first beside them.
    public String numbers() {
      return text(this::numberOf);
    }

    /// One of those.
    public String numberOf(Value value) {
      return value.equals(first()) ? value.number() : value.marked();
    }

    /// The first value with its interval, and then the peak, if it has one.
    public String withInterval() {
      if (isEmpty() || first().withInterval().equals(first().number())) {
        return numbers();
      }
      return first().withInterval() + (values.size() == 1 ? "" : ", peak " + numberOf(values.getLast()));
    }
  }

  /// No table, for an answer that still has rivals.
  public static ValueTable empty(Rivals rivals) {
    return new ValueTable(rivals, List.of(), Orientation.METRICS_ACROSS, List.of(), List.of(), List.of(), "");
  }

  /// This table with other notes.
  public ValueTable withNotes(List<String> others) {
    return new ValueTable(rivals, metrics, orientation, columns, rows, others, labelTitle);
  }

  /// This table with the designs as its columns.
  public ValueTable withDesignsAcross() {
    return hasDesignsAcross() ? this : new Transposition(this).table();
  }

  /// The part of a table with the designs across that has the columns from `from` up to `to`.
  public ValueTable withColumns(int from, int to) {
    List<Row> parts =
        rows.stream().map(row -> new Row(row.group, row.name, "", row.fields.subList(from, to), "")).toList();
    return new ValueTable(rivals, metrics, orientation, columns.subList(from, to), parts, notes, labelTitle);
  }

  public boolean isEmpty() {
    return columns.isEmpty();
  }

  public boolean hasDesignsAcross() {
    return orientation == Orientation.DESIGNS_ACROSS;
  }

  /// Whether each design is compared with its baseline, not with all others.
  public boolean isOfBaselines() {
    return rivals.hasBaselines();
  }

  /// The rows by the title of their group.
  public Map<String, List<Row>> groups() {
    return Groups.grouped(rows, Row::group);
  }

  /// The rows of a table with the designs across that show one of its metrics, with the values of that metric alone.
  public List<Row> rowsOf(Metric metric) {
    Set<Metric> shown = WorkloadTable.withLoad(metric);
    return rows.stream()
        .map(row -> new Row("", row.name, "", row.fields.stream().flatMap(field -> field.values.stream())
            .filter(value -> shown.contains(value.metric())).map(Field::of).toList(), ""))
        .filter(row -> !row.fields.isEmpty()).toList();
  }

  /// The note on the rows that [#rowsOf] lacks; may be empty.
  public String omissionsOf(Metric metric) {
    return hasDesignsAcross() ? new WorkloadTable(rivals, metrics).omissionsOf(metric) : "";
  }

  /// The values that are present, row by row.
  public Stream<Value> values() {
    return fields().flatMap(field -> field.values.stream()).filter(Value::isPresent);
  }

  /// The values of its [#metrics], which leaves out a peak that only accompanies its mean.
  public Stream<Value> ranked() {
    return hasDesignsAcross() ? values() : fields().filter(field -> !field.isEmpty()).map(Field::first);
  }

  private Stream<Field> fields() {
    return rows.stream().flatMap(row -> row.fields.stream());
  }

  /// The pairs that leave a value without a place.
  Stream<PairVerdict> undecidedPairs() {
    return ranked().filter(value -> value.placing().kind() != Placing.Kind.NONE)
        .flatMap(value -> value.verdicts().stream()
            .filter(pair -> !pair.isCompared() || pair.equals(value.placing().toBest())))
        .filter(pair -> pair.outcome() == PairVerdict.Outcome.UNDECIDED)
        .filter(pair -> pair.obstacle() != Obstacle.OVERLAPPING_STEPS);
  }

  /// Says what its ratios and intervals are, and adds the notes.
  public String caption() {
    List<String> sentences = new ArrayList<>();
    if (ranked().anyMatch(value -> value.placing().hasRatio())) {
      sentences.add(isOfBaselines()
          ? "Ratios are to the baseline; unless stated, above 1 is worse."
          : "Ratios are to the best compared value; above 1 is worse.");
    }
    ranked().map(Value::estimate).filter(each -> each.hasEnds() && each.count() > 1).findFirst()
        .ifPresent(each -> sentences.add("A value is the median, with the " + each.kind() + "."));
    boolean hasRanges =
        ranked().anyMatch(each -> each.estimate().count() > 1 || each.placing().interval().contains("range"));
    if (ranked().flatMap(value -> value.verdicts().stream()).anyMatch(pair -> pair.basis() != PairVerdict.Basis.MARGIN)
        || ranked().anyMatch(value -> value.estimate().hasEnds() && value.estimate().count() == 1)) {
      sentences.add("Intervals have 99 % confidence" + (hasRanges ? " unless stated." : "."));
    }
    sentences.add(remarks());
    return String.join(" ", sentences).strip();
  }

  /// The caption of a table of [Value#flagged] numbers. `mark` names the mark of the leading values, such as `Bold`.
  public String legend(String mark) {
    return Stream.of(
            leadingNote(mark),
            isOfBaselines() ? "Ratios are to the baseline, and " + Placing.LEGEND : "",
            values().anyMatch(Value::isUncompared) ? "? marks a value that is not compared." : "",
            values().anyMatch(value -> value.estimate().count() > 1) ? "Values are medians." : "",
            remarks())
        .filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
  }

  /// Says what `mark` means; empty if no value has it.
  public String leadingNote(String mark) {
    return values().anyMatch(Value::isLeading)
        ? mark + " marks the best value, and those with no significant difference from it."
        : "";
  }

  /// The end of a caption, which holds without ratios and intervals too.
  public String remarks() {
    return ((values().anyMatch(Value::hasWarning) ? "* marks a warning. " : "") + String.join(" ", notes)).strip();
  }
}
