package org.rumbench.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.rumbench.engine.KeyPredicate;

/// Removes what a replica no longer needs, with the store's own deletions: tombstones and expired values behind the
/// purge fence, and unwanted keys. Our designs do that as a part of compaction; here it is a scan.
///
/// The store holds one record of each key, so a tombstone hides nothing in it. The scan pauses between portions, so that
/// it keeps no old state of the store alive.
final class ReplicaSweep {
  private static final int PORTION_KEYS = 256;
  private static final long PORTION_BYTES = 4 << 20;

  final LongAdder sweptBytes = new LongAdder();
  final LongAdder removed = new LongAdder();

  private final OutsideEngine engine;
  private final OutsideStore store;

  ReplicaSweep(OutsideEngine engine, OutsideStore store) {
    this.engine = engine;
    this.store = store;
  }

  /// Returns whether it saw a tombstone or an expiring value that had to stay. One at a time.
  boolean run(KeyPredicate unwanted) {
    boolean hasMortals = false;
    for (byte[] from = {0}; from != null; ) {
      engine.checkRunning();
      List<byte[]> keys = new ArrayList<>();
      OutsideStore.Walk walk = store.walk(from, null, null);
      try {
        from = null;
        for (long bytes = 0; from == null && walk.next(); ) {
          Lane lane = walk.lane();
          if (keys.size() == PORTION_KEYS || bytes >= PORTION_BYTES) {
            from = keyOf(lane);
            continue;
          }
          if (isNeedless(lane, unwanted)) {
            keys.add(keyOf(lane));
          } else {
            hasMortals |= StoredValue.isMortal(lane.value());
          }
          bytes += lane.keyLength() + lane.valueLength();
          sweptBytes.add((long) lane.keyLength() + lane.valueLength());
        }
      } finally {
        walk.close();
      }
      // Each is read again, because it may have been written since.
      removed.add(engine.remove(keys, lane -> isNeedless(lane, unwanted)));
    }
    return hasMortals;
  }

  private boolean isNeedless(Lane lane, KeyPredicate unwanted) {
    return unwanted.test(lane.key(), 0, lane.keyLength()) || engine.isPurgeable(lane.value());
  }

  private static byte[] keyOf(Lane lane) {
    byte[] key = new byte[lane.keyLength()];
    lane.key().getBytes(0, key);
    return key;
  }
}
