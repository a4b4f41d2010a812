package org.rumbench.reference.library;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.Durability;
import org.rumbench.storage.DeviceException;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.RealMachine;

@Tag("deep")
class RocksdbExampleTest {
  /// Directories stand where RocksDB would create its first SSTable.
  @Test
  void settlingSaysThatBackgroundWorkHasFailed(@TempDir Path directory) throws IOException {
    Map<String, String> options =
        Map.of("library", RocksdbExample.build().toString(), "options", "write_buffer_size=64k");
    Design design = new Design(new NativeFactory(), new TreeMap<>(options));
    TestStore store = new TestStore(design, new RealMachine(directory)).open();
    for (int number = 1; number < 40; number++) {
      Files.createDirectories(directory.resolve("own/%06d.sst/occupied".formatted(number)));
    }
    store.write(List.of(new Edit.Put("fills the memtable", 1, 100_000, 0)), Durability.BUFFERED, _ -> {});
    store.write(List.of(new Edit.Put("starts the flush", 2, 100, 0)), Durability.BUFFERED, _ -> {});

    assertThatThrownBy(() -> store.drive(store.engine().settle()))
        .isInstanceOf(DeviceException.class).hasMessageContaining(".sst");
    assertThatThrownBy(store::kill).hasMessageContaining(".sst");
  }
}
