package org.rumbench.workload.trace.source;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The separator and the column names of a CSV file. Names match regardless of case, spaces and punctuation.
///
/// @param labels the names as they are written
/// @param used   the columns that have been asked for
record CsvHeader(char separator, List<String> names, List<String> labels, Set<Integer> used) {
  static final int MISSING = -1;
  private static final int MAX_LABEL_LENGTH = 40;

  /// Takes the most frequent of comma, semicolon, tab and bar for the separator.
  static CsvHeader of(String line) {
    char separator = Stream.of(',', ';', '\t', '|')
        .max(Comparator.comparingLong(each -> line.chars().filter(c -> c == each).count())).orElseThrow();
    List<String> names = new ArrayList<>();
    for (String part : line.split(Pattern.quote(String.valueOf(separator)), -1)) {
      boolean isInQuotes = !names.isEmpty() && names.getLast().strip().startsWith("\"")
          && names.getLast().chars().filter(letter -> letter == '"').count() % 2 == 1;
      names.add(isInQuotes ? names.removeLast() + separator + part : part);
    }
    return new CsvHeader(separator, names.stream().map(CsvHeader::normalized).toList(), names, new HashSet<>());
  }

  private static String normalized(String name) {
    // The micro sign in Windows-1252 or UTF-8, and the Greek letter in UTF-8.
    return name.replaceAll("\\xb5|\\xce\\xbc", "u").toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  /// The index of the column with one of these names, or [#MISSING].
  int optional(String... aliases) {
    for (String alias : aliases) {
      int index = names.indexOf(normalized(alias));
      if (index != names.lastIndexOf(normalized(alias))) {
        throw new IllegalArgumentException("the header has two columns named " + alias);
      }
      if (index != MISSING) {
        used.add(index);
        return index;
      }
    }
    return MISSING;
  }

  int required(String... aliases) {
    int index = optional(aliases);
    if (index == MISSING) {
      throw new IllegalArgumentException("expected a header with a column named " + aliases[0]);
    }
    return index;
  }

  /// Names each column that nobody has asked for.
  void noteUnused(OperationMapper mapper) {
    IntStream.range(0, labels.size()).filter(column -> !used.contains(column) && !labels.get(column).isBlank())
        .mapToObj(column -> labels.get(column).replace('"', ' ').strip().replaceAll("[^ -~]+", "?"))
        .forEach(label -> mapper.note("dropped: column " + label.substring(0, Math.min(label.length(), MAX_LABEL_LENGTH))));
  }

  /// Whether a split line is this header, as at the start of each of several concatenated files.
  boolean matches(Line line) {
    for (int i = 0; i < line.fields(); i++) {
      if (!normalized(line.text(i)).equals(i < names.size() ? names.get(i) : "")) {
        return false;
      }
    }
    return true;
  }

  /// Checks that a split line has a field for every column, and nothing after them.
  void requireColumns(Line line) {
    int fields = line.fields();
    while (fields > names.size() && line.length(fields - 1) == 0) {
      fields--;
    }
    if (fields != names.size()) {
      throw new IllegalArgumentException(fields + " columns; expected " + names.size());
    }
  }
}
