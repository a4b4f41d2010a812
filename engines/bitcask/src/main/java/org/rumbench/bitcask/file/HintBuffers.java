package org.rumbench.bitcask.file;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The hint buffers of a store, and their total memory: those in use, and one that is kept for the next segment. Any
/// thread.
public final class HintBuffers {
  private final AtomicLong memoryBytes = new AtomicLong();
  private @Nullable HintBuffer spare;

  /// Lends an empty buffer until it is returned: for the writer's next segment, which then need not wait for the buffer
  /// to grow.
  public synchronized HintBuffer borrow() {
    HintBuffer found = spare;
    spare = null;
    return found == null ? fresh() : found;
  }

  /// Lends an empty, small buffer until it is returned.
  public HintBuffer fresh() {
    return new HintBuffer(memoryBytes);
  }

  /// Returns a buffer that is no longer in use. Of two spare buffers the larger one is kept: the segments of a store
  /// are similar, and their buffers grow long.
  public synchronized void giveBack(HintBuffer buffer) {
    HintBuffer other = spare;
    boolean isKept = other == null || other.capacityBytes() < buffer.capacityBytes();
    if (isKept) {
      spare = buffer.clear();
    }
    HintBuffer gone = isKept ? other : buffer;
    if (gone != null) {
      memoryBytes.addAndGet(-gone.capacityBytes());
    }
  }

  /// Memory held.
  public long memoryBytes() {
    return memoryBytes.get();
  }
}
