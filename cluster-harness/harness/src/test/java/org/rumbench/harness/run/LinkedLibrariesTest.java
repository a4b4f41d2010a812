package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.PlannedRun;
import org.rumbench.result.RunStore;

class LinkedLibrariesTest {
  @Test
  void aLibraryMustHaveOneDigestInAllCells(@TempDir Path run) throws IOException {
    List<PlannedCell> cells = PlannedRun.of("tour", Path.of("../../workloads/experiments"), Map.of()).plan().cells();
    write(run, cells.get(0), "# loaded libdb.so sha256:aa\n# loaded libz.so sha256:bb\n");
    write(run, cells.get(1), "# loaded libz.so sha256:bb\n");
    assertThat(LinkedLibraries.changed(cells.get(1), cells, run)).isEmpty();

    write(run, cells.get(2), "# loaded libdb.so sha256:cc\n# loaded libz.so sha256:bb\n");
    assertThat(LinkedLibraries.changed(cells.get(2), cells, run)).contains("libdb.so");
  }

  private static void write(Path run, PlannedCell cell, String settings) throws IOException {
    Files.writeString(run.resolve(cell.id() + RunStore.SETTINGS_SUFFIX), settings);
  }
}
