package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.NodeDirectories;

/// What the file systems of a plan's data directories do to its timings.
final class FileSystemNotices {
  private static final Map<String, String> EFFECTS_BY_TYPE = Map.of(
      "overlay", "overlayfs, where logs are not mapped: the puts of the built-in designs can be slower",
      "zfs", "ZFS, whose cache is outside the memory budget and before version 2.3 also serves direct reads: reads "
          + "can be much faster than the disk, without a warning");

  private FileSystemNotices() {}

  static List<String> of(ExperimentPlan plan) {
    return of(plan, FileSystemNotices::typeOf);
  }

  /// `types` gives the type of a directory's file system.
  static List<String> of(ExperimentPlan plan, Function<Path, String> types) {
    Path data = RunDirectories.plannedData(plan);
    Map<Path, String> settingByDirectory = new LinkedHashMap<>();
    for (PlannedCell cell : plan.cells()) {
      Configuration settings = cell.configuration();
      if (RunDirectories.usesDisk(settings) && !settings.target().hasVirtualTime()) {
        List<Path> roots = NodeDirectories.roots(settings);
        roots.forEach(root -> settingByDirectory.put(root, NodeDirectories.KEY));
        if (roots.isEmpty()) {
          settingByDirectory.put(data, "data.dir");
        }
      }
    }
    BinaryOperator<String> words = plan.cells().stream().map(PlannedCell::configuration).anyMatch(Emulation::isOn)
        ? FileSystemNotices::ofEmulation
        : FileSystemNotices::notice;
    return settingByDirectory.entrySet().stream()
        .map(each -> words.apply(types.apply(each.getKey()), each.getValue()))
        .filter(notice -> !notice.isEmpty())
        .toList();
  }

  private static String ofEmulation(String type, String setting) {
    return type.equals("tmpfs") ? ""
        : "the emulated disk's files are on " + type + ", which can stall writes; choose a tmpfs with room for five "
            + "times the data: --set " + setting + "=DIR";
  }

  private static String notice(String type, String setting) {
    String effect = EFFECTS_BY_TYPE.get(type);
    return effect == null ? ""
        : "the data are on " + effect + "; for timings, choose a volume with ext4 or XFS: --set " + setting + "=DIR";
  }

  private static String typeOf(Path directory) {
    try {
      return Files.getFileStore(RunDirectories.nearestExisting(directory)).type();
    } catch (IOException e) {
      return ""; // The run will say why it cannot write there.
    }
  }
}
