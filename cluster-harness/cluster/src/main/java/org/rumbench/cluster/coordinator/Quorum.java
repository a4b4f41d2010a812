package org.rumbench.cluster.coordinator;

import java.util.Arrays;

/// Which sets of a request's [Targets] are enough: pairs of a mask and a count, all of which must be met. There is one
/// pair at rest, and one each for the old and the new owners while a partition moves. Immutable.
final class Quorum {
  /// Met by any set.
  static final Quorum NONE = new Quorum(new int[0], new int[0]);

  private final int[] masks;
  private final int[] counts;

  private Quorum(int[] masks, int[] counts) {
    this.masks = masks;
    this.counts = counts;
  }

  /// This quorum, and also `count` of the targets in `mask`.
  Quorum and(int mask, int count) {
    Quorum both = new Quorum(Arrays.copyOf(masks, masks.length + 1), Arrays.copyOf(counts, counts.length + 1));
    both.masks[masks.length] = mask;
    both.counts[counts.length] = count;
    return both;
  }

  boolean isMet(int targets) {
    for (int i = 0; i < masks.length; i++) {
      if (Integer.bitCount(targets & masks[i]) < counts[i]) {
        return false;
      }
    }
    return true;
  }

  /// The further targets that would bring `targets` closer to the quorum.
  int useful(int targets) {
    int useful = 0;
    for (int i = 0; i < masks.length; i++) {
      useful |= Integer.bitCount(targets & masks[i]) < counts[i] ? masks[i] : 0;
    }
    return useful & ~targets;
  }

  /// Says which pair the `live` targets do not meet.
  String shortfall(int live) {
    for (int i = 0; i < masks.length; i++) {
      if (Integer.bitCount(live & masks[i]) < counts[i]) {
        return counts[i] + " replicas needed, " + Integer.bitCount(live & masks[i]) + " live";
      }
    }
    return "";
  }
}
