package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.function.Function;

/// Runs a stored scenario and returns the rules that it broke. Found by name, like [SeedJudge].
public final class FileJudge implements Function<String, List<String>> {
  @Override
  public List<String> apply(String text) {
    ScenarioFile file = ScenarioFile.parse(text);
    return new SeedJudge().run(file.scenario(), file.faults()).violations().stream()
        .map(each -> each.rule() + ": " + each.text()).toList();
  }
}
