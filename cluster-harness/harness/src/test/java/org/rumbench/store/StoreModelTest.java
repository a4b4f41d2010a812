package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.IoPurpose;

/// Goal: a store answers as a sorted map does, also after it was reopened. Method: threads share one miniature store,
/// and each checks its own range of keys against its own map.
@Tag("deep")
class StoreModelTest {
  private static final int THREADS = 3;
  private static final int KEYS = 60;
  private static final int OPERATIONS = 250;
  private static final List<String> DURABILITIES = List.of("none", "buffered", "synced");

  @TempDir
  private Path directory;

  /// One thread's keys, which all start with its `prefix`.
  private static final class Client {
    private final NavigableMap<byte[], byte[]> model = new TreeMap<>(Arrays::compareUnsigned);
    private final byte prefix;
    private final SplittableRandom random;
    private final boolean canScan;
    private long writtenBytes;

    Client(int number, long seed, boolean canScan) {
      this.prefix = (byte) (number * 100);
      this.random = new SplittableRandom(seed * THREADS + number);
      this.canScan = canScan;
    }

    private byte[] key(int number) {
      return Arrays.copyOf(new byte[] {prefix, (byte) (number * 4)}, 2 + number % 3);
    }

    void run(Store store, int operations) {
      writtenBytes = 0;
      IntStream.range(0, KEYS).forEach(number -> get(store, key(number)));
      for (int i = 0; i < operations; i++) {
        byte[] key = key(random.nextInt(KEYS));
        switch (random.nextInt(10)) {
          case 0, 1, 2, 3, 4 -> put(store, key);
          case 5, 6 -> get(store, key);
          case 7, 8 -> delete(store, key);
          default -> scan(store, key);
        }
      }
    }

    /// Some values are empty, and some exceed the buffer of the first read.
    private void put(Store store, byte[] key) {
      byte[] value = new byte[random.nextInt(20) == 0 ? 9_000 * random.nextInt(2) : random.nextInt(400)];
      random.nextBytes(value);
      store.put(key, value);
      model.put(key, value);
      writtenBytes += key.length + value.length;
    }

    private void get(Store store, byte[] key) {
      assertThat(store.get(key).orElse(null)).as(HexFormat.of().formatHex(key)).isEqualTo(model.get(key));
    }

    private void delete(Store store, byte[] key) {
      store.delete(key);
      model.remove(key);
      writtenBytes += key.length;
    }

    private void scan(Store store, byte[] from) {
      int limit = random.nextInt(KEYS / 2);
      if (!canScan) {
        assertThatThrownBy(() -> store.scan(from, limit + 1)).isInstanceOf(UnsupportedOperationException.class);
        return;
      }
      List<Map.Entry<byte[], byte[]>> found = store.scan(from, limit);
      assertThat(found).hasSizeLessThanOrEqualTo(limit);
      assertThat(hex(found.stream().takeWhile(entry -> entry.getKey()[0] == prefix).toList()))
          .isEqualTo(hex(model.tailMap(from).entrySet().stream().limit(limit).toList()));
    }
  }

  private static List<String> hex(List<Map.Entry<byte[], byte[]>> entries) {
    HexFormat hex = HexFormat.of();
    return entries.stream().map(entry -> hex.formatHex(entry.getKey()) + "=" + hex.formatHex(entry.getValue()))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"leveled, false", "size-tiered, false", "bitcask, false", "wisckey, false",
      "leveled, true", "size-tiered, true", "bitcask, true", "wisckey, true"})
  void answersAsAMap(String design, boolean isCluster) {
    for (long seed : Seeds.of(3).toArray()) {
      try {
        check(design, isCluster, seed);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("replay with -Dseed=" + seed, e);
      }
    }
  }

  private void check(String design, boolean isCluster, long seed) {
    boolean canScan = !design.equals("bitcask");
    List<Client> clients = IntStream.range(0, THREADS).mapToObj(number -> new Client(number, seed, canScan)).toList();
    Map<String, String> settings = new HashMap<>();
    Engines.named(design).miniature().forEach((option, text) -> settings.put("engine." + design + "." + option, text));
    if (isCluster) {
      settings.put("cluster.timeoutMillis", "60000");
    }
    Path own = directory.resolve("seed-" + seed);
    Supplier<Store> opening =
        () -> isCluster ? Store.startCluster(design, own, settings) : Store.open(design, own, settings);
    for (int life = 0; life < DURABILITIES.size(); life++) {
      String durability = DURABILITIES.get(Math.floorMod(seed + life, DURABILITIES.size()));
      settings.put("durability", durability);
      settings.put("mappedLog", Boolean.toString(durability.equals("buffered")));
      try (Store store = opening.get()) {
        runAll(clients, store, durability.equals("synced") ? OPERATIONS / 5 : OPERATIONS);
        if (durability.equals("buffered")) {
          store.settle();
          assertThat(store.bytes().written().keySet()).anyMatch(purpose -> purpose.kind() == IoPurpose.Kind.REORGANISE);
        }
        assertThat(store.bytes().clientBytes()).isEqualTo(clients.stream().mapToLong(each -> each.writtenBytes).sum());
      }
    }
    try (Store store = opening.get()) {
      runAll(clients, store, 0);
      if (canScan) {
        List<Map.Entry<byte[], byte[]>> all = new ArrayList<>();
        clients.forEach(client -> all.addAll(client.model.entrySet()));
        assertThat(hex(store.scan(new byte[0], Integer.MAX_VALUE))).isEqualTo(hex(all));
      }
    }
  }

  private static void runAll(List<Client> clients, Store store, int operations) {
    CompletableFuture.allOf(clients.stream()
        .map(client -> CompletableFuture.runAsync(() -> client.run(store, operations), Thread.ofPlatform()::start))
        .toArray(CompletableFuture<?>[]::new)).join();
  }
}
