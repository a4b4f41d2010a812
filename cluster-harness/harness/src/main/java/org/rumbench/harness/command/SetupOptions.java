package org.rumbench.harness.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Concurrency;
import org.rumbench.harness.plan.DeviceSettings;
import org.rumbench.workload.system.TraceFiles;
import org.rumbench.workload.system.WorkloadFiles;
import picocli.CommandLine.Option;

/// The options of `run` that each spell one setting.
final class SetupOptions {
  @Option(names = "--workload", paramLabel = "SPEC",
      description = "A YCSB workload from a to f, a YCSB workload file, or an imported trace.")
  private @Nullable String workload;

  @Option(names = {"--engines", "--engine"}, paramLabel = "NAMES",
      description = "Designs to compare, separated by commas. `./rumbench engines` lists them.")
  private @Nullable String engines;

  @Option(names = "--nodes", paramLabel = "N",
      description = "Nodes of the cluster. Replicas and quorums that are not given shrink to fit.")
  private @Nullable String nodes;

  @Option(names = "--replicas", paramLabel = "N", description = "Replication factor.")
  private @Nullable String replicas;

  @Option(names = "--read-quorum", paramLabel = "R", description = "Replies that a get waits for.")
  private @Nullable String readQuorum;

  @Option(names = "--write-quorum", paramLabel = "W", description = "Acknowledgements that a write waits for.")
  private @Nullable String writeQuorum;

  @Option(names = "--threads", paramLabel = "N",
      description = "Requests at once in a closed loop: N threads on a bare engine, N in flight in a cluster.")
  private @Nullable String threads;

  @Option(names = "--zipf", paramLabel = "EXPONENT", description = WorkloadOptions.ZIPF)
  private @Nullable String zipf;

  @Option(names = "--key-bytes", paramLabel = "SIZE", description = WorkloadOptions.KEY_BYTES)
  private @Nullable String keyBytes;

  @Option(names = "--device", paramLabel = "NAME",
      description = "Disk of each node: cloud or single-queue, emulated on the real clock; in a simulation also nvme, "
          + "sata or hdd.")
  private @Nullable String device;

  private record Given(String option, String key, @Nullable String text) {}

  private List<Given> all() {
    String spec = workload == null ? null : WorkloadOptions.spec(workload);
    boolean isTrace = spec != null && !WorkloadFiles.isBuiltIn(spec) && TraceFiles.isTrace(Path.of(spec));
    return List.of(
        new Given("--workload", isTrace ? "workload.trace" : "workload.spec", spec),
        new Given("--engines", "engines", engines),
        new Given("--nodes", "cluster.nodes", nodes),
        new Given("--replicas", "cluster.replicas", replicas),
        new Given("--read-quorum", "cluster.readQuorum", readQuorum),
        new Given("--write-quorum", "cluster.writeQuorum", writeQuorum),
        new Given("--threads", Concurrency.THREADS.name(), threads),
        new Given("--zipf", "workload.zipf", zipf),
        new Given("--key-bytes", "workload.keyBytes", keyBytes),
        new Given("--device", DeviceSettings.KEY, device));
  }

  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    for (Given each : all()) {
      if (each.text != null) {
        settings.put(each.key, each.text);
      }
    }
    return settings;
  }

  /// The options for a shell, each after a space.
  String typed() {
    return all().stream()
        .map(each -> each.text == null ? "" : " " + each.option + " " + MeasuringCommand.typed(each.text))
        .collect(Collectors.joining());
  }
}
