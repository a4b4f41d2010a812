package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.DoubleSummaryStatistics;
import java.util.Locale;

/// The table that the script `results/published/time-interfaces` writes.
final class InterfaceRatios {
  private static final int RATIO_COLUMN = 4;

  private InterfaceRatios() {}

  /// The lowest and the highest median among the rows of a pattern, in which `*` is any text.
  static String span(String pattern) {
    DoubleSummaryStatistics ratios = PublishedTable.lines("interfaces.txt").stream()
        .map(line -> line.split(" +", -1))
        .filter(columns -> columns[0].matches(pattern.replace("*", ".*")))
        .mapToDouble(columns -> Double.parseDouble(columns[RATIO_COLUMN]))
        .summaryStatistics();
    assertThat(ratios.getCount()).as("rows named %s", pattern).isPositive();
    return ratios.getCount() == 1
        ? String.format(Locale.ROOT, "%.2f", ratios.getMin())
        : String.format(Locale.ROOT, "%.2f to %.2f", ratios.getMin(), ratios.getMax());
  }
}
