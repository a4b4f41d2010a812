package org.rumbench.microbench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.BenchmarkList;
import org.openjdk.jmh.runner.BenchmarkListEntry;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.VerboseMode;

/// The scores that a choice of benchmarks should have: JMH goes on after a failure, and says nothing of it in the end.
///
/// @param options the choice
record Expected(Options options) {
  /// The ones that are missing, by benchmark and parameters.
  List<String> without(Collection<RunResult> results) {
    List<String> missing = new ArrayList<>();
    for (BenchmarkListEntry entry : benchmarks()) {
      missing.addAll(scores(entry));
    }
    results.forEach(result -> missing.removeIf(name(result)::equals));
    return missing;
  }

  /// How many there are, in all modes.
  int count() {
    Collection<Mode> given = options.getBenchModes();
    long modes = Arrays.stream(Mode.values())
        .filter(mode -> mode != Mode.All && (given.contains(mode) || given.contains(Mode.All))).count();
    return without(List.of()).size() * (int) Math.max(1, modes);
  }

  Collection<BenchmarkListEntry> benchmarks() {
    return BenchmarkList.defaultList().find(OutputFormatFactory.createFormatInstance(System.out, VerboseMode.SILENT),
        options.getIncludes(), options.getExcludes());
  }

  private List<String> scores(BenchmarkListEntry entry) {
    List<Map<String, String>> combinations = new ArrayList<>(List.of(new TreeMap<>()));
    for (Map.Entry<String, String[]> parameter : entry.getParams().orElse(Map.of()).entrySet()) {
      Collection<String> values = options.getParameter(parameter.getKey()).orElse(Arrays.asList(parameter.getValue()));
      combinations = combinations.stream().flatMap(before -> values.stream().map(value -> {
        Map<String, String> combination = new TreeMap<>(before);
        combination.put(parameter.getKey(), value);
        return combination;
      })).toList();
    }
    return combinations.stream().map(parameters -> entry.getUsername() + " " + parameters).toList();
  }

  private static String name(RunResult result) {
    return result.getParams().getBenchmark() + " " + KeptResults.parameters(result.getParams());
  }
}
