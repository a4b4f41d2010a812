package org.rumbench.storage.flash;

import java.util.BitSet;

/// The file system's allocator of logical pages. One owner.
public final class PageAllocator {
  /// Which free page is allocated next.
  public enum Policy {
    /// The lowest: freed addresses are reused at once, and high ones may never be.
    FIRST_FIT,
    /// The next after the last allocation, wrapping around: all addresses are used in turn.
    NEXT_FIT
  }

  private final Policy policy;
  private final int capacityPages;
  private final BitSet used = new BitSet();
  private int cursor;
  private int usedPages;
  private int peakPages;

  PageAllocator(Policy policy, int capacityPages) {
    this.policy = policy;
    this.capacityPages = capacityPages;
  }

  /// A free page. It lies beyond the capacity only if the drive is full, so that the peak still shows what is needed.
  int allocate() {
    int page = used.nextClearBit(cursor);
    if (page >= capacityPages && usedPages < capacityPages) {
      page = used.nextClearBit(0);
    }
    used.set(page);
    cursor = page + 1;
    peakPages = Math.max(peakPages, ++usedPages);
    return page;
  }

  void free(int page) {
    used.clear(page);
    usedPages--;
    if (policy == Policy.FIRST_FIT) {
      cursor = Math.min(cursor, page);
    }
  }

  int peakPages() {
    return peakPages;
  }
}
