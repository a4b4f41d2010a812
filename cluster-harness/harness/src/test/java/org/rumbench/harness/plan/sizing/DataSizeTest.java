package org.rumbench.harness.plan.sizing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.planner.Plans;

class DataSizeTest {
  @TempDir
  private Path directory;

  private List<String> records(String sweep) throws IOException {
    String yaml = Plans.leveled("settings: {target: engine, workload.fillTree: true}, sweep: {" + sweep + "}");
    return Plans.values(new Plans(directory).of(yaml), "workload.records");
  }

  @Test
  void everyPointGetsTheDataThatFillTheLargestTree() throws IOException {
    String small = records("engine.leveled.memtableBytes: [4m]").getFirst();
    String large = records("engine.leveled.memtableBytes: [16m]").getFirst();

    assertThat(small).isNotEqualTo(large);
    assertThat(records("engine.leveled.memtableBytes: [4m, 16m]")).containsExactly(large, large);
  }

  @Test
  void aSweptSizeStays() throws IOException {
    assertThat(records("engine.leveled.memtableBytes: [4m, 16m], workload.records: [500, 900]"))
        .containsExactlyInAnyOrder("500", "500", "900", "900");
  }
}
