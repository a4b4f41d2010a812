package org.rumbench.storage.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.runtime.Seeds;

class SparseFileTest {
  private static final int STEPS = 300;
  private static final int MAX_APPEND_BYTES = 3 * MemoryBytes.CHUNK_BYTES / 2;

  static LongStream seeds() {
    return Seeds.of(100);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void itReadsLikeAPlainArray(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    ChunkPool pool = new ChunkPool();
    MemoryBytes file = new MemoryBytes(pool);
    byte[] plain = new byte[0];
    for (int step = 0; step < STEPS; step++) {
      int action = random.nextInt(30);
      int keptBytes = action < 4 ? random.nextInt(plain.length + 1) : plain.length;
      if (action == 0) {
        file.free();
        file = new MemoryBytes(pool);
        plain = new byte[0];
      } else if (action < 3) {
        file.truncate(keptBytes);
        plain = Arrays.copyOf(plain, keptBytes);
      } else {
        byte[] appended = runs(random);
        int offset = random.nextInt(9);
        UnsafeBuffer source = buffer(random, offset + appended.length);
        source.putBytes(offset, appended);
        file.write(keptBytes, source, offset, appended.length);
        plain = Arrays.copyOf(plain, keptBytes + appended.length);
        System.arraycopy(appended, 0, plain, keptBytes, appended.length);
      }
      int start = random.nextBoolean() ? 0 : random.nextInt(plain.length + 1);
      int end = random.nextBoolean() ? plain.length : random.nextInt(start, plain.length + 1);

      assertThat(file.lengthBytes()).as("seed %d, step %d", seed, step).isEqualTo(plain.length);
      assertThat(Arrays.mismatch(read(file, start, end - start), Arrays.copyOfRange(plain, start, end)))
          .as("seed %d, step %d", seed, step).isEqualTo(-1);
    }
  }

  @Test
  void aRunOfZerosTakesNoMemory() {
    UnsafeBuffer record = new UnsafeBuffer(new byte[10_000]);
    record.setMemory(0, 50, (byte) 1);
    MemoryBytes file = new MemoryBytes(new ChunkPool());
    for (int i = 0; i < 100; i++) {
      file.write(file.lengthBytes(), record, 0, record.capacity());
    }

    assertThat(file.storedBytes()).isLessThan(100 * (50 + Long.BYTES));
  }

  /// Random bytes with runs of zeros, many of them near the shortest length of a hole.
  private static byte[] runs(SplittableRandom random) {
    byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 600 : MAX_APPEND_BYTES)];
    random.nextBytes(bytes);
    int at = random.nextBoolean() ? 0 : random.nextInt(200);
    while (at < bytes.length) {
      int end = Math.min(bytes.length, at + random.nextInt(random.nextInt(20) == 0 ? MAX_APPEND_BYTES : 300));
      Arrays.fill(bytes, at, end, (byte) 0);
      at = end + 1 + random.nextInt(random.nextBoolean() ? 3 : 400);
    }
    return bytes;
  }

  /// Off the heap, or a part of an array.
  private static UnsafeBuffer buffer(SplittableRandom random, int lengthBytes) {
    return random.nextInt(4) == 0
        ? new UnsafeBuffer(ByteBuffer.allocateDirect(lengthBytes))
        : new UnsafeBuffer(new byte[lengthBytes + 3], 3, lengthBytes);
  }

  private static byte[] read(MemoryBytes file, int offsetBytes, int lengthBytes) {
    byte[] target = new byte[lengthBytes + 1];
    Arrays.fill(target, (byte) -1);
    file.read(offsetBytes, new UnsafeBuffer(target), 1, lengthBytes);
    return Arrays.copyOfRange(target, 1, target.length);
  }
}
