package org.rumbench.reference.mvstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Random;
import java.util.function.Supplier;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.runtime.Seeds;

class MvstoreRecoveryTest {
  /// A plain open loses commits about once in eight times here.
  @Test
  void findsTheLastCommitInAFileWhoseSpaceWasReused(@TempDir Path directory) {
    Seeds.pinned(8).forEach(seed -> {
      String file = directory.resolve("store-" + seed).toString();
      Supplier<MVStore.Builder> builders = () -> new MVStore.Builder().fileName(file).autoCommitDisabled();
      Random random = new Random(seed);
      long commits = 0;
      for (int opening = 0; opening < 6; opening++) {
        MVStore store = MvstoreRecovery.open(builders);
        try {
          MVMap<Integer, Long> counts = store.openMap("counts");
          assertThat(counts.getOrDefault(0, 0L)).as("seed %d, opening %d", seed, opening).isEqualTo(commits);
          commits = writeAndCompact(store, random, commits);
        } finally {
          store.closeImmediately();
        }
      }
    });
  }

  private static long writeAndCompact(MVStore store, Random random, long commitsBefore) {
    MVMap<Integer, String> records = store.openMap("records");
    MVMap<Integer, Long> counts = store.openMap("counts");
    int retentionMillis = store.getRetentionTime();
    long commits = commitsBefore;
    for (int left = random.nextInt(150); left > 0; left--) {
      records.put(random.nextInt(300), "x".repeat(random.nextInt(900)));
      counts.put(0, ++commits);
      store.commit();
      if (random.nextInt(25) == 0) {
        store.setRetentionTime(0);
        store.compact(90, 16 << 20);
        for (int version = 0; version <= store.getVersionsToKeep(); version++) {
          counts.put(0, commits);
          store.commit();
        }
        store.setRetentionTime(retentionMillis);
      }
    }
    return commits;
  }
}
