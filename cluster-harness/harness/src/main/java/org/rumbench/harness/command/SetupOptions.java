package org.rumbench.harness.command;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import org.rumbench.harness.plan.planner.CommandSweep;
import picocli.CommandLine.Option;

/// The options of `run` that spell settings.
final class SetupOptions {
  @Option(names = "--workload", paramLabel = "SPEC",
      description = "A YCSB workload from a to f, a YCSB workload file, or an imported trace. Separate several by "
          + "commas.")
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
      description = "Requests at once in a closed loop: N threads on a single engine, N in flight in a cluster.")
  private @Nullable String threads;

  @Option(names = "--zipf", paramLabel = "EXPONENT", description = WorkloadOptions.ZIPF)
  private @Nullable String zipf;

  @Option(names = "--key-bytes", paramLabel = "SIZE", description = WorkloadOptions.KEY_BYTES)
  private @Nullable String keyBytes;

  @Option(names = "--device", paramLabel = "NAME",
      description = "Disk of each node: gp3 (or cloud) or single-queue, emulated on the real clock; in a simulation "
          + "also nvme, sata or hdd.")
  private @Nullable String device;

  @Option(names = "--value-bytes", paramLabel = "SIZE", description = WorkloadOptions.VALUE_BYTES)
  private @Nullable String valueBytes;

  @Option(names = "--reads", paramLabel = "SHARE", description = WorkloadOptions.READS + " The rest are updates.")
  private @Nullable String reads;

  @Option(names = "--compression", paramLabel = "RATIO",
      description = WorkloadOptions.COMPRESSION + " Designs keep their own codecs.")
  private @Nullable String compression;

  @Option(names = "--data", paramLabel = "SIZE", description = "Live keys and values per node, such as 2GB.")
  private @Nullable String data;

  @Option(names = "--memory", paramLabel = "SIZE",
      description = "Memory of a node's engine, cache included, such as 64MiB.")
  private @Nullable String memory;

  @Option(names = "--rate", paramLabel = "N", description = "Requests per second offered in the latency phase.")
  private @Nullable String rate;

  @Option(names = "--sweep", paramLabel = "NAME=A,B,C",
      description = "Measure at each value of an option, such as value-bytes, or of a setting. Several sweeps cross.")
  private List<String> sweeps = new ArrayList<>();

  private Map<RunOption, String> given() {
    Map<RunOption, String> given = new EnumMap<>(RunOption.class);
    for (RunOption option : RunOption.values()) {
      given.compute(option, (_, _) -> switch (option) {
        case WORKLOAD -> workload == null ? null : WorkloadOptions.spec(workload);
        case ENGINES -> engines;
        case NODES -> nodes;
        case REPLICAS -> replicas;
        case READ_QUORUM -> readQuorum;
        case WRITE_QUORUM -> writeQuorum;
        case THREADS -> threads;
        case ZIPF -> zipf;
        case KEY_BYTES -> keyBytes;
        case DEVICE -> device;
        case VALUE_BYTES -> valueBytes;
        case READS -> reads;
        case COMPRESSION -> compression;
        case DATA -> data;
        case MEMORY -> memory;
        case RATE -> rate;
        case SECONDS, REPEATS -> null; // A rerun has them too.
      });
    }
    return given;
  }

  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    given().forEach((option, text) -> {
      if (option != RunOption.ENGINES && option != RunOption.WORKLOAD) {
        refuseList("--" + option.word(), option.word(), text);
      }
      boolean isList = option == RunOption.WORKLOAD && text.contains(",") && !Files.exists(Path.of(text));
      settings.putAll(isList ? Map.of(CommandSweep.keyOf(option.word()), text) : option.settings(text));
    });
    for (String sweep : sweeps) {
      String[] parts = sweep.split("=", 2);
      UserException.require(parts.length == 2 && !parts[0].isBlank(),
          "--sweep " + sweep + ": write it as NAME=A,B,C, such as value-bytes=1000,4000,16000");
      UserException.require(settings.put(CommandSweep.keyOf(parts[0].strip()), parts[1].strip()) == null,
          "--sweep " + parts[0] + " is given twice; list all its values in one");
    }
    return settings;
  }

  /// Refuses several values where one belongs.
  static void refuseList(String option, String name, String text) {
    UserException.require(!text.matches("[0-9]{1,3}(,0[0-9]{2})(,[0-9]{3})*[a-zA-Z]*"),
        option + " " + text + ": write the number without commas");
    UserException.require(!text.contains(","), option + " takes one value; to measure each, write --sweep "
        + MeasuringCommand.typed(name + "=" + text));
  }

  /// The options for a shell, each after a space.
  String typed() {
    return Stream.concat(
            given().entrySet().stream()
                .map(each -> " --" + each.getKey().word() + " " + MeasuringCommand.typed(each.getValue())),
            sweeps.stream().map(each -> " --sweep " + MeasuringCommand.typed(each)))
        .collect(Collectors.joining());
  }
}
