package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkPoolTest {

  private record File(MemoryBytes bytes, UnsafeBuffer content) {}

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void filesKeepTheirBytesWhileOthersAreFreed(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ChunkPool pool = new ChunkPool();
    List<File> files = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      files.add(written(pool, random));
      if (files.size() > 5) {
        File file = files.remove(random.nextInt(files.size()));
        byte[] read = new byte[file.content.capacity()];
        file.bytes.read(0, new UnsafeBuffer(read), 0, read.length);
        assertThat(read).as("seed %d, file %d", seed, i).isEqualTo(file.content.byteArray());
        file.bytes.free();
      }
    }
  }

  private static File written(ChunkPool pool, SplittableRandom random) {
    byte[] content = new byte[random.nextInt(4 * MemoryBytes.CHUNK_BYTES)];
    random.nextBytes(content);
    MemoryBytes bytes = new MemoryBytes(pool);
    for (int offset = 0; offset < content.length; offset = (int) bytes.lengthBytes()) {
      bytes.write(offset, new UnsafeBuffer(content), offset, 1 + random.nextInt(content.length - offset));
    }
    return new File(bytes, new UnsafeBuffer(content));
  }
}
