package org.rumbench.reference.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.DesignVariant;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.store.system.Backend;

class RocksdbVariantsTest {
  private static final EngineFactory LEVELED = new RocksdbLeveledFactory();
  private static final String BARE = "compression=kNoCompression\nlevel_compaction_dynamic_level_bytes=false\n";

  @TempDir
  private Path directory;

  private Map<String, String> file(String lines) throws IOException {
    Path file = Files.writeString(directory.resolve("OPTIONS"), "[CFOptions \"default\"]\n" + lines);
    return Map.of("optionsFile", file.toString(), "fileIsBaseline", "true");
  }

  private static List<DesignVariant> variants(EngineFactory design, Map<String, String> options, long budgetBytes) {
    return design.variants(EngineOptions.of(design.options(), options), budgetBytes);
  }

  private static String changes(List<DesignVariant> variants, String label) {
    return Objects.requireNonNull(variants.stream().filter(each -> each.label().equals(label)).findFirst()
        .orElseThrow().options().get(RocksdbOverrides.CHANGES));
  }

  @Test
  void rocksdbRunsTheLinesOfEachVariant() throws IOException {
    Map<String, String> options = file(BARE);
    List<DesignVariant> variants = variants(LEVELED, options, 0);

    assertThat(variants).map(DesignVariant::label).containsExactly("Bloom filter", "twice the write buffer",
        "later level-0 trigger", "dynamic levels", "LZ4 compression", "universal compaction", "BlobDB");
    for (DesignVariant variant : variants) {
      Design design = new Design(LEVELED, new TreeMap<>(options)).with(variant.options());
      try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory.resolve(variant.label()))) {
        assertThat(Objects.requireNonNull(store.engine().account()).settings())
            .contains(changes(variants, variant.label()).split(";", -1));
      }
    }
  }

  @Test
  void whatTheFileHasIsNoVariant() throws IOException {
    Map<String, String> options = file("""
        compaction_style=kCompactionStyleUniversal
        enable_blob_files=true
        compression=kZSTD
        [TableOptions/BlockBasedTable "default"]
        filter_policy=ribbonfilter:10
        """);

    assertThat(variants(new RocksdbUniversalFactory(), options, 0)).map(DesignVariant::label)
        .containsExactly("twice the write buffer", "later level-0 trigger");
  }

  @Test
  void blobsKeepTheCompressionOfTheTables() throws IOException {
    assertThat(changes(variants(LEVELED, file("compression=kZSTD"), 0), "BlobDB"))
        .contains("blob_compression_type=kZSTD");
  }

  @Test
  void aLargerBufferLeavesTheSharedCacheInPlace() {
    Map<String, String> options = Map.of("memtableBytes", "4m", "sharedCache", "true", "blockCacheBytes", "30m");

    assertThat(changes(variants(LEVELED, options, 40 << 20), "twice the write buffer"))
        .matches("write_buffer_size=" + (8 << 20) + ";max_bytes_for_level_base=\\d+");
  }

  @Test
  void aVariantStartsFromTheOptionsInEffect() {
    Map<String, String> options = Map.of("maxImmutableMemtables", "1", "blockCacheBytes", "30m",
        "extra", "block_cache=12M", RocksdbOverrides.CHANGES, "write_buffer_size=4M");
    String changes = changes(variants(LEVELED, options, 40 << 20), "twice the write buffer");

    assertThat(changes).startsWith("write_buffer_size=4M;write_buffer_size=" + (8 << 20));
    assertThat(LEVELED.effectiveOptions(EngineOptions.of(LEVELED.options(), Map.of(RocksdbOverrides.CHANGES, changes)))
        .texts()).containsEntry("memtableBytes", "8m");
  }

  @Test
  void changesCannotLoseData() {
    EngineOptions fifo =
        EngineOptions.of(LEVELED.options(), Map.of(RocksdbOverrides.CHANGES, "compaction_style=kCompactionStyleFIFO"));

    assertThatThrownBy(() -> LEVELED.effectiveOptions(fifo)).hasMessageContaining("only leveled and universal keep");
  }

  @Test
  void thePrintedLinesCanBePastedIntoTheFile() throws IOException {
    for (DesignVariant variant : variants(LEVELED, file(BARE), 0)) {
      boolean isOfTables = variant.lines().getFirst().contains("TableOptions");
      Map<String, String> pasted = file(
          (isOfTables ? "[TableOptions/BlockBasedTable \"default\"]\n" : "") + String.join("\n", variant.lines()));
      RocksdbFactory design = switch (variant.label()) {
        case "BlobDB" -> new RocksdbBlobFactory();
        case "universal compaction" -> new RocksdbUniversalFactory();
        default -> new RocksdbLeveledFactory();
      };

      assertThat(OptionsTrial.of(design, EngineOptions.of(design.options(), pasted)).file())
          .contains(variant.lines().stream().filter(line -> !line.startsWith("#")).toList());
    }
  }
}
