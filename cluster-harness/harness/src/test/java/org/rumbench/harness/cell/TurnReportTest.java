package org.rumbench.harness.cell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.OperationType;

final class TurnReportTest {
  @Test
  void aReportAndItsHistogramsSurviveTheirLine() {
    SplittableRandom random = new SplittableRandom(Seeds.one(1));
    ByteBuffer scratch = ByteBuffer.allocate(TurnSample.newHistogram().getNeededByteBufferCapacity());
    for (int trial = 0; trial < 50; trial++) {
      Map<String, Histogram> recorded = new TreeMap<>();
      for (int left = random.nextInt(20); left > 0; left--) {
        recorded.computeIfAbsent(OperationType.values()[random.nextInt(3)].name(), _ -> TurnSample.newHistogram())
            .recordValue(random.nextLong(1L << random.nextInt(41)));
      }
      Map<String, String> encoded = new TreeMap<>();
      recorded.forEach((operation, histogram) -> encoded.put(operation, TurnSample.encode(histogram, scratch)));
      TurnReport report = new TurnReport("run", random.nextLong(), random.nextDouble(1e9),
          new TurnSample(random.nextLong(), random.nextLong(), random.nextBoolean(), encoded));

      TurnReport decoded = TurnReport.decode(report.encode());
      Map<String, Histogram> pooled = new TreeMap<>();
      decoded.sample().addTo(pooled);

      assertThat(decoded).isEqualTo(report);
      assertThat(pooled).isEqualTo(recorded);
    }
  }
}
