package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.CsvText;

/// A value of a chart, as a row of the CSV file that accompanies it.
///
/// @param series its line or bar
/// @param x      its place in the series; empty if that has one value
/// @param y      the value, unrounded
/// @param low    lower end of its whisker
/// @param high   upper end
public record PlottedValue(String series, Object x, Object y, @Nullable Double low, @Nullable Double high) {
  PlottedValue(String series, Object x, Object y) {
    this(series, x, y, null, null);
  }

  static String csv(List<PlottedValue> values) {
    return values.stream()
        .map(each -> CsvText.line(Stream.<@Nullable Object>of(each.series, each.x, each.y, each.low, each.high)))
        .collect(Collectors.joining("", CsvText.line(Stream.of("series", "x", "y", "low", "high")), ""));
  }
}
