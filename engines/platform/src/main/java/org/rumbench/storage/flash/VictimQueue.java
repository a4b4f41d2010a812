package org.rumbench.storage.flash;

import java.util.Arrays;

/// The closed erase blocks by their number of valid pages: one circular FIFO list per count.
final class VictimQueue {
  private static final int ABSENT = -1;

  // Entries below `blocks` are blocks; entry `blocks + n` is the head of the list for n valid pages.
  private final int blocks;
  private final int[] next;
  private final int[] previous;

  VictimQueue(int blocks, int blockPages) {
    this.blocks = blocks;
    this.next = new int[blocks + blockPages + 1];
    Arrays.setAll(next, entry -> entry < blocks ? ABSENT : entry);
    this.previous = next.clone();
  }

  void add(int block, int validPages) {
    int head = blocks + validPages;
    next[block] = head;
    previous[block] = previous[head];
    next[previous[head]] = block;
    previous[head] = block;
  }

  /// Ignores a block that is not queued.
  void update(int block, int validPages) {
    if (next[block] != ABSENT) {
      remove(block);
      add(block, validPages);
    }
  }

  /// Removes the block with the fewest valid pages, in time proportional to that number. The queue must not be empty.
  int poll() {
    int head = blocks;
    while (next[head] == head) {
      head++;
    }
    int block = next[head];
    remove(block);
    return block;
  }

  private void remove(int block) {
    next[previous[block]] = next[block];
    previous[next[block]] = previous[block];
    next[block] = ABSENT;
  }
}
