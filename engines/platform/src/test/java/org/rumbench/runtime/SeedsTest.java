package org.rumbench.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedsTest {
  private final Properties before = (Properties) System.getProperties().clone();

  @AfterEach
  void restoreProperties() {
    System.setProperties(before);
  }

  @ParameterizedTest
  @CsvSource({
    "'',    '',   '', 1,    20, 7",
    "0.1,   '',   '', 1,    2,  7",
    "0.001, '',   '', 1,    1,  7",
    "2,     1000, '', 1001, 40, 1007",
    "2,     1000, 33, 33,   1,  33",
  })
  void propertiesChooseAllButPinnedSeeds(String factor, String offset, String replayed, long first, int count, long one) {
    System.setProperty("seeds", factor);
    System.setProperty("seeds.offset", offset);
    System.setProperty("seed", replayed);
    assertThat(Seeds.of(20).toArray()).hasSize(count).startsWith(first).endsWith(first + count - 1);
    assertThat(Seeds.one(7)).isEqualTo(one);
    assertThat(Seeds.pinned(3).toArray()).containsExactly(1, 2, 3);
  }
}
