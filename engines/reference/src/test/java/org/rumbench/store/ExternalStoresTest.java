package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.store.StoreFixture.fill;
import static org.rumbench.store.StoreFixture.found;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.result.Directories;

/// External engines behind [Store].
final class ExternalStoresTest {
  @TempDir
  private Path directory;

  /// SQLite and MVStore need the byte counts of the Linux kernel.
  static List<String> designs() {
    boolean isLinux = System.getProperty("os.name").equals("Linux");
    return isLinux ? List.of("rocksdb-leveled", "sqlite", "mvstore") : List.of("rocksdb-leveled");
  }

  @ParameterizedTest
  @MethodSource("designs")
  void aPendingInterruptDoesNotEndTheStore(String design) {
    try (Store store = open(design, directory)) {
      Thread.currentThread().interrupt();
      fill(store, 0, 1);
      store.delete("absent");
      assertThat(store.scan("", 5)).hasSize(1);
      assertThat(Thread.interrupted()).isTrue();
      fill(store, 1, 2);
    }

    assertThat(found(design, directory, 2)).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("designs")
  void lostFilesAreRefusedWithAndWithoutAnInventory(String design) throws IOException {
    try (Store store = open(design, directory)) {
      fill(store, 0, 10);
    }
    Directories.delete(directory.resolve("engine/engine/own"));

    assertThatThrownBy(() -> open(design, directory)).hasMessageContaining("own is missing");
    Files.delete(directory.resolve(StoreDirectory.INVENTORY));
    assertThatThrownBy(() -> open(design, directory)).hasMessageContaining("own is missing");
  }

  @ParameterizedTest
  @MethodSource("designs")
  void aBackupOpensInAnEmptyDirectoryButNotOverANewerStore(String design, @TempDir Path backup) throws IOException {
    try (Store store = open(design, directory)) {
      fill(store, 0, 10);
    }
    StoreFixture.copy(directory, backup);
    try (Store store = open(design, directory)) {
      fill(store, 10, 20);
    }

    StoreFixture.copy(backup, directory);

    assertThatThrownBy(() -> open(design, directory)).hasMessageContaining("two copies of a store");
    assertThat(found(design, backup, 20)).isEqualTo(10);
  }

  @ParameterizedTest
  @MethodSource("designs")
  void virtualThreadsShareBuffersWithoutMixingValues(String design) {
    try (Store store = open(design, directory)) {
      List<CompletableFuture<Boolean>> answers = IntStream.range(0, 300).mapToObj(Integer::toString)
          .map(key -> CompletableFuture.supplyAsync(() -> {
            store.put(key, key);
            return store.get(key).equals(Optional.of(key));
          }, Thread::startVirtualThread)).toList();

      assertThat(answers).allMatch(CompletableFuture::join);
    }
  }

  @Test
  @Tag("deep")
  void theExitNeitherWaitsForAnOpenStoreNorClosesItUnderItsUser() throws IOException {
    assertThat(StoreFixture.run(getClass(), directory.toString())).doesNotContain("Exception", "Error");

    assertThat(found("rocksdb-leveled", directory, 20_100)).isEqualTo(20_100);
  }

  /// Exits amid flushes. Its shutdown hook watches that of the engine, and writes once that has ended.
  static void main(String[] arguments) {
    Store store = Store.open("rocksdb-leveled", Path.of(arguments[0]), Map.of("durability", "none"));
    fill(store, 0, 20_000);
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(() -> {
      Waiting.until(() -> statesOf("DestroyJavaVM").contains(Thread.State.WAITING), "the start of all hooks");
      CompletableFuture.runAsync(
          () -> Waiting.until(() -> statesOf("close-outside-engine").isEmpty(), "the engine's hook"))
          .orTimeout(15, TimeUnit.SECONDS).join();
      fill(store, 20_000, 20_100);
      store.close();
    }));
  }

  private static List<Thread.State> statesOf(String name) {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals(name)).map(Thread::getState).toList();
  }
}
