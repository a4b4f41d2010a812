package org.rumbench.analysis.answer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.verdict.Placing;

/// A table of values in which the best and their ties are marked. The terminal, the report, its figure and the exports
/// all lay out this one model.
///
/// @param columns the headings of the values
/// @param notes   sentences on the conditions of the values
public record ValueTable(List<String> columns, List<Group> groups, List<String> notes) {
  /// Rows under one title, which may be empty.
  public record Group(String title, List<Row> rows) {}

  /// One field for each column.
  public record Row(String name, List<Field> fields) {}

  /// One value or a pair.
  ///
  /// @param form   a format with a place for each value, such as `%s (%s)`
  /// @param reason why it has no value; may be empty
  public record Field(List<Value> values, String form, String reason) {
    public boolean isEmpty() {
      return values.stream().noneMatch(Value::isPresent);
    }

    /// Its text, in which `escape` is applied to all words, and then `mark` to each leading value.
    public String text(UnaryOperator<String> escape, UnaryOperator<String> mark) {
      if (isEmpty()) {
        return escape.apply(reason.isEmpty() ? "-" : reason);
      }
      return form.formatted(values.stream()
          .map(value -> value.isLeading() ? mark.apply(escape.apply(value.text())) : escape.apply(value.text()))
          .toArray());
    }
  }

  /// A metric of a design at a point.
  public record Value(Metric metric, String point, String design, AnswerTable.Entry entry, boolean isOfBaseline) {
    public boolean isPresent() {
      return !Double.isNaN(entry.value());
    }

    /// Whether it is the best, or does not differ significantly from the best.
    public boolean isLeading() {
      return entry.placing().isLeading();
    }

    boolean isUncompared() {
      return entry.placing().kind() == Placing.Kind.NOT_COMPARED;
    }

    /// The number with its flags, and with its verdict if that is against a baseline.
    public String text() {
      if (isUncompared()) {
        return entry.number() + "?";
      }
      String verdict = isOfBaseline ? entry.placing().brief() : "";
      return verdict.isEmpty() ? entry.number() : entry.number() + " (" + verdict + ")";
    }
  }

  /// The table of any other answer, with a column per metric and a group per point.
  public static ValueTable of(AnswerTable table) {
    List<Group> groups = Groups.grouped(table.rows(), AnswerTable.Row::point).entrySet().stream()
        .map(point -> new Group(point.getKey(), point.getValue().stream().map(row -> row(table, row)).toList()))
        .toList();
    List<String> columns = table.columns().stream()
        .map(column -> column.unit().equals(AnswerTable.MEAN_AND_PEAK)
            ? column.name() + ", " + column.unit()
            : column.name() + (column.unit().matches("×?") ? "" : " (" + column.unit() + ")"))
        .toList();
    return new ValueTable(columns, groups, table.notes());
  }

  private static Row row(AnswerTable table, AnswerTable.Row row) {
    List<Field> fields = new ArrayList<>();
    for (int column = 0; column < row.entries().size(); column++) {
      Metric metric = table.columns().get(column).metric();
      AnswerTable.Entry entry = row.entries().get(column);
      Value value = new Value(metric, row.point(), row.name(), entry.withoutPeak(), table.isOfBaselines());
      if (entry.peak() == null) {
        fields.add(new Field(List.of(value), "%s", ""));
      } else {
        Value peak = new Value(PeakSpace.of(metric), row.point(), row.name(), entry.peak(), false);
        fields.add(new Field(List.of(value, peak), "%s (%s)", ""));
      }
    }
    String label = row.label().isEmpty() ? "" : ", " + table.labelTitle() + ": " + row.label();
    return new Row(row.name() + label, fields);
  }

  /// The values that are present, row by row.
  public Stream<Value> values() {
    return groups.stream().flatMap(group -> group.rows.stream()).flatMap(row -> row.fields.stream())
        .flatMap(field -> field.values.stream()).filter(Value::isPresent);
  }

  /// The legend and the notes. `mark` names the mark of the leading values, such as `Bold`.
  public String caption(String mark) {
    List<String> sentences = new ArrayList<>();
    if (values().anyMatch(Value::isLeading)) {
      sentences.add(mark + " marks the best value, and those with no significant difference from it.");
    }
    if (values().anyMatch(Value::isOfBaseline)) {
      sentences.add("Ratios are to the baseline, and " + Placing.LEGEND);
    }
    if (values().anyMatch(Value::isUncompared)) {
      sentences.add("? marks a value that is not compared.");
    }
    if (values().anyMatch(value -> value.entry.hasWarning())) {
      sentences.add("* marks a warning.");
    }
    if (values().anyMatch(value -> value.entry.estimate().count() > 1)) {
      sentences.add("Values are medians.");
    }
    sentences.addAll(notes);
    return String.join(" ", sentences);
  }
}
