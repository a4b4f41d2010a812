package org.rumbench.wisckey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.EngineOptions;

final class WisckeyOptionsTest {
  private static WisckeyOptions of(Map<String, String> given) {
    return WisckeyOptions.of(EngineOptions.of(WisckeyOptions.specs(), given));
  }

  @Test
  void aThresholdOfRelocationAsksForItUnlessItIsSwitchedOff() {
    WisckeyOptions relocating = of(Map.of("relocateInCompaction", "true"));

    assertThat(relocating.relocateInCompaction()).isTrue();
    assertThat(of(Map.of()).relocateInCompaction()).isFalse();
    assertThat(of(Map.of("relocateDeadFraction", "0.35"))).isEqualTo(relocating);
    assertThat(of(Map.of("relocateAgeCutoff", "1"))).isEqualTo(relocating);
    assertThat(of(Map.of("relocateAgeCutoff", "1", "relocateInCompaction", "false")).relocateInCompaction()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"relocateInCompaction", "relocateDeadFraction", "relocateAgeCutoff"})
  void otherTextIsRefusedByName(String option) {
    assertThatIllegalArgumentException().isThrownBy(() -> of(Map.of(option, "yes")))
        .withMessageStartingWith(option + " is 'yes'");
  }
}
