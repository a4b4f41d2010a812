package org.rumbench.lsm.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.rumbench.lsm.record.KeyBytes;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

final class SortedKeysTest {
  /// Zero bytes look like the padding of a short key, and 0xff is negative in Java.
  private static final byte[] ALPHABET = {0, 1, -1};

  @Test
  void findsTheFirstKeyAtOrAfterAnyOther() {
    Seeds.of(2_000).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      byte[] stem = variant(new byte[0], 0, random).toArray();
      List<KeyBytes> keys = Stream.generate(() -> variant(stem, stem.length, random)).limit(random.nextInt(12)).sorted().toList();
      SortedKeys sorted = SortedKeys.of(keys);

      for (int i = 0; i < keys.size(); i++) {
        assertThat(sorted.key(i)).as("seed %d", seed).isEqualTo(keys.get(i).toArray());
      }
      Stream<KeyBytes> others = Stream.generate(() -> variant(stem, random.nextInt(stem.length + 1), random)).limit(50);
      Stream.concat(keys.stream(), others).forEach(sought -> {
        assertThat(sorted.find(sought.asBuffer(), 0, sought.length())).as("seed %d, key %s", seed, sought.text())
            .isEqualTo(keys.stream().filter(key -> key.compareTo(sought) < 0).count());
        for (int i = 0; i < keys.size(); i++) {
          assertThat(Integer.signum(sorted.compare(i, sought.asBuffer(), 0, sought.length())))
              .isEqualTo(Integer.signum(keys.get(i).compareTo(sought)));
        }
      });
    });
  }

  /// The start of `stem`, and up to 12 random bytes.
  private static KeyBytes variant(byte[] stem, int keptBytes, RandomStream random) {
    byte[] key = new byte[keptBytes + random.nextInt(13)];
    for (int i = 0; i < key.length; i++) {
      key[i] = i < keptBytes ? stem[i] : ALPHABET[random.nextInt(ALPHABET.length)];
    }
    return KeyBytes.of(key);
  }
}
