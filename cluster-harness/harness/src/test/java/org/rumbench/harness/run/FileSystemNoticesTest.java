package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;

/// A directory's name stands for the type of its file system, since mounting one needs privileges.
final class FileSystemNoticesTest {
  @TempDir
  private Path directory;

  private List<String> notices(String target, String key, String value) throws IOException {
    Path file = Files.writeString(directory.resolve("x.yaml"), "{designs: [leveled, bitcask], phases: [max]}");
    ExperimentPlan plan = ExperimentPlan.of(
        ExperimentFile.find(file.toString(), directory), Map.of("target", target, key, value), Engines.all());
    return FileSystemNotices.of(plan, path -> String.valueOf(path.getFileName()));
  }

  @Test
  void thePlanNamesTheEffectAndTheSettingThatAvoidsIt() throws IOException {
    assertThat(notices("engine", "data.dir", directory + "/overlay")).singleElement().asString()
        .contains("overlayfs", "not mapped", "--set data.dir=DIR").doesNotContain(directory.toString());
    assertThat(notices("embedded", "data.nodeDirs", directory + "/ext4," + directory + "/zfs")).singleElement()
        .asString().contains("ZFS", "direct reads", "--set data.nodeDirs=DIR");
  }

  @Test
  void otherFileSystemsAndVirtualTimeGetNoNotice() throws IOException {
    assertThat(notices("engine", "data.dir", directory + "/ext4")).isEmpty();
    assertThat(notices("simulated", "data.dir", directory + "/overlay")).isEmpty();
  }
}
