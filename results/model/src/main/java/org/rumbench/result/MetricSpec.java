package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// The definition of a metric: everything that an output needs to show, aggregate and compare it.
///
/// @param key name in goals and summary.csv. A study's keys start with its name and a dot; variants end in @label.
/// @param title name in tables and charts.
/// @param unit unit of its values, such as ms, B, op/s or %; empty for a plain count.
/// @param direction which values are better.
/// @param aggregation how repeats become one value.
/// @param kind what it depends on.
/// @param phase phase in which it is measured; absent for a metric of the whole cell.
public record MetricSpec(
    String key, String title, String unit, Direction direction, Aggregation aggregation, MetricKind kind,
    @Nullable String phase) {
  /// Separates the label of a variant from the key.
  public static final char LABEL = '@';

  /// A metric of the whole cell, aggregated by the median.
  public static MetricSpec of(String key, String title, String unit, Direction direction, MetricKind kind) {
    return new MetricSpec(key, title, unit, direction, Aggregation.MEDIAN, kind, null);
  }

  /// This metric, aggregated by the worst repeat.
  public MetricSpec ofWorstRepeat() {
    return new MetricSpec(key, title, unit, direction, Aggregation.WORST, kind, phase);
  }

  /// This metric, measured in a phase.
  public MetricSpec inPhase(String name) {
    return new MetricSpec(key, title, unit, direction, aggregation, kind, name);
  }

  /// A variant, for a metric that a cell has several times: one per fault or node, say.
  public MetricSpec labelled(String label) {
    return new MetricSpec(key + LABEL + label, title + " (" + label + ")", unit, direction, aggregation, kind, phase);
  }

  /// Title and unit, for a table heading.
  public String heading() {
    return unit.isEmpty() ? title : title + ", " + unit;
  }
}
