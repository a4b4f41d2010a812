package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.node.GoldenNodes;

/// Directories of [Store] that an earlier build wrote.
class GoldenStoresTest {
  /// With SSTable format 3, and left without `close`.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "cluster"})
  void anUnclosedStoreHasEveryWrite(String name, @TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-unclosed-v1", directory);

    assertHasEveryWrite(name, directory);
  }

  /// The same writes, closed, so each has its `store.files`.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "cluster"})
  void aClosedStoreHasEveryWrite(String name, @TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-closed-v1", directory);

    assertHasEveryWrite(name, directory);
  }

  private static void assertHasEveryWrite(String name, Path directory) {
    Random random = new Random(500);
    Map<String, Optional<String>> expected = new HashMap<>();
    for (int i = 0; i < 3000; i++) {
      expected.put("a/long/common/prefix/" + random.nextInt(800),
          random.nextInt(8) == 0 ? Optional.empty() : Optional.of(("v" + i).repeat(1 + random.nextInt(250))));
    }

    try (Store store = name.equals("cluster")
        ? Store.startCluster("leveled", directory.resolve(name), Map.of("cluster.timeoutMillis", "60000"))
        : Store.open(name, directory.resolve(name))) {
      expected.forEach((key, value) -> assertThat(store.get(key)).as(key).isEqualTo(value));
    }
  }

  @Test
  void anInventoryStillGuardsItsFiles(@TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-inventory-v1", directory);
    Path log = directory.resolve("engine/engine/data-00000001.log");
    Path moved = Files.move(log, directory.resolve("moved"));
    assertThatThrownBy(() -> Store.open("bitcask", directory)).hasMessageStartingWith(log + " is missing");

    Files.move(moved, log);
    try (Store store = Store.open("bitcask", directory)) {
      assertThat(store.get("portugal")).contains("Lisbon");
    }
  }

  @Test
  void aStoreWithAGenerationOpensButNotWithASecond(@TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-generation-v1", directory);
    Path second = Files.createFile(directory.resolve("store.generation-0123456789abcdef"));
    assertThatThrownBy(() -> Store.open("bitcask", directory)).hasMessageContaining("store.generation");

    Files.delete(second);
    try (Store store = Store.open("bitcask", directory)) {
      assertThat(store.get("portugal")).contains("Lisbon");
    }
  }

  /// Two puts, `settle()`, a third put, and a delete of the second.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void hasItsRecordsAndTakesWrites(boolean isCluster, @TempDir Path directory) throws IOException {
    GoldenNodes.unpack("stores-v1", directory);

    try (Store store = isCluster
        ? Store.startCluster("leveled", directory.resolve("cluster"), Map.of("cluster.timeoutMillis", "60000"))
        : Store.open("leveled", directory.resolve("bare"))) {
      assertThat(store.scan("", 5)).containsExactly(Map.entry("portugal", "Lisbon"), Map.entry("são tomé", "São Tomé"));
      store.put("spain", "Madrid");
      assertThat(store.get("spain")).contains("Madrid");
    }
  }
}
