package org.rumbench.reference.library;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Durability;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.kill.system.RealStore;
import org.rumbench.testkit.model.Seen;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.system.Backend;

/// A library that was written against an earlier C header still loads and works.
class GoldenLibraryTest {
  @Test
  void aLibraryOfTheFirstAbiKeepsItsRecords(@TempDir Path directory) throws InterruptedException {
    Path library = LmdbFactory.build(Path.of("src/test/resources/golden/abi-1"), "abi1", "", "");

    check(Map.of("library", library.toString()), directory);
  }

  /// The library refuses to open unless it finds the settings where its header has them.
  @Test
  void aLibraryThatOpensWithSettingsKeepsItsRecords(@TempDir Path directory) throws InterruptedException {
    Path library = LmdbFactory.build(Path.of("src/test/resources/golden/abi-1-settings"), "abi1settings",
        "rumbench_open(const char *directory, const char *options, void **opened) {", """
        rumbench_open_with(const char *directory, const char *options, const rumbench_settings *given, void **opened) {
          if (given->struct_bytes < sizeof *given || given->memory_budget_bytes != 7000000 || given->direct_reads != 1)
            return RUMBENCH_CORRUPT;
        """);

    check(Map.of("library", library.toString(), "budgetBytes", "7000000", "directReads", "true"), directory);
  }

  private static void check(Map<String, String> options, Path directory) throws InterruptedException {
    Design design = new Design(new NativeFactory(), new TreeMap<>(options));
    try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory)) {
      store.write(
          List.of(new Edit.Put("kept", 1, 20, 0), new Edit.Put("gone", 2, 20, 0)), Durability.BUFFERED, _ -> {});
      store.write(List.of(new Edit.Delete("gone", 3)), Durability.BUFFERED, _ -> {});
      store.drive(store.engine().flush());
    }

    try (RealStore store = RealStore.open(design, Backend.CHANNEL, directory)) {
      Seen kept = new Seen(ReadOutcome.VALUE, 1, 20, 0);
      assertThat(store.reader().get("kept", 0, null)).isEqualTo(kept);
      assertThat(store.reader().entries()).isEqualTo(Map.of("kept", kept));
    }
  }
}
