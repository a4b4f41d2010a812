package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.result.StoredRun;

/// Compares the shared libraries that a native engine is linked with across the cells of a run, resumed ones included.
/// Only the dynamic loader of a cell knows those files, so the cell lists their digests with the engine's settings.
final class LinkedLibraries {
  private static final Pattern LOADED = Pattern.compile("^# loaded (.+) sha256:(\\w+)$", Pattern.MULTILINE);

  private LinkedLibraries() {}

  /// The name of a library of which the finished `cell` had another build than one of `all` with the same adapter.
  static Optional<String> changed(PlannedCell cell, List<PlannedCell> all, Path run) throws IOException {
    Map<String, String> own = digests(cell, run);
    for (PlannedCell other : own.isEmpty() ? List.<PlannedCell>of() : all) {
      if (adapter(other).equals(adapter(cell))) {
        for (Map.Entry<String, String> each : digests(other, run).entrySet()) {
          if (!own.getOrDefault(each.getKey(), each.getValue()).equals(each.getValue())) {
            return Optional.of(each.getKey());
          }
        }
      }
    }
    return Optional.empty();
  }

  private static String adapter(PlannedCell cell) {
    return ExternalModule.library(cell.design(), cell.configuration()).orElse("");
  }

  private static Map<String, String> digests(PlannedCell cell, Path run) throws IOException {
    Map<String, String> digests = new TreeMap<>();
    LOADED.matcher(StoredRun.settings(run, cell.id())).results()
        .forEach(line -> digests.put(line.group(1), line.group(2)));
    return digests;
  }
}
