package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.runtime.PrivateMount;
import org.rumbench.storage.StorageFullException;
import org.rumbench.storage.system.Preallocation;

/// Stores that fill a small file system, in a JVM with its own mount namespace.
final class StoreFullDiskTest {
  private static final String PADDING = "x".repeat(10_000);
  private static final int FILLINGS = 3;
  private static final int MIN_RECORDS = 500;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @Tag("deep")
  @CsvSource({"leveled, 64", "size-tiered, 64", "wisckey, 64", "bitcask, 64", "cluster, 112"})
  void aStoreThatFilledItsDiskIsReadAndEmptied(String design, int sizeMiB) throws IOException {
    assertThat(PrivateMount.tmpfs(directory, sizeMiB).run(getClass(), design)).endsWith("emptied\n");
  }

  /// The sizes of a record make recovery or the deletes need more room than the values alone would. Whether Bitcask can
  /// delete long keys depends on how much its recovery had to write.
  @ParameterizedTest
  @Tag("deep")
  @CsvSource({
      "two-component, 16, 1000, emptied", "bitcask, 16, 20, emptied", "bitcask, 16, 50, emptied",
      "size-tiered, 500, 100, emptied", "bitcask, 500, 100, emptied|refused"})
  void aFullStoreOpensAgainWhateverItsDeletesTake(String design, String keyBytes, String valueBytes, String ending)
      throws IOException {
    assertThat(PrivateMount.tmpfs(directory, 64).run(FullStore.class, design, keyBytes, valueBytes))
        .containsPattern("(" + ending + ")\n$");
  }

  @Test
  @Tag("deep")
  void aReserveThatWasCopiedAsAHoleIsMadeAnew() throws IOException {
    assertThat(PrivateMount.tmpfs(directory, 64).run(SparseReserve.class)).endsWith("emptied\n");
  }

  @Test
  @Tag("deep")
  void withRecordsLargerThanAMemtableTheErrorSaysHowMuchToFree() throws IOException {
    assertThat(PrivateMount.tmpfs(directory, 300).run(LargeRecords.class)).endsWith("opened\n");
  }

  @Test
  @Tag("deep")
  void aKilledStoreOpensWithASmallerBudgetInTheRoomOfItsLargerReserve() throws IOException {
    assertThat(PrivateMount.tmpfs(directory, 300).run(SmallerBudget.class)).endsWith("opened\n");
  }

  /// A copy of an idle open store is what a kill would leave: its records are only in the log.
  private static void copyAsKilled(Path data, Path killed) throws IOException {
    try (Stream<Path> files = Files.walk(data)) {
      for (Path file : files.toList()) {
        Files.copy(file, killed.resolve(data.relativize(file)));
      }
    }
  }

  static final class SmallerBudget {
    private static final int RECORDS = 2_000;

    static void main(String[] arguments) throws IOException {
      Path data = Path.of(arguments[0], "store");
      Path killed = Path.of(arguments[0], "killed");
      try (Store store = Store.open("leveled", data, Map.of("memory.budgetMiB", "200"))) {
        IntStream.range(0, RECORDS).forEach(number -> store.put(key(number), PADDING));
        copyAsKilled(data, killed);
      }
      Preallocation.grow(Path.of(arguments[0], "filler"), killed.toFile().getUsableSpace() - (17 << 20));

      try (Store store = open("leveled", killed)) {
        IntStream.range(0, RECORDS).forEach(number -> assertThat(store.get(key(number))).contains(PADDING));
      }
      try (Store store = Store.open("bitcask", data.resolveSibling("new"), Map.of("memory.budgetMiB", "200"))) {
        assertThatThrownBy(() -> store.put("key", "value")).hasMessageEndingWith("or lower memory.budgetMiB");
      }
      IO.println("opened");
    }
  }

  static final class SparseReserve {
    static void main(String[] arguments) throws IOException {
      Path data = Path.of(arguments[0], "store");
      open("leveled", data).close();
      try (RandomAccessFile hole = new RandomAccessFile(data.resolve("reserve").toFile(), "rw")) {
        hole.setLength(16 << 20);
      }
      StoreFullDiskTest.main(new String[] {arguments[0], "leveled"});
    }
  }

  static final class LargeRecords {
    private static final int VALUE_BYTES = 20_000_000;

    static void main(String[] arguments) throws IOException {
      Path data = Path.of(arguments[0], "store");
      Path filler = Path.of(arguments[0], "filler");
      Path killed = Path.of(arguments[0], "killed");
      // With the default memtable, a flush would delete the log during the copy. The copy gets the default reserve.
      try (Store store = Store.open("leveled", data, Map.of("memory.budgetMiB", "200"))) {
        store.put(new byte[] {1}, new byte[VALUE_BYTES]);
        copyAsKilled(data, killed);
      }
      try (RandomAccessFile reserve = new RandomAccessFile(killed.resolve("reserve").toFile(), "rw")) {
        reserve.setLength(16 << 20);
      }
      Preallocation.grow(filler, killed.toFile().getUsableSpace());

      String message = catchThrowableOfType(StorageFullException.class, () -> open("leveled", killed)).getMessage();

      long mib = Long.parseLong(String.valueOf(message).replaceFirst(".*; free (\\d+) MiB there.*", "$1"));
      try (RandomAccessFile file = new RandomAccessFile(filler.toFile(), "rw")) {
        file.setLength(file.length() - (mib << 20));
      }
      try (Store store = open("leveled", killed)) {
        assertThat(store.get(new byte[] {1}).orElseThrow()).hasSize(VALUE_BYTES);
      }
      IO.println("opened");
    }
  }

  @Test
  void aClosedStoreWithRoomKeepsNoReserve() {
    try (Store _ = open("leveled", directory)) {
      assertThat(directory.resolve("reserve")).hasSize(16 << 20);
    }

    assertThat(directory.resolve("reserve")).doesNotExist();
  }

  /// The later fillings are those of an application that restarts and goes on writing.
  static void main(String[] arguments) {
    Path data = Path.of(arguments[0], "store");
    String design = arguments[1];
    AtomicInteger count = new AtomicInteger();
    for (int round = 0; round < FILLINGS; round++) {
      fillDisk(design, data, count);
    }
    assertThat(count).hasValueGreaterThan(MIN_RECORDS);

    try (Store store = open(design, data)) {
      for (int number = 0; number < count.get(); number++) {
        assertThat(store.get(key(number))).contains(number + PADDING);
      }
      if (design.equals("bitcask") || design.equals("cluster")) {
        IntStream.rangeClosed(0, count.get()).forEach(number -> store.delete(key(number)));
      } else {
        store.deleteRange(key(0), key(count.get() + 1));
      }
      settle(store);
      assertThat(store.get(key(0))).isEmpty();
      for (int number = 0; number < MIN_RECORDS; number++) {
        store.put(key(number), PADDING);
      }
      assertThat(data.resolve("reserve")).isNotEmptyFile();
    }
    IO.println("emptied");
  }

  private static void fillDisk(String design, Path data, AtomicInteger count) {
    try (Store store = open(design, data)) {
      assertThatThrownBy(() -> {
        while (true) {
          store.put(key(count.get()), count + PADDING);
          count.incrementAndGet();
        }
      }).isInstanceOfAny(StorageFullException.class, ClusterException.class);
    }
  }

  /// A compaction that began before the deletes may lack the room for its output.
  static void settle(Store store) {
    try {
      store.settle();
    } catch (StorageFullException _) {
      store.settle();
    }
  }

  private static String key(int number) {
    return String.format(Locale.ROOT, "key%06d", number);
  }
}
