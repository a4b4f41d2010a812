package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.store.StoreFixture.contents;
import static org.rumbench.store.StoreFixture.fill;
import static org.rumbench.store.StoreFixture.found;
import static org.rumbench.store.StoreFixture.open;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/// Stores that meet a second process, or the end of their own.
@Tag("deep")
final class StoreProcessesTest {
  private static final List<String> DESIGNS = List.of("leveled", "size-tiered", "bitcask", "wisckey", "cluster");

  @TempDir
  private Path directory;

  /// Prints for each design why it is refused; otherwise writes to it and leaves it open.
  static void main(String[] arguments) {
    for (String design : DESIGNS) {
      try {
        fill(open(design, Path.of(arguments[0], design)), 0, 100);
      } catch (IllegalStateException e) {
        IO.println(e.getMessage());
      }
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void aBackupDoesNotLetASecondProcessIn() throws IOException {
    List<Store> stores = DESIGNS.stream().map(design -> open(design, directory.resolve(design))).toList();
    try {
      stores.forEach(store -> fill(store, 0, 100));
      assertThat(contents(directory)).containsKey(Path.of("leveled/engine/engine/LOCK"));

      assertThat(StoreFixture.run(getClass(), directory.toString()).lines()).hasSameSizeAs(DESIGNS)
          .allMatch(line -> line.endsWith("is in use by another process"));
      stores.forEach(store -> fill(store, 100, 200));
    } finally {
      stores.forEach(Store::close);
    }
    DESIGNS.forEach(design -> assertThat(found(design, directory.resolve(design), 200)).as(design).isEqualTo(200));
  }

  @Test
  void aJvmEndsWithOpenStoresAndLosesNothing() throws IOException {
    assertThat(StoreFixture.run(getClass(), directory.toString())).isEmpty();

    DESIGNS.forEach(design -> assertThat(found(design, directory.resolve(design), 100)).as(design).isEqualTo(100));
  }
}
