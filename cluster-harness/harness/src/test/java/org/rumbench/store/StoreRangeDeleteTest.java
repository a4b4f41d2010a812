package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The bounds of a range delete, and its refusal. `RangeDeletesTest` compares it with point deletes.
final class StoreRangeDeleteTest {
  @TempDir private Path directory;

  @Test
  void includesItsStartAndExcludesItsEnd() {
    try (Store store = Store.open("leveled", directory)) {
      StoreFixture.fill(store, 0, 6);

      store.deleteRange("key2", "key4");
      store.deleteRange("key5", "key5");
      store.deleteRange("", "");
      store.deleteRange("", "key1");

      assertThatThrownBy(() -> store.deleteRange("key5", "key1")).isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("below its start");
      assertThatThrownBy(() -> store.deleteRange("key1", "")).isInstanceOf(IllegalArgumentException.class);
      assertThat(store.scan("", 10)).extracting(Map.Entry::getKey).containsExactly("key1", "key4", "key5");
    }
  }

  @ParameterizedTest
  @CsvSource({"bitcask, bitcask", "cluster, a cluster"})
  void isRefusedWithoutAWrite(String design, String subject) {
    try (Store store = StoreFixture.open(design, directory)) {
      StoreFixture.fill(store, 0, 1);

      assertThatThrownBy(() -> store.deleteRange("a", "z")).isInstanceOf(UnsupportedOperationException.class)
          .hasMessage(subject + " has no range deletes; delete each key");
      assertThat(store.get("key0")).isPresent();
    }
  }
}
