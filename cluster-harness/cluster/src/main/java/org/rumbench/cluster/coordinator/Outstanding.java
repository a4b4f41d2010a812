package org.rumbench.cluster.coordinator;

import java.util.function.IntConsumer;

/// The requests of one kind that a coordinator has sent to nodes and that they have not answered yet: how many each
/// has, and who answers none. One owner.
///
/// A node that gives signs of life may still hang: its disk, not its loop. All that was sent is answered in the end, or
/// lost with the connection, so a node that gets on again is noticed without a probe.
final class Outstanding {
  private final int mostQuietTicks;
  private final int[] counts;
  private final int[] done;
  private final int[] quietTicks;
  /// One more than the highest id that was sent anything.
  private int usedIds;
  private long total;
  private long epoch;

  /// Of nodes with ids below `idBound`, which are stuck after `mostQuietTicks` looks without an answer.
  Outstanding(int idBound, int mostQuietTicks) {
    this.mostQuietTicks = mostQuietTicks;
    counts = new int[idBound];
    done = new int[idBound];
    quietTicks = new int[idBound];
  }

  void sent(int nodeId) {
    usedIds = Math.max(usedIds, nodeId + 1);
    counts[nodeId]++;
    total++;
  }

  /// It was not sent after all.
  void unsent(int nodeId) {
    counts[nodeId]--;
    total--;
  }

  /// A node answered a request; only one that was done shows that it gets on.
  void answered(int nodeId, boolean isDone) {
    if (counts[nodeId] > 0) {
      counts[nodeId]--;
      total--;
      done[nodeId] += isDone ? 1 : 0;
    }
  }

  /// The connection to a node is gone, and with it the answers. Returns how many.
  int lost(int nodeId) {
    int lost = counts[nodeId];
    total -= lost;
    counts[nodeId] = 0;
    if (isStuck(nodeId)) {
      epoch++;
    }
    quietTicks[nodeId] = 0;
    return lost;
  }

  /// Looks at who has done anything since the last look; called with each heartbeat. `onStuck` receives each node that
  /// has become stuck.
  void tick(IntConsumer onStuck) {
    for (int nodeId = 0; nodeId < usedIds; nodeId++) {
      boolean wasStuck = isStuck(nodeId);
      quietTicks[nodeId] = counts[nodeId] > 0 && done[nodeId] == 0 ? quietTicks[nodeId] + 1 : 0;
      done[nodeId] = 0;
      if (wasStuck != isStuck(nodeId)) {
        epoch++;
        if (!wasStuck) {
          onStuck.accept(nodeId);
        }
      }
    }
  }

  /// Whether a node was asked and has done nothing for so long that it is stuck.
  boolean isStuck(int nodeId) {
    return quietTicks[nodeId] >= mostQuietTicks;
  }

  /// Whether a node has done nothing of what it was asked for a heartbeat or two.
  boolean isQuiet(int nodeId) {
    return quietTicks[nodeId] >= 2;
  }

  /// Requests that a node has not answered.
  int count(int nodeId) {
    return counts[nodeId];
  }

  /// Requests that a node has done since the last look.
  int done(int nodeId) {
    return done[nodeId];
  }

  /// The same of all nodes together.
  long total() {
    return total;
  }

  /// Grows whenever any [#isStuck] changes.
  long epoch() {
    return epoch;
  }
}
