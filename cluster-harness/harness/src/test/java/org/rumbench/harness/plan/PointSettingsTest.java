package org.rumbench.harness.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class PointSettingsTest {
  private final PointSettings point =
      PointSettings.of(new Configuration(new TreeMap<>(Map.of("given", "1", "open", "1"))), List.of("given"));

  @Test
  void aRuleYieldsToTheUser() {
    point.derive(Rule.DEVICE, Map.of("given", "2", "open", "2"));

    assertThat(point.current().texts()).isEqualTo(Map.of("given", "1", "open", "2"));
    assertThat(point.reasons()).isEqualTo(Map.of("open", Rule.DEVICE.reason));
  }

  @Test
  void aSecondRuleOnOneKeyIsABug() {
    point.derive(Rule.THREADS, "open", 0);

    assertThatIllegalStateException().isThrownBy(() -> point.derive(Rule.DEVICE, "open", 16))
        .withMessage("open is derived by both THREADS and DEVICE");
  }
}
