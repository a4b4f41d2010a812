package org.rumbench.harness.plan.catalogue;

import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Levels;
import org.rumbench.harness.plan.SettingUnits;
import org.rumbench.harness.plan.sizing.ClusterSize;
import org.rumbench.harness.plan.sizing.Concurrency;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.workload.system.TraceFiles;
import org.rumbench.workload.system.WorkloadFiles;

/// An option of `run` that spells settings. `--sweep` takes the same names.
public enum RunOption {
  WORKLOAD, ENGINES, NODES, REPLICAS, READ_QUORUM, WRITE_QUORUM, THREADS, ZIPF, KEY_BYTES, DEVICE, VALUE_BYTES, READS,
  COMPRESSION, DATA, MEMORY, RATE, SECONDS, REPEATS;

  /// Its name without the leading dashes.
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<RunOption> named(String word) {
    return Stream.of(values()).filter(each -> each.word().equalsIgnoreCase(word)).findFirst();
  }

  /// The settings for one value.
  public Map<String, String> settings(String text) {
    return switch (this) {
      case WORKLOAD -> workload(WorkloadOptions.spec(text));
      case ENGINES -> Map.of("engines", text);
      case NODES -> Map.of(ClusterSize.NODES, text);
      case REPLICAS -> Map.of(ClusterSize.REPLICAS, text);
      case READ_QUORUM -> Map.of(Levels.READ, text);
      case WRITE_QUORUM -> Map.of(Levels.WRITE, text);
      case THREADS -> Map.of(Concurrency.THREADS.name(), text);
      case ZIPF -> Map.of(WorkloadSettings.ZIPF.name(), text);
      case KEY_BYTES -> Map.of("workload.keyBytes", text);
      case DEVICE -> Map.of(DeviceSettings.KEY, text);
      case VALUE_BYTES -> WorkloadOptions.ofValueBytes(whole(text, number(text, "B")));
      case READS -> WorkloadOptions.ofReads(text);
      case COMPRESSION -> WorkloadOptions.ofCompression(text);
      case DATA -> {
        UserException.require(!text.matches("[1-9][0-9]{0,3}"),
            "--data " + text + " would be bytes; add a unit, such as " + text + "MB");
        yield Map.of(WorkloadSettings.DATA_BYTES.name(), text);
      }
      case MEMORY -> {
        UserException.require(!text.matches("[0-9]{7,}"), "--memory " + text + " would be MiB; add a unit");
        String mebibytes = SettingUnits.convert(MemoryBudget.KEY, text);
        yield Map.of(MemoryBudget.KEY, Integer.toString(whole(text, number(mebibytes, "MiB"))));
      }
      case RATE -> Map.of("run.rate", text);
      case SECONDS -> Map.of("run.seconds", text);
      case REPEATS -> Map.of("run.repeats", text);
    };
  }

  private static Map<String, String> workload(String spec) {
    boolean isTrace = !WorkloadFiles.isBuiltIn(spec) && TraceFiles.isTrace(Path.of(spec));
    return Map.of(isTrace ? TraceSettings.KEY : WorkloadSettings.SPEC, spec);
  }

  double number(String text, String unit) {
    try {
      return Units.parse(text, unit);
    } catch (IllegalArgumentException e) {
      throw new UserException("--" + word() + ": " + e.getMessage());
    }
  }

  private int whole(String text, double value) {
    UserException.require(value == (int) value, "--" + word() + ": '" + text + "' is not a whole number of "
        + (this == MEMORY ? "MiB; write one, such as 64MiB" : "B up to " + Integer.MAX_VALUE));
    return (int) value;
  }
}
