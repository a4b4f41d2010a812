package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// A CSV file of `results/published` that has no quoted fields.
record PublishedTable(String name) {
  /// The distinct values of a column in the rows that have all these fields.
  List<String> column(String column, Map<String, String> fields) {
    List<List<String>> rows = lines(name).stream().map(line -> List.of(line.split(",", -1))).toList();
    List<String> header = rows.getFirst();
    assertThat(header).as("columns of %s", name).contains(column).containsAll(fields.keySet());
    return rows.stream().skip(1)
        .filter(row -> fields.keySet().stream().allMatch(key -> row.get(header.indexOf(key)).equals(fields.get(key))))
        .map(row -> row.get(header.indexOf(column)))
        .distinct()
        .toList();
  }

  /// The value that those rows must share.
  String only(String column, Map<String, String> fields) {
    List<String> values = column(column, fields);
    assertThat(values).as("%s in the rows %s of %s", column, fields, name).hasSize(1);
    return values.getFirst();
  }

  /// The lines of any published file.
  static List<String> lines(String name) {
    try {
      return Files.readAllLines(Path.of("../../results/published", name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
