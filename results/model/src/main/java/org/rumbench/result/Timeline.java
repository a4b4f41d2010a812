package org.rumbench.result;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The text form of `timeline.csv`: a header line, then one line per [TimelineRow]; one column per purpose that ever
/// wrote.
///
/// Cell and phase names hold no comma, quote or line break, so no quoting is needed.
public final class Timeline {
  private static final List<String> COLUMNS =
      List.of("cell", "phase", "second", "okOperations", "notOkOperations", "p50Nanos", "p99Nanos", "maxNanos",
          "readTransferredBytes", "spaceAllocatedBytes", "spaceMeanBytes", "memoryBytes", "debtBytes", "stallMillis", "gcPauseMillis");
  private static final String WRITTEN_PREFIX = "writtenIssuedBytes.";
  /// Ends the header of a run's file. These columns are for other tools, and are not read.
  private static final String LABELS = ",design,point";

  private Timeline() {}

  /// The text with the design and point of each row's cell added at its end, unless it has them.
  public static String labelled(String text, List<Cell> cells) {
    List<String> lines = text.lines().toList();
    if (lines.getFirst().endsWith(LABELS)) {
      return text;
    }
    Map<String, String> labels = new TreeMap<>();
    cells.forEach(cell -> labels.put(cell.id(),
        CsvText.line(Stream.of(cell.design(), cell.pointName()).map(each -> each.replaceAll("\\p{Cntrl}", " ")))));
    return lines.stream().skip(1).map(line -> line + "," + labels.getOrDefault(line.substring(0, line.indexOf(',')), ",\n"))
        .collect(Collectors.joining("", lines.getFirst() + LABELS + "\n", ""));
  }

  /// Returns the rows as CSV text.
  public static String write(List<TimelineRow> rows) {
    SortedSet<String> purposes = new TreeSet<>();
    rows.forEach(row -> purposes.addAll(row.writtenIssuedBytesByPurpose().keySet()));
    StringBuilder text = new StringBuilder(String.join(",", COLUMNS));
    purposes.forEach(purpose -> text.append(',').append(WRITTEN_PREFIX).append(plain(purpose)));
    text.append('\n');
    for (TimelineRow row : rows) {
      text.append(plain(row.cell())).append(',').append(plain(row.phase())).append(',').append(row.second())
          .append(',').append(row.okOperations()).append(',').append(row.notOkOperations())
          .append(',').append(row.p50Nanos()).append(',').append(row.p99Nanos()).append(',').append(row.maxNanos())
          .append(',').append(text(row.readTransferredBytes())).append(',').append(text(row.spaceAllocatedBytes()))
          .append(',').append(text(row.spaceMeanBytes())).append(',').append(text(row.memoryBytes()))
          .append(',').append(text(row.debtBytes())).append(',').append(text(row.stallMillis()))
          .append(',').append(row.gcPauseMillis());
      for (String purpose : purposes) {
        Long written = row.writtenIssuedBytesByPurpose().get(purpose);
        // Where reads are not counted, neither is what other stores write for purposes of their own.
        text.append(',').append(written == null && row.readTransferredBytes() != null ? "0" : text(written));
      }
      text.append('\n');
    }
    return text.toString();
  }

  /// Parses CSV text that [#write] made; damage is refused with its line number.
  public static List<TimelineRow> read(String text) {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty()) {
      throw new IllegalArgumentException("timeline.csv: empty, a header line was expected");
    }
    List<String> header = List.of(lines.getFirst().replace(LABELS, "").split(",", -1));
    if (header.size() < COLUMNS.size() || !header.subList(0, COLUMNS.size()).equals(COLUMNS)) {
      throw new IllegalArgumentException(
          "timeline.csv line 1: the header must begin with " + String.join(",", COLUMNS));
    }
    List<String> purposes = new ArrayList<>();
    for (String column : header.subList(COLUMNS.size(), header.size())) {
      if (!column.startsWith(WRITTEN_PREFIX)) {
        throw new IllegalArgumentException("timeline.csv line 1: unknown column " + column);
      }
      purposes.add(column.substring(WRITTEN_PREFIX.length()));
    }
    List<TimelineRow> rows = new ArrayList<>(lines.size());
    for (int line = 1; line < lines.size(); line++) {
      String[] fields = lines.get(line).split(",", -1);
      boolean hasLabels = lines.getFirst().endsWith(LABELS) && fields.length >= header.size() + 2;
      rows.add(row(hasLabels ? Arrays.copyOf(fields, header.size()) : fields, purposes, line + 1));
    }
    return List.copyOf(rows);
  }

  private static TimelineRow row(String[] fields, List<String> purposes, int line) {
    int expected = COLUMNS.size() + purposes.size();
    if (fields.length != expected) {
      throw new IllegalArgumentException(
          "timeline.csv line " + line + ": " + fields.length + " fields, " + expected + " expected");
    }
    try {
      Map<String, Long> written = new TreeMap<>();
      for (int i = 0; i < purposes.size(); i++) {
        long bytes = orZero(counted(fields[COLUMNS.size() + i]));
        if (bytes != 0) {
          written.put(purposes.get(i), bytes);
        }
      }
      return new TimelineRow(fields[0], fields[1], Long.parseLong(fields[2]), Long.parseLong(fields[3]),
          Long.parseLong(fields[4]), Long.parseLong(fields[5]), Long.parseLong(fields[6]), Long.parseLong(fields[7]),
          new TreeMap<>(written), counted(fields[8]), counted(fields[9]), measured(fields[10]),
          counted(fields[11]), counted(fields[12]), measured(fields[13]),
          Double.parseDouble(fields[14]));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("timeline.csv line " + line + ": not a number: " + e.getMessage(), e);
    }
  }

  /// A count; nothing where nothing was counted.
  public static long orZero(@Nullable Long count) {
    return count == null ? 0 : count;
  }

  /// A time; none where it was not measured.
  public static double orZero(@Nullable Double time) {
    return time == null ? 0 : time;
  }

  private static @Nullable Long counted(String field) {
    return field.isEmpty() ? null : Long.valueOf(field);
  }

  private static @Nullable Double measured(String field) {
    return field.isEmpty() ? null : Double.valueOf(field);
  }

  private static String text(@Nullable Number figure) {
    return figure == null ? "" : figure.toString();
  }

  private static String plain(String name) {
    if (name.isEmpty() || name.chars().anyMatch(c -> c == ',' || c == '"' || c < ' ')) {
      throw new IllegalArgumentException("a name in the timeline must be plain text without comma or quote: " + name);
    }
    return name;
  }
}
