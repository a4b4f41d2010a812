package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;

class LatexTextTest {
  private static final String SIGNS = "ab 1\n\\{}$&#^_%~<>|[*\"αθλμµσΔΩΑο×±≤≥≠≈∞→−²°";

  @Test
  void greekLettersAndMathematicalSignsBecomeCommands() {
    assertThat(LatexText.escape("θ ≤ 5 µs ± Δ")).isEqualTo("$\\theta$ $\\leq$ 5 $\\mu$s $\\pm$ $\\Delta$");
  }

  @Test
  void nothingButPlainAsciiIsLeftOutsideOfCommands() {
    Seeds.of(1_000).forEach(seed -> {
      String text = new SplittableRandom(seed).ints(12, 0, SIGNS.length())
          .mapToObj(index -> SIGNS.substring(index, index + 1)).collect(Collectors.joining());
      String commands = "\\\\[&%$#_{}]|\\\\[a-z]+\\{}|\\$[-^\\\\\\w]+\\$|\\{[\\[*]}|\\{\\\\ttfamily\\\\char34}";
      assertThat(LatexText.escape(text).replaceAll(commands, "")).as("seed %d", seed).matches("[a-zA-Z1 ]*");
    });
  }
}
