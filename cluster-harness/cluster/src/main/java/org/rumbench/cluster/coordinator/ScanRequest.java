package org.rumbench.cluster.coordinator;

import java.util.ArrayList;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.message.PageWriter;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.message.ReplicaPage;
import org.rumbench.cluster.repair.Reconciliation;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Expiry;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.coding.KeyOrder;

/// A scan in flight: an ordered stream of pages from each node of the covering set, merged by key.
final class ScanRequest extends ClientRequest {
  final List<Source> sources = new ArrayList<>();
  /// Nodes that failed to deliver a page, and are not asked again.
  final List<Integer> excluded = new ArrayList<>();
  final PageWriter merged = new PageWriter();
  final int count;
  private final ByteRegion first;
  private final VersionMode mode;
  int pages;
  int epoch;
  boolean hasMore;
  boolean isAdvancing;

  ScanRequest(int count, ByteRegion from, VersionMode mode) {
    this.count = count;
    this.mode = mode;
    byte[] bytes = new byte[from.length()];
    from.buffer().getBytes(from.offset(), bytes);
    this.first = new ByteRegion().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
  }

  /// Starts with the given nodes and with nothing merged.
  void begin(List<Integer> nodeIds, Layout layout) {
    epoch = layout.epoch();
    sources.clear();
    merged.clear();
    hasMore = false;
    isAdvancing = false;
    for (int nodeId : nodeIds) {
      sources.add(new Source(nodeId, first, layout));
    }
  }

  /// The pages of one node.
  static final class Source {
    final int nodeId;
    private final Layout layout;
    private final VersionMode mode;
    private final PageReader reader = new PageReader();
    private UnsafeBuffer page = new UnsafeBuffer(new byte[0]);
    /// The first key that has not been read yet; empty for the first of all.
    private UnsafeBuffer from;
    boolean isWaiting;
    private boolean isLast;
    /// Pages taken, up to 30.
    int pages;
    private boolean hasRecord;

    Source(int nodeId, ByteRegion first, Layout layout) {
      this.nodeId = nodeId;
      this.layout = layout;
      this.mode = layout.versionMode();
      byte[] bytes = new byte[first.length()];
      first.buffer().getBytes(first.offset(), bytes);
      from = new UnsafeBuffer(bytes);
    }

    UnsafeBuffer from() {
      return from;
    }

    /// Whether its node has sent all that it has.
    boolean isWhole() {
      return isLast;
    }

    boolean needsPage() {
      return !hasRecord && !isLast;
    }

    /// Takes a page; returns false if it is damaged.
    boolean take(ReplicaPage message) {
      isWaiting = false;
      pages = Math.min(pages + 1, 30);
      byte[] bytes = new byte[message.records.length()];
      message.records.buffer().getBytes(message.records.offset(), bytes);
      page = new UnsafeBuffer(bytes);
      int found = 0;
      reader.wrap(page, 0, bytes.length);
      while (reader.next()) {
        if (mode.hasSiblings() && state() == null) {
          return false;
        }
        found++;
      }
      if (reader.isDamaged() || found != message.recordCount || (found == 0 && !message.isLast)) {
        return false;
      }
      reader.wrap(page, 0, bytes.length);
      isLast = message.isLast;
      hasRecord = reader.next();
      skipMovedRecords();
      return true;
    }

    /// What its node knows of the present key, where that can have siblings; null if the bytes say nothing.
    private @Nullable DottedVersions state() {
      return VersionsCodec.decode(mode, reader.buffer(), reader.valueOffset(), reader.valueLength());
    }

    void advance() {
      next();
      skipMovedRecords();
    }

    /// A former owner keeps the records of partitions that moved away, and they go stale there.
    private void skipMovedRecords() {
      while (hasRecord && layout.epoch() > 1) {
        int partition = layout.ring().partitionOf(KeyHash.of(reader.buffer(), reader.keyOffset(), reader.keyLength()));
        if (layout.ring().rankOf(partition, nodeId) >= 0 || layout.newOwner(partition) == nodeId) {
          return;
        }
        next();
      }
    }

    private void next() {
      int keyOffset = reader.keyOffset();
      int keyLength = reader.keyLength();
      hasRecord = reader.next();
      if (!hasRecord && !isLast) {
        // The smallest key after the last one read is that key with a zero byte appended.
        byte[] next = new byte[keyLength + 1];
        page.getBytes(keyOffset, next, 0, keyLength);
        from = new UnsafeBuffer(next);
      }
    }

  }

  boolean isWaiting() {
    for (Source source : sources) {
      if (source.isWaiting) {
        return true;
      }
    }
    return false;
  }

  /// Merges as far as the available pages allow. Returns true when the client's page is complete, false when some
  /// source [Source#needsPage] first. Values that have expired at `nowMillis` count as tombstones.
  boolean merge(long nowMillis) {
    while (true) {
      Source winner = null;
      for (Source source : sources) {
        if (source.needsPage()) {
          return false;
        }
        if (source.hasRecord && (winner == null || isBefore(source, winner))) {
          winner = source;
        }
      }
      if (winner == null) {
        return true;
      }
      PageReader record = winner.reader;
      if (mode.hasSiblings()) {
        if (!addSiblings(record)) {
          hasMore = true;
          return true;
        }
      } else if (record.state() == RecordState.VALUE && !Expiry.hasPassed(record.expiryMillis(), nowMillis)) {
        if (merged.lengthBytes() >= Coordinator.PAGE_BYTES) {
          hasMore = true;
          return true;
        }
        merged.add(
            RecordState.VALUE, record.version(), record.buffer(), record.keyOffset(), record.keyLength(),
            record.buffer(), record.valueOffset() + StoredValue.HEADER_BYTES,
            Math.max(0, record.valueLength() - StoredValue.HEADER_BYTES));
        merged.addExpiry(record.expiryMillis());
      }
      skip(winner);
      if (merged.recordCount() == count) {
        return true;
      }
    }
  }

  /// Adds what all nodes together know of a key, unless it is deleted. Returns false if the page has no room for it.
  private boolean addSiblings(PageReader record) {
    DottedVersions state = DottedVersions.NONE;
    for (Source source : sources) {
      DottedVersions known = source.hasRecord && compareKeys(source.reader, record) == 0 ? source.state() : null;
      state = known == null ? state : state.merge(known);
    }
    if (state.siblings().stream().allMatch(Sibling::isDelete)) {
      return true;
    }
    UnsafeBuffer bytes = VersionsCodec.encode(mode, state);
    if (merged.recordCount() > 0 && merged.lengthBytes() + bytes.capacity() > Coordinator.PAGE_BYTES) {
      return false;
    }
    merged.add(
        RecordState.VALUE, state.clock().newestStamp(), record.buffer(), record.keyOffset(), record.keyLength(),
        bytes, 0, bytes.capacity());
    return true;
  }

  /// Whether a source's record comes first: by key, and for equal keys by reconciliation.
  private static boolean isBefore(Source source, Source other) {
    int order = compareKeys(source.reader, other.reader);
    return order != 0
        ? order < 0
        : Reconciliation.beats(
            source.reader.state(), source.reader.version(), other.reader.state(), other.reader.version());
  }

  private static int compareKeys(PageReader a, PageReader b) {
    return KeyOrder.compare(a.buffer(), a.keyOffset(), a.keyLength(), b.buffer(), b.keyOffset(), b.keyLength());
  }

  /// Moves every source past the winner's key; the winner moves last, because the others are compared with its record.
  private void skip(Source winner) {
    for (Source source : sources) {
      if (source != winner && source.hasRecord && compareKeys(source.reader, winner.reader) == 0) {
        source.advance();
      }
    }
    winner.advance();
  }
}
