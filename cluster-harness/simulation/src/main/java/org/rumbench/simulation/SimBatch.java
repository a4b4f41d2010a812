package org.rumbench.simulation;

import org.agrona.concurrent.UnsafeBuffer;

/// The frames that left a connection in one turn, one after the other.
final class SimBatch {
  private final UnsafeBuffer bytes;
  private final int[] frameEnds;
  private final boolean isLent;

  /// Owns its arguments. `isLent` if the bytes are in a connection's former buffer, which another may use afterwards.
  SimBatch(UnsafeBuffer bytes, int[] frameEnds, boolean isLent) {
    this.bytes = bytes;
    this.frameEnds = frameEnds;
    this.isLent = isLent;
  }

  boolean isLent() {
    return isLent;
  }

  UnsafeBuffer bytes() {
    return bytes;
  }

  int frames() {
    return frameEnds.length;
  }

  int start(int frame) {
    return frame == 0 ? 0 : frameEnds[frame - 1];
  }

  int lengthBytes(int frame) {
    return frameEnds[frame] - start(frame);
  }
}
