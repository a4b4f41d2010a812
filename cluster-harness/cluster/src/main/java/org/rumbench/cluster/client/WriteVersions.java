package org.rumbench.cluster.client;

import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.version.HybridTime;

/// Assigns a client's write versions, so that a write supersedes all that the client has seen of its key.
///
/// A version too far ahead of the client's clock is remembered for its key alone. Following it would make replicas
/// reject the client's writes to every key. Owned by the client's loop.
final class WriteVersions {
  /// Limit of the map. If over half of a full map is still ahead, the client's own clock is probably slow, and it
  /// follows those versions after all.
  private static final int MAX_KEYS_AHEAD = 65_536;

  private final HybridTime time;
  private final Long2LongHashMap aheadByKeyHash = new Long2LongHashMap(0);
  private long highestAhead;

  WriteVersions(HybridTime time) {
    this.time = time;
  }

  /// A new version for a key, also higher than `floor`.
  long next(ByteRegion key, long floor) {
    if (highestAhead != 0 && !time.isAhead(highestAhead)) {
      followAll();
    }
    long seen = highestAhead == 0
        ? floor
        : Math.max(floor, aheadByKeyHash.get(KeyHash.of(key.buffer(), key.offset(), key.length())));
    if (seen == 0) {
      return time.next();
    }
    long version = time.nextAfter(seen);
    if (time.isAhead(seen) || !time.hasPassed(version)) {
      observe(key, version); // The write may take effect even if it fails.
    }
    return version;
  }

  /// Records a version that was read or written.
  void observe(ByteRegion key, long version) {
    observe(key.buffer(), key.offset(), key.length(), version);
  }

  /// Records the versions in a page of a scan.
  void observe(ClientPage page, long highest) {
    if (!time.isAhead(highest)) {
      time.observe(highest);
      return;
    }
    PageReader records = new PageReader().wrap(page.records);
    while (records.next()) {
      observe(records.buffer(), records.keyOffset(), records.keyLength(), records.version());
    }
  }

  private void observe(DirectBuffer key, int offset, int length, long version) {
    if (!time.isAhead(version)) {
      time.observe(version);
      return;
    }
    long hash = KeyHash.of(key, offset, length);
    aheadByKeyHash.put(hash, Math.max(version, aheadByKeyHash.get(hash)));
    highestAhead = Math.max(highestAhead, version);
    if (aheadByKeyHash.size() > MAX_KEYS_AHEAD) {
      followThoseNoLongerAhead();
      if (aheadByKeyHash.size() > MAX_KEYS_AHEAD / 2) {
        followAll();
      }
    }
  }

  private void followThoseNoLongerAhead() {
    Long2LongHashMap.ValueIterator versions = aheadByKeyHash.values().iterator();
    while (versions.hasNext()) {
      long version = versions.nextValue();
      if (!time.isAhead(version)) {
        time.observe(version);
        versions.remove();
      }
    }
  }

  private void followAll() {
    time.observe(highestAhead);
    aheadByKeyHash.clear();
    highestAhead = 0;
  }
}
