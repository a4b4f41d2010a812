package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.store.StoreFixture.contents;
import static org.rumbench.store.StoreFixture.copy;
import static org.rumbench.store.StoreFixture.fill;
import static org.rumbench.store.StoreFixture.found;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.result.Directories;
import org.rumbench.runtime.Seeds;
import org.rumbench.storage.StorageException;

/// A store that has lost data does not open, and one that never had any does.
@Tag("deep")
final class StoreDirectoryTest {
  @TempDir
  private Path directory;
  @TempDir
  private Path elsewhere;

  private void write(String design) {
    try (Store store = open(design, directory)) {
      fill(store, 0, 50);
      store.settle();
      fill(store, 50, 100);
    }
  }

  private void assertRefused(String design, String message) throws IOException {
    SortedMap<Path, Integer> before = contents(directory);
    assertThatIllegalArgumentException().isThrownBy(() -> open(design, directory).close())
        .withMessageContaining(message).withMessageNotContaining("\n");
    assertThat(contents(directory)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "cluster"})
  void eachMissingOrTruncatedFileIsNamedAndNothingChanges(String design) throws IOException {
    write(design);
    List<Path> data = contents(directory).keySet().stream()
        .filter(path -> path.startsWith("engine") || path.startsWith("node-1/engine"))
        .filter(path -> !path.toString().matches(".*(LOCK|hint-.*)")).map(directory::resolve).toList();

    assertThat(data).hasSizeGreaterThan(3);
    for (Path path : data) {
      Path moved = Files.move(path, path.resolveSibling(path.getFileName() + ".moved"));
      assertRefused(design, path + " is missing");
      if (Files.isRegularFile(moved)) {
        Files.write(path, Arrays.copyOf(Files.readAllBytes(moved), (int) Files.size(moved) - 1));
        assertRefused(design, path + " is truncated; restore a backup into an empty directory");
        Files.delete(path);
      }
      Files.move(moved, path);
    }
    assertThat(found(design, directory, 100)).isEqualTo(100);
  }

  @Test
  void anOpeningThatTheEngineRefusesLeavesTheInventory() throws IOException {
    write("leveled");
    Path current = directory.resolve("engine/engine/current");
    Files.write(current, new byte[(int) Files.size(current)]);
    SortedMap<Path, Integer> before = contents(directory);

    assertThatThrownBy(() -> open("leveled", directory)).isInstanceOf(StorageException.class);

    assertThat(contents(directory)).isEqualTo(before);
  }

  /// As after a kill, and as earlier releases leave it.
  @ParameterizedTest
  @CsvSource({"leveled, engine", "size-tiered, engine", "bitcask, engine", "wisckey, engine", "cluster, node-2/engine"})
  void withoutAnInventoryAMissingOrEmptyDataDirectoryIsRefused(String design, String data) throws IOException {
    write(design);
    Files.delete(directory.resolve(StoreDirectory.INVENTORY));

    Directories.delete(directory.resolve(data));
    assertRefused(design, directory.resolve(data) + " is missing");
    Files.createDirectories(directory.resolve(data).resolve("engine"));
    assertRefused(design, "engine has no data; restore a backup into an empty directory");
  }

  @Test
  void aClusterThatHasLostAllNodesIsNotNew() throws IOException {
    write("cluster");
    Files.delete(directory.resolve(StoreDirectory.INVENTORY));
    for (int id = 0; id < 3; id++) {
      Directories.delete(directory.resolve("node-" + id));
    }

    assertRefused("cluster", "node-0 is missing");
  }

  /// Method: a copy of the reopened, idle store is what a kill leaves.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void theRecordsOfTheLastCloseAreStillGuardedAfterAKill(String design) throws IOException {
    write(design);
    Path killed = elsewhere.resolve("killed");
    try (Store _ = open(design, directory)) {
      copy(directory, killed);
    }

    for (String file : Inventory.of(killed).files().keySet()) {
      Path copy = Files.createTempDirectory(elsewhere, "").resolve("store");
      copy(killed, copy);
      Files.delete(copy.resolve(file));
      SortedMap<Path, Integer> before = contents(copy);
      try {
        assertThat(found(design, copy, 100)).as("without %s", file).isEqualTo(100);
      } catch (StorageException | IllegalArgumentException refused) {
        assertThat(contents(copy)).as("without %s", file).isEqualTo(before);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"leveled, engine", "bitcask, engine/engine/manifest", "leveled, engine store.properties",
      "cluster, node-0 node-1 node-2", "cluster, node-1/engine node-2/engine"})
  void anInterruptedFirstOpeningRecovers(String design, String notYetCreated) throws IOException {
    open(design, directory).close();
    Files.move(directory.resolve(StoreDirectory.INVENTORY), directory.resolve(StoreDirectory.NEW_MARKER));
    StoreFixture.deleteGeneration(directory);
    for (String path : notYetCreated.split(" ", -1)) {
      Directories.delete(directory.resolve(path));
    }

    write(design);

    assertThat(directory.resolve(StoreDirectory.NEW_MARKER)).doesNotExist();
    assertThat(found(design, directory, 100)).isEqualTo(100);
  }

  @Test
  void aLayoutFileThatWasNotWrittenYetIsWrittenAgain() throws IOException {
    Files.createFile(directory.resolve(StoreDirectory.NEW_MARKER));
    Files.createFile(directory.resolve("store.properties"));

    write("leveled");

    assertThat(found("leveled", directory, 100)).isEqualTo(100);
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "bitcask", "wisckey", "cluster"})
  void anInventoryThatAnEarlierReleaseHasOutdatedRefusesNothing(String design) throws IOException {
    write(design);
    Path inventory = directory.resolve(StoreDirectory.INVENTORY);
    byte[] outdated = Files.readAllBytes(inventory);

    open(design, directory).close();
    Files.write(inventory, outdated);
    StoreFixture.deleteGeneration(directory);
    write(design);
    Files.write(inventory, outdated);
    StoreFixture.deleteGeneration(directory);

    assertThat(found(design, directory, 100)).isEqualTo(100);
  }

  /// A close amid a merge leaves inputs that the next recovery deletes without creating a file.
  @Test
  void aNodeThatHasRunSinceMayHaveDeletedFiles() throws IOException {
    Store.startCluster("bitcask", directory).close();
    Inventory outdated = Inventory.of(directory);
    outdated.files().put("node-0/engine/merge-00000001.log", new Inventory.Entry(1, 0));
    assertThat(outdated.lostIn(Inventory.of(directory))).hasSize(1);

    Store.startCluster("bitcask", directory).close();

    assertThat(outdated.lostIn(Inventory.of(directory))).isEmpty();
  }

  @Test
  void hintFilesAndLocksAreNotMissed() throws IOException {
    write("bitcask");
    Files.delete(directory.resolve("engine/engine/hint-00000001.log"));
    Files.delete(directory.resolve("engine/engine/LOCK"));

    assertThat(found("bitcask", directory, 100)).isEqualTo(100);
  }

  @Test
  void anInventoryIsReadBackWholeOrNotAtAll() {
    Seeds.of(200).forEach(seed -> {
      Random random = new Random(seed);
      Inventory inventory = new Inventory(new TreeMap<>());
      random.longs(random.nextInt(6), 1, 1L << 50)
          .forEach(bytes -> inventory.files().put("a b/é" + bytes, new Inventory.Entry(bytes, bytes >> 18)));
      String text = inventory.text();

      assertThat(Inventory.parse(text.replace("\n", random.nextBoolean() ? "\r\n" : "\n"))).contains(inventory);
      assertThat(Inventory.parse(text.substring(0, random.nextInt(text.length() - 1)))).as("seed %d", seed).isEmpty();
    });
  }
}
