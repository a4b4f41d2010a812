package org.rumbench.interfaces;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Sorted keys of 23 B, as in YCSB, with one random value; and the timing of calls on them.
final class Records {
  /// One operation. Threads are numbered from 0.
  interface Call {
    void on(int thread, byte[] key) throws Exception;
  }

  final byte[] value;
  private final List<byte[]> keys;

  Records(int count, int valueBytes) {
    Random random = new Random(1);
    value = new byte[valueBytes];
    random.nextBytes(value);
    keys = random.longs(count, 0, Long.MAX_VALUE).sorted()
        .mapToObj(number -> String.format(Locale.ROOT, "user%019d", number).getBytes(US_ASCII))
        .toList();
  }

  /// Every key once, in random order.
  List<byte[]> shuffled(int seed) {
    List<byte[]> all = new ArrayList<>(keys);
    Collections.shuffle(all, new Random(seed));
    return all;
  }

  /// Uniform draws among the keys that have at least `following` keys after them.
  List<byte[]> draw(int count, int following, int seed) {
    return new Random(seed).ints(count, 0, keys.size() - following).mapToObj(keys::get).toList();
  }

  /// Cheap enough for a timed get: checks the length and the last byte.
  void checkHit(byte @Nullable [] found) {
    Rounds.check(found != null && found.length == value.length && found[found.length - 1] == value[value.length - 1],
        "a read missed its value");
  }

  void checkWhole(byte @Nullable [] found) {
    Rounds.check(Arrays.equals(found, value), "a put was lost");
  }

  /// Calls once for each key, with an equal share on each thread, and returns the elapsed microseconds per call.
  static double micros(int threads, List<byte[]> keys, Call call) throws Exception {
    List<Callable<Boolean>> shares = IntStream.range(0, threads).<Callable<Boolean>>mapToObj(thread -> () -> {
      for (int index = thread; index < keys.size(); index += threads) {
        call.on(thread, keys.get(index));
      }
      return true;
    }).toList();
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      long startNanos = System.nanoTime();
      for (Future<Boolean> share : pool.invokeAll(shares)) {
        share.get();
      }
      return (System.nanoTime() - startNanos) / 1e3 / keys.size();
    }
  }
}
