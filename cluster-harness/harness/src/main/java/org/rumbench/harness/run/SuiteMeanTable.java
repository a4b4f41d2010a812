package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.Headlines;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.SuiteMean;
import org.rumbench.result.RunRecord;

/// The [SuiteMean]s of a run for the terminal.
final class SuiteMeanTable {
  private SuiteMeanTable() {}

  /// Empty if none of the metrics has one.
  static String render(RunRecord run, List<Metric> metrics) {
    List<SuiteMean> means = SuiteMean.of(run, metrics);
    if (means.isEmpty()) {
      return "";
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(Stream.concat(Stream.of(""), means.stream().map(mean -> Headlines.title(mean.metric()))).toList());
    for (String design : run.experiment().designs()) {
      rows.add(Stream.concat(Stream.of(design), means.stream().map(mean -> text(mean, design))).toList());
    }
    return RunText.wrap(SuiteMean.caption(run, means)) + TextTable.render(rows, means.size());
  }

  private static String text(SuiteMean mean, String design) {
    return mean.entries().stream().filter(each -> each.design().equals(design)).findFirst()
        .map(each -> each.text() + " (" + (each.interval() == null ? mean.words(each) : each.range()) + ")")
        .map(RunText::ascii)
        .orElse("-");
  }
}
