package org.rumbench.cluster.purge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class PurgeReportTest {
  @Test
  void aReportSurvivesTheWireAndOneOfAnotherLengthIsRejected() {
    Seeds.of(200).forEach(seed -> {
      RandomStream random = Entropy.of(seed).stream("report");
      PurgeReport report = new PurgeReport(random.nextLong(), random.nextLong(), random.nextInt(), random.nextBoolean(),
          "ü".repeat(random.nextInt(3)), "x".repeat(random.nextInt(3)));
      byte[] bytes = report.encode();

      assertThat(PurgeReport.decode(bytes)).as("seed %d", seed).isEqualTo(report);
      for (int length : List.of(random.nextInt(bytes.length), bytes.length + 1)) {
        assertThat(PurgeReport.decode(Arrays.copyOf(bytes, length))).as("seed %d", seed).isNull();
      }
    });
  }
}
