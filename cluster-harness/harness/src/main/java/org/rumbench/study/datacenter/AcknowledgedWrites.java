package org.rumbench.study.datacenter;

import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongArrayList;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.engine.Cursor;

/// A log of acknowledged writes, 16 bytes each, to be looked up in the replicas that survive.
final class AcknowledgedWrites {
  private final LongArrayList keyHashes = new LongArrayList();
  private final LongArrayList versions = new LongArrayList();
  private final Long2LongHashMap newestSurviving = new Long2LongHashMap(0);

  void add(DirectBuffer key, int length, long version) {
    keyHashes.addLong(KeyHash.of(key, 0, length));
    versions.addLong(version);
  }

  /// Reads the keys and versions of one surviving replica, including tombstones.
  void addSurvivor(Cursor cursor) {
    while (cursor.next()) {
      long hash = KeyHash.of(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength());
      newestSurviving.put(hash, Math.max(cursor.version(), newestSurviving.get(hash)));
    }
  }

  int size() {
    return versions.size();
  }

  /// Writes for which the survivors have only an older version, or none.
  long lost() {
    return IntStream.range(0, size()).filter(i -> surviving(i) < versions.getLong(i)).count();
  }

  /// Writes for which a survivor has a newer version, which hides whether they had arrived.
  long overwritten() {
    return IntStream.range(0, size()).filter(i -> surviving(i) > versions.getLong(i)).count();
  }

  private long surviving(int index) {
    return newestSurviving.get(keyHashes.getLong(index));
  }
}
