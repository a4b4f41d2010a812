package org.rumbench.harness.targets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.system.ChannelStorage;

/// What is called a cold cell has a cold cache. The files lie below `target`: a temporary directory may lie in memory.
class JobsTest {
  private static final int LENGTH = 1 << 20;

  @Test
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  @Tag("deep")
  void filesOfAnOutsideEngineAreDroppedAndWhatStaysIsRefused() throws IOException {
    Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "cold-");
    Path own = Files.createDirectory(directory.resolve("own"));
    Path table = Files.write(own.resolve("TABLE"), new byte[LENGTH]);
    try (SystemRuntime runtime = SystemRuntime.start(1);
        Storage storage = ChannelStorage.open(directory, runtime.environmentWithOwnLoop("cold", Entropy.of(1)));
        FileChannel channel = FileChannel.open(table, StandardOpenOption.READ)) {
      assertThat(Jobs.dropCache(storage)).isZero();
      MappedByteBuffer held = channel.map(FileChannel.MapMode.READ_ONLY, 0, LENGTH).load();
      assertThatThrownBy(() -> Jobs.dropCache(storage)).isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith("cache=cold is unavailable: 100 %");
      assertThat(held.get(0)).isZero();
    } finally {
      Files.delete(table);
      Files.delete(own);
      Files.delete(directory);
    }
  }
}
