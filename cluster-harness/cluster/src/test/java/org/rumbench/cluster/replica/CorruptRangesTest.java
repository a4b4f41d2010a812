package org.rumbench.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;
import org.rumbench.storage.sim.SimulatedDisk;

/// The stored list of bad blocks: its golden file, and that no change to it goes unnoticed.
class CorruptRangesTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden/corrupt/v1");

  private final SimRuntime runtime = new SimRuntime(1);
  private final Environment environment = runtime.environment("node");

  private Storage directory(Map<String, byte[]> files) {
    return new MemoryMedium(SimulatedDisk.restless(), files).open(environment);
  }

  private CorruptRanges load(byte[] file) {
    CorruptRanges ranges = new CorruptRanges(directory(Map.of("corrupt", file)), environment.scheduler());
    ranges.load();
    return ranges;
  }

  @Test
  void writesAndReadsTheGoldenFile() throws IOException {
    Storage directory = directory(Map.of());
    CorruptRanges ranges = new CorruptRanges(directory, environment.scheduler());
    ranges.skip("000007.table", 4_096, new byte[] {'a'}, new byte[] {'c'});
    ranges.refilled(ranges.open());
    ranges.skip("000009.table", 0, new byte[] {'k'}, new byte[] {'m', -1});
    assertThat(runtime.runUntil(ranges.stored()::isDone)).isTrue();
    byte[] written = new byte[(int) directory.lengthBytes("corrupt")];
    directory.open("corrupt", IoPurpose.HARNESS).read(0, new UnsafeBuffer(written), 0, written.length, IoPurpose.HARNESS);

    CorruptRanges golden = load(Files.readAllBytes(GOLDEN));

    assertThat(GOLDEN).hasBinaryContent(written);
    assertThat(golden.open()).singleElement().hasToString("keys 'k' to 'm\\xff'");
    assertThat(golden.skipped("000007.table")).containsExactly(4_096L);
  }

  @Test
  void aChangedOrTruncatedFileIsRefused() throws IOException {
    byte[] golden = Files.readAllBytes(GOLDEN);
    Seeds.of(3).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      for (int index = 0; index < golden.length; index++) {
        byte[] changed = golden.clone();
        changed[index] = (byte) (changed[index] ^ (1 + random.nextInt(255)));
        for (byte[] file : List.of(changed, Arrays.copyOf(golden, index))) {
          assertThatThrownBy(() -> load(file)).as("seed %d, byte %d", seed, index).isInstanceOf(CorruptionException.class);
        }
      }
    });
  }
}
