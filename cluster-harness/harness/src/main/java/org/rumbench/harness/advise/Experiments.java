package org.rumbench.harness.advise;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.storage.system.TemporaryDirectory;
import org.rumbench.workload.system.WorkloadFiles;

/// The experiment files of an advice: the scale model and the check differ only in size.
final class Experiments {
  static final List<String> DESIGNS = List.of("leveled", "size-tiered", "bitcask", "wisckey");

  private static final Map<String, String> DEFAULTS = Map.of("target", "engine", "max.seconds", "3",
      "max.settle", "true", "run.seconds", "4", "run.commonShare", "0.2");
  /// The driver's bookkeeping.
  private static final int HEAP_BYTES_PER_RECORD = 48;
  /// The read cache's pages are off-heap, but its index is not.
  private static final double HEAP_PER_CACHED_BYTE = 0.05;
  private static final int BASE_HEAP_MIB = 768;
  private static final int BASE_DIRECT_MIB = 1024;

  private Experiments() {}

  /// The plan for these settings, which are read like `--set` arguments.
  static ExperimentPlan resolve(Map<String, String> settings) throws IOException {
    Path file = TemporaryDirectory.present().newFile("rumbench-advise", ".yaml");
    try {
      return plan(Files.writeString(file, text("advise", "Which design?", DESIGNS, DEFAULTS)), settings);
    } finally {
      Files.delete(file);
    }
  }

  static ExperimentPlan plan(Path file, Map<String, String> settings) {
    return ExperimentPlan.of(ExperimentFile.find(file.toString(), file), settings, Engines.all());
  }

  static String text(String name, Scale scale, List<Candidate> designs) {
    Configuration resolved = scale.question().plan().base();
    double engineBytes = designs.stream()
        .mapToDouble(each -> scale.costs(Engines.named(each.design()), each.step()).peakMemoryBytes()).max().orElse(0);
    double heapBytes = (double) scale.records() * HEAP_BYTES_PER_RECORD + 2 * engineBytes
        + HEAP_PER_CACHED_BYTE * Math.min((double) scale.memoryBytes(), 2 * scale.dataBytes());
    Map<String, String> settings = new TreeMap<>(DEFAULTS);
    settings.put("jvm.heapMiB", Long.toString(BASE_HEAP_MIB + ((long) heapBytes >> 20)));
    settings.put("jvm.directMiB", Long.toString(BASE_DIRECT_MIB + ((long) (2 * engineBytes) >> 20)));
    settings.putAll(scale.question().given());
    settings.keySet().removeIf(key -> key.equals("engines") || Redaction.isSecret(key));
    // Proportions are exact with --set, but weights in a file.
    resolved.texts().forEach((key, text) -> {
      if (key.startsWith("workload.ycsb.") && key.endsWith("proportion")) {
        settings.put(key, text);
      }
    });
    settings.computeIfPresent("workload.spec",
        (_, spec) -> WorkloadFiles.isBuiltIn(spec) ? spec : Path.of(spec).toAbsolutePath().toString());
    settings.put("workload.records", Long.toString(scale.workload().loadedRecords(scale.records())));
    settings.put(MemoryBudget.KEY, Long.toString(scale.memoryBytes() >> 20));
    designs.forEach(each -> Stream.of(scale.sizes(Engines.named(each.design())), each.step()).forEach(options ->
        options.forEach((option, text) -> settings.put("engine." + each.design() + "." + option, text))));
    return text(name, "What does each design cost with " + AdviceText.size(scale) + "?",
        designs.stream().map(Candidate::design).toList(), settings);
  }

  private static String text(String name, String question, List<String> designs, Map<String, String> settings) {
    return """
        name: %s
        question: %s
        designs: %s
        phases: [max, run]
        settings:
        """.formatted(name, question, designs)
        + settings.entrySet().stream()
            .map(each -> "  " + each.getKey() + ": '" + each.getValue().replace("'", "''") + "'\n")
            .collect(Collectors.joining());
  }
}
