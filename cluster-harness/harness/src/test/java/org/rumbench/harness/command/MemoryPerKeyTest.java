package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.verdict.Rivals;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.VariantCells;

/// Memory per key ranks no index that lives in the cache, also in the runs of earlier releases.
@Tag("deep")
class MemoryPerKeyTest {
  @TempDir
  private Path directory;

  private RunRecord load(String archive) throws IOException {
    return RunStore.load(RunArchive.unpack(Path.of(archive), directory)).record();
  }

  @Test
  void wisckeyAndRocksdbAreNotRankedButTheOthersAre() throws IOException {
    RunRecord run = load("src/test/resources/ycsb-suite-73e1732e.zip");
    Rivals rivals = new Rivals(run, Rivals.Kind.DESIGNS);

    Map<String, Placing> placings = CellSummary.of(run).stream().filter(each -> each.sweep().containsValue("ageing"))
        .collect(Collectors.toMap(CellSummary::design, each -> rivals.placing(Metric.MEMORY_PER_KEY, each)));

    assertThat(placings).extractingByKeys("wisckey", "rocksdb-leveled", "leveled").extracting(Placing::kind)
        .containsExactly(Placing.Kind.NOT_COMPARED, Placing.Kind.NOT_COMPARED, Placing.Kind.BEST_COMPARED);
    assertThat(placings).extractingByKey("bitcask").matches(placing -> placing.toBest() != null
        && placing.toBest().isWorse() && placing.toBest().reference().design().equals("leveled"));
  }

  @Test
  void aTwoLevelIndexIsNotRanked() throws IOException {
    Map<String, Boolean> isRanked = CellSummary.of(load("../../results/published/tour-what-if.zip")).stream()
        .filter(each -> each.design().equals("leveled"))
        .collect(Collectors.toMap(each -> each.sweep().getOrDefault(VariantCells.KEY, "default"),
            each -> Placing.isRanked(Metric.MEMORY_PER_KEY, each)));

    assertThat(isRanked).containsAllEntriesOf(Map.of("default", true, "compression", true, "two-level index", false));
  }
}
