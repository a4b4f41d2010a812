package org.rumbench.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.rumbench.cluster.replica.JitteredOptions;
import org.rumbench.engine.EngineOptions;
import org.rumbench.runtime.Seeds;

class SizeJitterTest {
  private static final EngineOptions OPTIONS =
      new EngineOptions(new TreeMap<>(Map.of("memtableBytes", "1000k", "blockBytes", "4k")));

  @Test
  void threeNodesAlwaysDifferWithinTheBounds() {
    Seeds.of(100).forEach(seed -> {
      JitteredOptions jitter = new JitteredOptions(new SizeJitter(30, seed), OPTIONS);
      long[] kibibytes =
          IntStream.range(0, 3).mapToLong(id -> jitter.ofNode(id).longOf("memtableBytes") >> 10).sorted()
              .toArray();
      assertThat(kibibytes[0]).isGreaterThanOrEqualTo(700);
      assertThat(kibibytes[1] - kibibytes[0]).isGreaterThan(130);
      assertThat(kibibytes[2] - kibibytes[1]).isGreaterThan(130);
      assertThat(kibibytes[2]).isLessThanOrEqualTo(1_300);
      assertThat(jitter.ofNode(0).text("blockBytes")).isEqualTo("4k");
    });
  }

  @Test
  void withoutJitterTheOptionsAreUnchanged() {
    assertThat(new JitteredOptions(SizeJitter.NONE, OPTIONS).ofNode(1)).isEqualTo(OPTIONS);
  }
}
