package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

@EnabledOnOs(OS.LINUX)
class DiskLibraryTest {

  @ParameterizedTest
  @ValueSource(strings = {"no-such-compiler", "false"})
  void withoutAWorkingCompilerItNamesTheRemedy(String compiler) {
    assertThatThrownBy(() -> DiskLibrary.compile(compiler)).isInstanceOf(UserException.class)
        .hasMessageContainingAll("'" + compiler + "'", "install gcc").hasMessageNotContaining("\n");
  }
}
