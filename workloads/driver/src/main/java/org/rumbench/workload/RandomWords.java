package org.rumbench.workload;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.rumbench.workload.generator.Mix64;

/// The random bytes of a field: the outputs of SplitMix64 after a state, as little-endian words.
///
/// The loops over arrays take each step from a table, so that no iteration depends on the one before it and the JIT
/// compiler vectorizes them. Any thread.
final class RandomWords {
  private static final VarHandle WORD = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int CHUNK_WORDS = 256;
  private static final long[] STEPS =
      LongStream.rangeClosed(1, CHUNK_WORDS).map(step -> step * Mix64.GOLDEN_GAMMA).toArray();

  private RandomWords() {}

  /// The state after `words` outputs.
  static long skip(long state, int words) {
    return state + words * Mix64.GOLDEN_GAMMA;
  }

  static void put(MutableDirectBuffer target, int offset, int words, long state) {
    byte[] array = target.byteArray();
    for (int done = 0; done < words; done += CHUNK_WORDS) {
      int count = Math.min(CHUNK_WORDS, words - done);
      int start = offset + done * Long.BYTES;
      long base = skip(state, done);
      if (array == null) {
        for (int i = 0; i < count; i++) {
          target.putLong(start + i * Long.BYTES, Mix64.of(base + STEPS[i]), ByteOrder.LITTLE_ENDIAN);
        }
      } else {
        target.boundsCheck(start, count * Long.BYTES);
        putChunk(array, target.wrapAdjustment() + start, count, base);
      }
    }
  }

  private static void putChunk(byte[] array, int start, int count, long base) {
    for (int i = 0; i < count; i++) {
      WORD.set(array, start + i * Long.BYTES, Mix64.of(base + STEPS[i]));
    }
  }

  static boolean match(DirectBuffer source, int offset, int words, long state) {
    byte[] array = source.byteArray();
    long difference = 0;
    for (int done = 0; done < words; done += CHUNK_WORDS) {
      int count = Math.min(CHUNK_WORDS, words - done);
      int start = offset + done * Long.BYTES;
      long base = skip(state, done);
      if (array == null) {
        for (int i = 0; i < count; i++) {
          difference |= source.getLong(start + i * Long.BYTES, ByteOrder.LITTLE_ENDIAN) ^ Mix64.of(base + STEPS[i]);
        }
      } else {
        source.boundsCheck(start, count * Long.BYTES);
        difference |= differenceInChunk(array, source.wrapAdjustment() + start, count, base);
      }
    }
    return difference == 0;
  }

  private static long differenceInChunk(byte[] array, int start, int count, long base) {
    long difference = 0;
    for (int i = 0; i < count; i++) {
      difference |= (long) WORD.get(array, start + i * Long.BYTES) ^ Mix64.of(base + STEPS[i]);
    }
    return difference;
  }
}
