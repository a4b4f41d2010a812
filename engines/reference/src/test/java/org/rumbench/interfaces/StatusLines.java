package org.rumbench.interfaces;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/// The progress that the stock YCSB client prints each second, and once more when its threads have ended.
record StatusLines(List<Line> lines) {
  private static final Pattern LINE = Pattern.compile("(?m)^(\\S+ \\S+) \\d+ sec: (\\d+) operations;");
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss:SSS", Locale.ROOT);

  record Line(LocalDateTime time, long operations) {}

  static StatusLines of(String output) {
    return new StatusLines(LINE.matcher(output).results()
        .map(found -> new Line(LocalDateTime.parse(found.group(1), TIME), Long.parseLong(found.group(2)))).toList());
  }

  long operations() {
    return lines.getLast().operations();
  }

  /// The time for each operation since the last line with at most half of them.
  double microsInSecondHalf() {
    Line last = lines.getLast();
    Line half = lines.stream().filter(line -> 2 * line.operations() <= last.operations()).toList().getLast();
    double micros = 1e3 * (double) Duration.between(half.time(), last.time()).toMillis();
    return micros / (double) (last.operations() - half.operations());
  }
}
