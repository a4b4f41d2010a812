package org.rumbench.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RotationTest {
  private static final List<Integer> CASES = IntStream.range(0, 10).boxed().toList();

  @Test
  void theFourQuartersTogetherRunEachCaseOnce() {
    assertThat(Stream.of("0", "1", "2", "3").flatMap(quarter -> selected(quarter).stream()))
        .containsExactlyInAnyOrderElementsOf(CASES);
    assertThat(selected("")).isEqualTo(CASES);
  }

  @Test
  void aQuarterThatWouldRunNothingIsRefused() {
    assertThatThrownBy(() -> selected("4")).hasMessageContaining("-Drotation is 4");
  }

  private static List<Integer> selected(String quarter) {
    String before = System.getProperty("rotation", "");
    System.setProperty("rotation", quarter);
    try {
      return Rotation.of(CASES);
    } finally {
      System.setProperty("rotation", before);
    }
  }
}
