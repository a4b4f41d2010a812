package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.rumbench.lsm.LeveledFactory;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class ScenarioFileTest {
  private static ScenarioFile drawn(long seed) {
    ScenarioKind kind = ScenarioKind.values()[Math.floorMod(seed, ScenarioKind.values().length)];
    Scenario scenario = kind.draw(seed, List.of(new LeveledFactory()));
    return new ScenarioFile(scenario, kind.faults(scenario));
  }

  @Test
  void everyDrawnScenarioIsReadBackFromItsText() {
    Seeds.of(600).forEach(seed -> assertThat(ScenarioFile.parse(drawn(seed).text())).as("seed %d", seed).isEqualTo(drawn(seed)));
  }

  @Test
  void anAlteredFileIsRefusedInOneLineOrSurvivesRewriting() {
    List<String> tokens = List.of("null", "-1", "0", "99999999999", "\"x\"", "[]", "{}", "", "true");
    Seeds.of(2_000).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      String text = drawn(seed).text();
      List<MatchResult> values = Pattern.compile("(?<=: )[^,\\n{\\[]+").matcher(text).results().toList();
      MatchResult value = values.get(random.nextInt(values.size()));
      String altered = text.substring(0, value.start()) + tokens.get(random.nextInt(tokens.size())) + text.substring(value.end());
      ScenarioFile file;
      try {
        file = ScenarioFile.parse(altered);
      } catch (IllegalArgumentException e) {
        assertThat(e).as("seed %d", seed).hasMessageNotContaining("\n");
        return;
      }
      assertThat(ScenarioFile.parse(file.text())).as("seed %d", seed).isEqualTo(file);
      assertThat(file.scenario().toString()).doesNotContain("null");
    });
  }
}
