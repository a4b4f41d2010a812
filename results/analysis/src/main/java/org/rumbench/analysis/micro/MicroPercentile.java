package org.rumbench.analysis.micro;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// A percentile of the times that JMH samples with `-bm sample`, over all forks and in the unit of the score.
enum MicroPercentile {
  P50("p50", "p0.50"),
  P99("p99", "p0.99"),
  P999("p99.9", "p0.999");

  private final String title;
  private final String nameInJmh;

  MicroPercentile(String title, String nameInJmh) {
    this.title = title;
    this.nameInJmh = nameInJmh;
  }

  /// Those that any score of a run has.
  static List<MicroPercentile> in(MicroRun run) {
    return Stream.of(values())
        .filter(percentile -> run.results().stream().anyMatch(result -> percentile.of(result).isPresent()))
        .toList();
  }

  String title() {
    return title;
  }

  Optional<Double> of(MicroResult result) {
    return Optional.ofNullable(result.others().get(nameInJmh + ", " + result.unit()));
  }
}
