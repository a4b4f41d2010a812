package org.rumbench.harness.plan.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExperimentLabelsTest {
  @TempDir private Path directory;

  private ExperimentFile read(String labels) throws IOException {
    Path file = Files.writeString(directory.resolve("e.yaml"),
        "designs: [leveled]\npoints: {small: {}}\nsweep: {run: {rate: [1, 2]}}\nlabels: " + labels);
    return ExperimentFile.find(file.toString(), directory);
  }

  @Test
  void aLabelNamesAPointAKeyOrAValue() throws IOException {
    assertThat(read("{small: little data, run.rate: \"{} op/s\", run.rate=1: idle}").labels())
        .isEqualTo(Map.of("small", "little data", "run.rate", "{} op/s", "run.rate=1", "idle"));
  }

  @Test
  void anyOtherIsRefusedWithItsLine() {
    assertThatThrownBy(() -> read("{large: much data}")).hasMessageContainingAll("line 4", "known: small, run.rate");
    assertThatThrownBy(() -> read("{small: ''}")).hasMessageContaining("line 4");
  }
}
