package org.rumbench.reference.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.storage.DeviceException;
import org.rumbench.storage.StorageFullException;
import org.rumbench.testkit.OutsideEngineContract;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

@Tag("deep")
class LeveldbContractTest extends OutsideEngineContract {
  @Override
  public EngineFactory factory() {
    return new LeveldbFactory();
  }

  /// The data outgrow level 1, so every trigger of `rumbench_pending` is met.
  @Test
  void aSettledStoreHasEndedEveryFlushAndCompactionInItsInfoLog(@TempDir Path directory) throws IOException {
    TestStore store = new TestStore(design().with(Map.of("options", "write_buffer_size=512k")),
        new RealMachine(directory)).open();
    Path infoLog = directory.resolve("own/LOG");
    Random random = new Random(1);
    for (int version = 1; version <= 500; version++) {
      store.write(List.of(new Edit.Put("k" + random.nextInt(), version, 40_000, 0)), Durability.BUFFERED, _ -> {});
      store.drive(store.engine().settle());

      List<String> log = Files.readAllLines(infoLog);
      assertThat(count(log, " bytes OK")).as("flushes").isEqualTo(count(log, ": started"));
      assertThat(count(log, " Compacted ")).as("compactions").isEqualTo(count(log, " Compacting "));
    }
    store.close();
    assertThat(infoLog).content().containsPattern("Compacting \\d+@1 ");
  }

  /// Directories stand where LevelDB would create its first SSTable.
  @Test
  void aFlushThatFailsSaysSo(@TempDir Path directory) throws IOException {
    TestStore store = new TestStore(design(), new RealMachine(directory)).open();
    store.write(List.of(new Edit.Put("k", 1, 100, 0)), Durability.BUFFERED, _ -> {});
    for (int number = 1; number < 20; number++) {
      Files.createDirectories(directory.resolve("own/%06d.ldb/occupied".formatted(number)));
    }

    assertThatThrownBy(() -> store.drive(store.engine().flush())).hasStackTraceContaining(".ldb");
    assertThatThrownBy(store::kill).hasMessageContaining(".ldb");
  }

  /// The same for a flush that LevelDB starts itself, which stays due.
  @Test
  void settlingSaysThatBackgroundWorkHasFailed(@TempDir Path directory) throws IOException {
    TestStore store = new TestStore(design(), new RealMachine(directory)).open();
    store.write(List.of(new Edit.Put("fills the memtable", 1, 100_000, 0)), Durability.BUFFERED, _ -> {});
    for (int number = 1; number < 20; number++) {
      Files.createDirectories(directory.resolve("own/%06d.ldb/occupied".formatted(number)));
    }
    store.write(List.of(new Edit.Put("starts the flush", 2, 100, 0)), Durability.BUFFERED, _ -> {});

    assertThatThrownBy(() -> store.drive(store.engine().settle()))
        .isInstanceOf(DeviceException.class).hasMessageContaining(".ldb");
    assertThatThrownBy(store::kill).hasMessageContaining(".ldb");
  }

  @Test
  void aNegativeResultOfPendingFailsSettlingAndClosingEvenIfWritesWork(@TempDir Path directory) {
    TestStore store = openWithPending("full", "return fail(RUMBENCH_FULL, \"planted\");", directory);

    assertThatThrownBy(() -> store.drive(store.engine().settle()))
        .isInstanceOf(StorageFullException.class).hasMessageContaining("planted");
    assertThatThrownBy(store::kill).isInstanceOf(StorageFullException.class).hasMessageContaining("planted");
  }

  @Test
  void pendingMayReturnACount(@TempDir Path directory) {
    TestStore store = openWithPending("counting", "static int jobs = 5; return jobs ? jobs-- : 0;", directory);

    assertThatCode(() -> store.drive(store.engine().settle())).doesNotThrowAnyException();
    store.close();
  }

  private TestStore openWithPending(String name, String statements, Path directory) {
    Path library = LeveldbFactory.withPending(name, statements);
    return new TestStore(design().with(Map.of("library", library.toString())), new RealMachine(directory)).open();
  }

  private static long count(List<String> lines, String text) {
    return lines.stream().filter(line -> line.contains(text)).count();
  }

  @ParameterizedTest
  @ValueSource(strings = {"sync", "write_buffer_size", "write_buffer_size=2.5m", "write_buffer_size=63k",
      "max_file_size=1025m", "block_cache_size=", "block_cache_size=-1", "max_file_size=1m,cache=1m"})
  void anOptionThatWouldNotApplyAsWrittenIsRefused(String options, @TempDir Path directory) {
    TestStore store = new TestStore(design().with(Map.of("options", options)), new RealMachine(directory));

    assertThatThrownBy(store::open).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("its options are");
    store.kill();
  }
}
