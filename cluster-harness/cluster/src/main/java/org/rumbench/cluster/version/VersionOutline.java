package org.rumbench.cluster.version;

import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ring.KeyHash;

/// A state with siblings whose values are replaced by their hashes. Outlines merge as their states do, so a replica can
/// tell from another's outline whether it has anything to send.
public final class VersionOutline {
  private VersionOutline() {}

  /// The outline of a state.
  public static DottedVersions of(DottedVersions state) {
    return new DottedVersions(
        state.clock(), state.siblings().stream().map(VersionOutline::of).sorted(Sibling.ORDER).toList());
  }

  private static Sibling of(Sibling sibling) {
    if (sibling.isDelete()) {
      return sibling;
    }
    UnsafeBuffer hash = new UnsafeBuffer(new byte[Long.BYTES]);
    hash.putLong(0, KeyHash.of(sibling.value(), 0, sibling.value().capacity()), ByteOrder.LITTLE_ENDIAN);
    return new Sibling(sibling.version(), sibling.nonce(), false, hash, sibling.dots());
  }
}
