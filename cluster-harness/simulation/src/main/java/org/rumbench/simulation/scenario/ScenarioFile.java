package org.rumbench.simulation.scenario;

import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/// A whole scenario with its faults as JSON, so that it replays whatever becomes of the draw and the installed designs.
public record ScenarioFile(Scenario scenario, FaultSchedule faults) {
  private static final int FORMAT = 1;
  private static final int MAX_OWNERS = 64;
  private static final int MAX_COUNT = 10_000_000;
  private static final JsonMapper JSON = JsonMapper.builder()
      .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
      .enable(SerializationFeature.INDENT_OUTPUT).build();

  private record Stored(int format, Scenario scenario, List<String> faults) {}

  public String text() {
    return JSON.writeValueAsString(new Stored(FORMAT, scenario, faults.lines())) + "\n";
  }

  /// Throws an [IllegalArgumentException] of one line for any other text.
  public static ScenarioFile parse(String text) {
    try {
      JsonNode tree = JSON.readTree(text);
      if (tree.at("/scenario/options") instanceof ObjectNode options) {
        options.putIfAbsent("tuning", JSON.valueToTree(ReplicaTuning.NONE)); // Older files lack it.
      }
      Stored stored = JSON.treeToValue(tree, Stored.class);
      Scenario scenario = stored.scenario();
      Scenario.Load load = scenario.load();
      Objects.requireNonNull(scenario.design(), "design is null");
      var _ = scenario.toString(); // Fails on any other null.
      if (stored.format() != FORMAT) {
        throw new IllegalArgumentException("format " + stored.format() + " needs another release");
      }
      if (scenario.nodes() < scenario.config().quorums().replicas() || load.clients() < 1
          || scenario.clocks().size() != scenario.nodes() + load.clients() || scenario.clocks().size() > MAX_OWNERS) {
        throw new IllegalArgumentException("it needs N nodes, a client, and a clock for each, " + MAX_OWNERS + " at most");
      }
      if (IntStream.of(load.inFlight(), load.keys(), load.valueBytes(), load.pauseMicros(), load.operations() + 1,
          scenario.options().deployment().racks()).anyMatch(count -> count < 1 || count > MAX_COUNT + 1)) {
        throw new IllegalArgumentException("its racks and the numbers of its load must be from 1 to " + MAX_COUNT);
      }
      return new ScenarioFile(scenario, FaultSchedule.parse(stored.faults(), scenario.owners()));
    } catch (RuntimeException e) {
      // Jackson, the records' constructors and missing values each fail in their own way.
      throw new IllegalArgumentException(String.valueOf(e.getMessage()).lines().findFirst().orElse(""), e);
    }
  }
}
