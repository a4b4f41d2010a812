package org.rumbench.cluster.purge;

import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.topology.LayoutCodec;

/// What a member says about its part in a purge.
///
/// @param wallMillis    its clock
/// @param newestVersion the highest version that it knows
/// @param appliedPurges the purges that have reached its engine
/// @param hasLeftovers  whether its cleanup has yet to finish
/// @param obstacle      why else it holds the fence back, as a predicate; empty if it does not
/// @param repairFailure why its last repair for this purge failed, until it tries again; else empty
record PurgeReport(
    long wallMillis, long newestVersion, int appliedPurges, boolean hasLeftovers, String obstacle,
    String repairFailure) {
  byte[] encode() {
    return LayoutCodec.bytesOf(out -> {
      out.writeLong(wallMillis);
      out.writeLong(newestVersion);
      out.writeInt(appliedPurges);
      out.writeBoolean(hasLeftovers);
      out.writeUTF(obstacle);
      out.writeUTF(repairFailure);
    });
  }

  static @Nullable PurgeReport decode(byte[] bytes) {
    return LayoutCodec.parse(bytes, in ->
        new PurgeReport(in.readLong(), in.readLong(), in.readInt(), in.readBoolean(), in.readUTF(), in.readUTF()));
  }
}
