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
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.node.GoldenNodes;

/// A directory with the files of two copies of a store is refused, and no other is taken for one.
@Tag("deep")
final class StoreBackupTest {
  private final Path root;
  private final Path directory;
  private final Path backup;

  StoreBackupTest(@TempDir Path root) {
    this.root = root;
    this.directory = root.resolve("store");
    this.backup = root.resolve("backup");
  }

  private static void write(String design, Path store, int from) {
    try (Store opened = open(design, store)) {
      fill(opened, from, from + 25);
      opened.settle();
      fill(opened, from + 25, from + 50);
    }
  }

  private static void assertRefused(String design, Path store) throws IOException {
    SortedMap<Path, Integer> before = contents(store);
    assertThatIllegalArgumentException().isThrownBy(() -> open(design, store).close())
        .withMessageStartingWith(store + " mixes the files of two copies of a store")
        .withMessageContaining("restore the backup into an empty directory").withMessageNotContaining("\n");
    assertThat(contents(store)).isEqualTo(before);
  }

  /// Method: a copy of an open, idle store is what a kill leaves.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "cluster"})
  void aBackupOverAClosedOrKilledStoreIsRefused(String design) throws IOException {
    write(design, directory, 0);
    copy(directory, backup);
    Path killed = root.resolve("killed");
    try (Store store = open(design, directory)) {
      fill(store, 50, 100);
      store.settle();
      copy(directory, killed);
    }

    for (Path newer : List.of(directory, killed)) {
      copy(backup, newer);
      assertRefused(design, newer);
    }
    assertThat(found(design, backup, 100)).isEqualTo(50);
  }

  @Test
  void aCopyOfAnOpenStoreOverTheClosedOneIsRefused() throws IOException {
    try (Store store = open("bitcask", directory)) {
      fill(store, 0, 50);
      copy(directory, backup);
      fill(store, 50, 100);
    }

    copy(backup, directory);

    assertRefused("bitcask", directory);
  }

  @Test
  void twoCopiesThatWereOpenedEquallyOftenAreToldApart() throws IOException {
    write("leveled", directory, 0);
    copy(directory, backup);
    write("leveled", directory, 50);
    write("leveled", backup, 100);

    copy(backup, directory);

    assertRefused("leveled", directory);
  }

  @ParameterizedTest
  @CsvSource({"leveled, closed", "bitcask, closed", "wisckey, closed", "leveled, unclosed", "wisckey, unclosed"})
  void aBackupOfAnEarlierReleaseIsRefusedOverANewerStore(String design, String state) throws IOException {
    GoldenNodes.unpack("stores-" + state + "-v1", backup);
    copy(backup.resolve(design), directory);
    write(design, directory, 0);

    copy(backup.resolve(design), directory);

    assertRefused(design, directory);
  }

  /// Two nodes may write new files before the third fails. Since that is a race, the test adds such a file itself.
  @ParameterizedTest
  @ValueSource(strings = {"this", "an earlier", "an earlier after this"})
  void aFailedOpeningLeavesAStoreThatOpens(String closingRelease) throws IOException {
    write("cluster", directory, 0);
    if (!closingRelease.equals("this")) {
      listOnlyDataFiles();
    }
    if (closingRelease.equals("an earlier")) {
      StoreFixture.deleteGeneration(directory);
    }
    Path current = directory.resolve("node-2/engine/current");
    byte[] intact = Files.readAllBytes(current);
    Files.write(current, new byte[intact.length]);

    assertThatThrownBy(() -> open("cluster", directory)).hasMessageContaining("current");
    Files.write(current, intact);

    Files.writeString(directory.resolve("node-0/engine/000900.table"), "the unfinished flush of a recovery");
    assertThat(found("cluster", directory, 50)).isEqualTo(50);
  }

  /// As an earlier release does when it closes the store.
  private void listOnlyDataFiles() throws IOException {
    Files.writeString(directory.resolve(StoreDirectory.INVENTORY), Inventory.of(directory).text());
  }

  @Test
  void aStoreOpensAfterAnEarlierReleaseHasClosedIt() throws IOException {
    write("leveled", directory, 0);

    listOnlyDataFiles();

    assertThat(found("leveled", directory, 50)).isEqualTo(50);
  }

  @Test
  void neitherAStrayFileNorACopyWithoutEmptyFilesIsAMixture() throws IOException {
    write("leveled", directory, 0);
    Files.writeString(directory.resolve("engine/engine/dump.txt"), "notes");
    assertThat(found("leveled", directory, 50)).isEqualTo(50);

    StoreFixture.deleteGeneration(directory);

    assertThat(found("leveled", directory, 50)).isEqualTo(50);
  }

  /// Before a close writes its inventory, and after an opening has deleted it, a kill leaves these same files.
  @Test
  void aKillAmidClosingOrOpeningLeavesAStoreThatOpens() throws IOException {
    write("leveled", directory, 0);
    Path inventory = directory.resolve(StoreDirectory.INVENTORY);

    Files.move(inventory, directory.resolve(StoreDirectory.INVENTORY + ".new"));
    assertThat(found("leveled", directory, 50)).isEqualTo(50);
    Files.delete(inventory);
    assertThat(found("leveled", directory, 50)).isEqualTo(50);
  }
}
