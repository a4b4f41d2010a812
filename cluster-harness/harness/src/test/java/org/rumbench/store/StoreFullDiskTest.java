package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.client.system.ClusterException;
import org.rumbench.runtime.PrivateMount;
import org.rumbench.storage.StorageFullException;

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
