package org.rumbench.analysis.metric;

import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;

/// The words with which tables, charts and sentences name a metric.
///
/// @param title     the short title; that of its [MetricSpec] has all qualifiers
/// @param unit      the unit in a column's heading, such as `per client byte`
/// @param chartUnit the unit in full, for a chart, such as `file bytes per byte written, per replica`
/// @param topic     what a finding on it is about
public record MetricWords(String title, String unit, String chartUnit, Topic topic) {
  /// Ends a chart's unit; a chart of single engines leaves it out.
  public static final String PER_REPLICA = ", per replica";

  /// The words of a metric that declares only its spec, as a study's does.
  static MetricWords of(MetricSpec spec) {
    String title = spec.title().replace(" response ", " latency ").replace("Throughput, ", "Throughput in phase ");
    Topic topic = spec.kind() == MetricKind.COUNT ? Topic.OTHER : Topic.OTHER_TIMING;
    return new MetricWords(title, spec.unit(), spec.unit(), topic);
  }
}
