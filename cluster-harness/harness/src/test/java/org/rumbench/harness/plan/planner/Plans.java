package org.rumbench.harness.plan.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;

/// Plans experiment files that a test writes into `directory`.
public record Plans(Path directory) {
  private static final List<EngineFactory> ENGINES = Engines.all();

  /// `arguments` are those of `--set`.
  public ExperimentPlan of(String yaml, String... arguments) throws IOException {
    Map<String, String> given = new TreeMap<>();
    for (String each : arguments) {
      given.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
    }
    Path file = Files.writeString(directory.resolve("x.yaml"), yaml);
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), directory), given, ENGINES);
  }

  /// A file for `leveled` whose second line has these fields.
  public static String leveled(String fields) {
    return "{designs: [leveled],\n " + fields + "}";
  }

  public static List<String> values(ExperimentPlan plan, String key) {
    return plan.cells().stream().map(cell -> cell.configuration().text(key)).toList();
  }

  public void assertRefused(String yaml, String message, String... arguments) {
    assertThatThrownBy(() -> of(yaml, arguments)).as(message)
        .isInstanceOfSatisfying(UserException.class, e -> assertThat(e.exitStatus()).isEqualTo(2))
        .hasMessageContaining(message).hasMessageNotContaining("\n");
  }
}
