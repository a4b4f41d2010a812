package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `memory.budgetMiB` sizes a store.
final class StoreBudgetTest {
  private static final int RECORDS = 12_000;

  @TempDir
  private Path directory;

  private static Map<String, String> budget(int mib) {
    return Map.of("memory.budgetMiB", Integer.toString(mib));
  }

  private long filesAfterFilling(int mib) throws IOException {
    Path data = directory.resolve("store-" + mib);
    try (Store store = Store.open("leveled", data, budget(mib))) {
      StoreFixture.fill(store, 0, RECORDS);
      store.settle();
    }
    return StoreFixture.contents(data).keySet().stream().filter(file -> file.toString().endsWith(".table")).count();
  }

  @Test
  void aLargerBudgetMakesLargerFiles() throws IOException {
    assertThat(filesAfterFilling(64)).isEqualTo(1).isLessThan(filesAfterFilling(1));
  }

  @ParameterizedTest
  @Tag("deep")
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void aDirectoryReopensWithAnotherBudgetOrNone(String design) {
    int count = 0;
    for (int mib : new int[] {64, 1, 0, 64}) {
      try (Store store = Store.open(design, directory, budget(mib))) {
        StoreFixture.fill(store, count, count + RECORDS);
      }
      count += RECORDS;
    }

    assertThat(StoreFixture.found(design, directory, count)).isEqualTo(count);
  }

  @Test
  void aBudgetThatCannotHoldTheKeysIsNotTakenForAFullDisk() {
    try (Store store = Store.open("memory", directory, budget(64))) {
      IntStream.range(0, 90_000).forEach(number -> store.put("key" + number, "v"));
    }

    assertThatThrownBy(() -> Store.open("memory", directory, budget(1)).close()).hasMessageContaining("memoryBytes");
  }

  @Test
  void budgetsAboveTheMemoryOfTheMachineAreRefusedBeforeAFileIsMade() {
    assertThatThrownBy(() -> Store.startCluster("leveled", directory, budget(10_000_000)).close())
        .hasMessageStartingWith("memory.budgetMiB gives 3 engines 30,000,000 MiB, but this machine has ");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @Tag("deep")
  void onlyTheMemtablesMustFitInTheHeap() throws IOException {
    assertThat(StoreFixture.run(getClass(), directory.toString()).lines()).containsSubsequence(
        "leveled with 300 opens", "bitcask with 512 opens")
        .anyMatch(line -> line.matches("memory.budgetMiB: the memtables need up to 256 MiB, but the heap of this JVM "
            + "has 2\\d\\d MiB; lower the budget or engine.leveled.memtableBytes, or raise -Xmx"));
  }

  /// Has a heap of 256 MiB.
  static void main(String[] arguments) {
    tryToOpen("leveled", 300, arguments[0]);
    tryToOpen("bitcask", 512, arguments[0]);
    tryToOpen("leveled", 512, arguments[0]);
  }

  private static void tryToOpen(String design, int mib, String parent) {
    try (Store store = Store.open(design, Path.of(parent, design + mib), budget(mib))) {
      StoreFixture.fill(store, 0, 10);
      IO.println(design + " with " + mib + " opens");
    } catch (IllegalArgumentException e) {
      IO.println(e.getMessage());
    }
  }
}
