package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.generator.Mix64;

final class RandomWordsTest {
  @Test
  void wordsAreThoseOfSplitMixInAnyBufferAndOneFlippedBitIsFound() {
    RandomStream random = new RandomStream(Seeds.one(93));
    for (int round = 0; round < 300; round++) {
      int words = 1 + random.nextInt(800);
      int offset = random.nextInt(20);
      int length = offset + words * Long.BYTES;
      long state = random.nextLong();
      UnsafeBuffer buffer = switch (round % 3) {
        case 0 -> new UnsafeBuffer(new byte[length + 5], 5, length);
        case 1 -> new UnsafeBuffer(ByteBuffer.allocate(length + 7).position(4).slice(), 3, length);
        default -> new UnsafeBuffer(ByteBuffer.allocateDirect(length));
      };

      RandomWords.put(buffer, offset, words, state);

      long next = state;
      for (int word = 0; word < words; word++) {
        next += Mix64.GOLDEN_GAMMA;
        assertThat(buffer.getLong(offset + word * Long.BYTES, ByteOrder.LITTLE_ENDIAN)).isEqualTo(Mix64.of(next));
      }
      assertThat(RandomWords.match(buffer, offset, words, state)).isTrue();
      int damaged = random.nextInt(offset, length);
      buffer.putByte(damaged, (byte) (buffer.getByte(damaged) ^ (1 << random.nextInt(Byte.SIZE))));
      assertThat(RandomWords.match(buffer, offset, words, state)).isFalse();
    }
  }
}
