package org.rumbench.study.repair;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.result.MetricSpec;

/// One outage of the study, and the way in which the node catches up.
///
/// @param usesHints whether it gets hints, rather than a round of anti-entropy
/// @param percent   of the keys that it misses
record Trial(boolean usesHints, BigDecimal percent) {
  private static final String HINTS = "hints-";
  private static final String MERKLE = "merkle-";

  /// Both ways for each percentage of the settings.
  static List<Trial> all(Configuration settings) {
    String text = RepairStudy.MISSED_PERCENTS.in(settings);
    List<String> parts = Stream.of(text.split(",", -1)).map(String::strip).toList();
    if (!parts.stream().allMatch(part -> part.matches("100|[0-9]{1,2}(\\.[0-9]{1,6})?"))) {
      throw new UserException(RepairStudy.MISSED_PERCENTS + " is '" + text
          + "', but must be numbers from 0 to 100, separated by ',', such as 0,0.1,1");
    }
    return parts.stream().map(part -> new BigDecimal(part).stripTrailingZeros()).distinct().sorted()
        .flatMap(percent -> Stream.of(new Trial(false, percent), new Trial(true, percent))).toList();
  }

  /// The trials whose labels occur in these keys of metrics or observations, anti-entropy first.
  static List<Trial> in(Stream<String> keys) {
    return keys.filter(key -> key.indexOf(MetricSpec.LABEL) >= 0)
        .map(key -> key.substring(key.indexOf(MetricSpec.LABEL) + 1)).distinct()
        .map(label -> new Trial(label.startsWith(HINTS), new BigDecimal(label.substring(label.indexOf('-') + 1))))
        .sorted(Comparator.comparing(Trial::usesHints).thenComparing(Trial::percent)).toList();
  }

  /// A metric, followed by its form for each trial.
  static Stream<MetricSpec> expand(MetricSpec metric, List<Trial> trials) {
    return Stream.concat(Stream.of(metric), trials.stream().map(trial -> trial.of(metric)));
  }

  /// A metric as measured in this trial.
  MetricSpec of(MetricSpec metric) {
    MetricSpec labelled = metric.labelled((usesHints ? HINTS : MERKLE) + percent.toPlainString());
    String title = metric.title() + ": " + (usesHints ? "hints, " : "repair, ") + percent.toPlainString() + " % missed";
    return MetricSpec.of(labelled.key(), title, metric.unit(), metric.direction(), metric.kind());
  }
}
