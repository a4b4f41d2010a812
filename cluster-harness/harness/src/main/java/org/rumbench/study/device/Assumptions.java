package org.rumbench.study.device;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.store.DeviceSettings;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.result.Cell;
import org.rumbench.result.StudyResult;

/// The settings that move modelled times. Each cell stores them, because a preset's values may change between releases.
final class Assumptions {
  private static final String PREFIX = "assumed.";
  private static final String READS_FIRST = "device.order";
  private static final String DIRECT = "device.directReads";
  private static final List<String> NUMBERS = List.of("device.readBytesPerSecond", "device.writeBytesPerSecond",
      "device.readIops", "device.writeIops", "device.latencyMicros", "device.writeLatencyMicros", "device.syncMicros",
      "device.writeBackBytes", "device.writeBackDepth", DeviceSettings.TOTAL_DEPTH.name(), "device.dirtyShare",
      "memory.budgetMiB", "cluster.storageThreads",
      "cluster.backgroundThreads", "cpu.cores", "cpu.nanosPerByte", "cpu.taskMicros", "link.latencyMicros",
      "link.jitterMicros", "link.slowShare", "link.slowMillis");

  private Assumptions() {}

  /// The settings as observations.
  static Map<String, Double> of(Configuration settings) {
    Map<String, Double> values = new TreeMap<>();
    NUMBERS.stream().filter(key -> key.startsWith(DeviceSettings.KEY) || !Emulation.isOn(settings))
        .forEach(key -> values.put(PREFIX + key, settings.doubleOf(key)));
    values.put(PREFIX + READS_FIRST, settings.text(READS_FIRST).equals("reads-first") ? 1.0 : 0.0);
    values.put(PREFIX + DIRECT, settings.booleanOf(DIRECT) ? 1.0 : 0.0);
    if (Emulation.dilation(settings) > 1) {
      values.put(PREFIX + Emulation.DILATION, (double) Emulation.dilation(settings));
    }
    if (DeviceSettings.model(settings).burstNanos() > 0) {
      values.put(PREFIX + DeviceSettings.BURST, DeviceSettings.BURST.in(settings));
      values.put(PREFIX + DeviceSettings.BYTE_BURST, DeviceSettings.byteBurstMillis(settings));
    }
    return values;
  }

  /// A cell's stored settings, each as `key=value`.
  static List<String> texts(Cell cell) {
    StudyResult result = cell.studyResults().get(DeviceStudy.NAME);
    Map<String, Double> stored = result == null ? Map.of() : result.observations();
    return stored.entrySet().stream().filter(each -> each.getKey().startsWith(PREFIX))
        .map(each -> text(each.getKey().substring(PREFIX.length()), each.getValue())).toList();
  }

  private static String text(String key, double value) {
    return key + "=" + switch (key) {
      case READS_FIRST -> value == 0 ? "arrival" : "reads-first";
      case DIRECT -> Boolean.toString(value != 0);
      default -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    };
  }
}
