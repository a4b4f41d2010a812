package org.rumbench.harness.plan.planner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.Assignment;
import org.rumbench.harness.plan.Assignment.Layer;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;

/// What a design that the command line names takes from the experiment: the options and the points of its base. A
/// name that the file itself gives takes nothing, because the file can say what it means.
///
/// @param bases the base of each such name
record Inheritance(Map<String, String> bases) {
  static Inheritance of(Map<String, String> arguments, List<EngineFactory> designs) {
    List<String> names = Engines.namesIn(arguments);
    Map<String, String> bases = new LinkedHashMap<>();
    for (EngineFactory design : designs) {
      String base = Engines.baseOf(design).name();
      if (names.contains(design.name()) && !base.equals(design.name())) {
        bases.put(design.name(), base);
      }
    }
    return new Inheritance(bases);
  }

  /// A value, and if the file sets it for a base, the same for each name of that base.
  Stream<Assignment> withCopies(Assignment value) {
    Stream<Assignment> copies = bases.entrySet().stream()
        .filter(named -> value.layer() != Layer.COMMAND_LINE && value.key().startsWith(prefix(named.getValue())))
        .map(named -> prefix(named.getKey()) + value.key().substring(prefix(named.getValue()).length()))
        .map(key -> value.with(key, value.text()));
    return Stream.concat(Stream.of(value), copies);
  }

  /// Whether a list of the file has a design or its base.
  boolean isAmong(String design, List<String> listed) {
    return listed.contains(design) || listed.contains(bases.getOrDefault(design, design));
  }

  private static String prefix(String design) {
    return KeyNames.ENGINE_PREFIX + design + ".";
  }
}
