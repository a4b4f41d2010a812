package org.rumbench.analysis.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.analysis.ChangedRuns;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricCatalogue;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunJson;
import org.rumbench.result.RunRecord;

/// Two names of one value are judged alike, in eight cells of a run of `read-cost`, with gets and scans.
@Tag("deep")
class MetricFamilyTest {
  private static RunRecord run;

  @BeforeAll
  static void read() throws IOException {
    try (ZipFile zip = new ZipFile("src/test/resources/gets-and-scans.zip")) {
      byte[] json = zip.getInputStream(zip.getEntry("run.json")).readAllBytes();
      run = RunJson.read(new String(json, StandardCharsets.UTF_8));
    }
  }

  private static Metric metric(String key) {
    return MetricCatalogue.find(MetricCatalogue.of(run), key).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "file-reads, request-file-reads", "scan-file-reads, request-file-reads", "file-reads, reads.per-request",
    "scan-file-reads, reads.per-request", "file-bytes, reads.bytes-per-request",
    "scan-file-bytes, reads.bytes-per-request"})
  void synonymsGetEqualWarningsMarginsAndVerdicts(String key, String otherKey) {
    Metric metric = metric(key);
    Metric synonym = metric(otherKey);

    assertThat(PairVerdict.asked(run, metric)).isNotEmpty().allSatisfy(pair -> {
      PairVerdict other = PairVerdict.of(synonym, pair.subject(), pair.reference());
      assertThat(List.of(other.text(), other.margin(), other.words())).as(pair.name())
          .isEqualTo(List.of(pair.text(), pair.margin(), pair.words()));
    });
    for (MarkKind kind : MarkKind.values()) {
      Cell cell = ChangedRuns.marked(run.cells().getFirst(), kind);
      assertThat(Warnings.on(cell, synonym)).as(kind.name()).isEqualTo(Warnings.on(cell, metric));
    }
  }

  @Test
  void theNameOfAPhaseDoesNotChangeAWarning() {
    Cell cell = ChangedRuns.marked(run.cells().getFirst(), MarkKind.OVER_BUDGET);

    assertThat(Warnings.on(cell, Metric.MAX_THROUGHPUT.in("in-memory"))).contains(MarkKind.OVER_BUDGET);
  }
}
