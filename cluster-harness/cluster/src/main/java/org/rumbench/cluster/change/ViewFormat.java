package org.rumbench.cluster.change;

import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.Fence;
import org.rumbench.dump.DumpSink;
import org.rumbench.dump.FileFormat;
import org.rumbench.storage.ByteSource;
import org.rumbench.storage.CorruptionException;

/// A node's stored cluster view, as text: `view`.
public final class ViewFormat implements FileFormat {
  /// For the service loader.
  public ViewFormat() {}

  @Override
  public String name() {
    return "cluster view";
  }

  @Override
  public boolean recognisesName(String fileName) {
    return fileName.equals(ViewFile.NAME) || fileName.equals(ViewFile.NEW_NAME);
  }

  @Override
  public boolean recognisesHead(DirectBuffer head, int length) {
    return length >= Integer.BYTES && head.getInt(0, ByteOrder.BIG_ENDIAN) == ViewFile.MAGIC;
  }

  @Override
  public void dump(ByteSource source, DumpSink sink) {
    ViewFile file;
    try {
      file = ViewFile.read(source);
    } catch (CorruptionException e) {
      sink.damage(0, String.valueOf(e.getMessage()));
      return;
    }
    Layout layout = file.layout();
    sink.part(0, "view", layout.describe(), layout.versionMode().text(), "replicas " + layout.ring().replicas(),
        file.isAdmitted ? "admitted" : "not admitted", "format " + ViewFile.FORMAT_VERSION, "checksum ok");
    Fence fence = layout.fence();
    if (!fence.equals(Fence.NONE)) {
      sink.part(0, "fence", "purges " + fence.purges(), "closed up to version " + fence.closedVersion(),
          "purged up to version " + Math.max(0, fence.purgedVersion()));
    }
    if (file.accepted != null) {
      sink.part(0, "vote", "ballot " + file.acceptedBallot, file.accepted.describe());
    }
    for (Member member : layout.view().members()) {
      sink.part(0, "member", "node " + member.id(), member.address().toString(), member.dataCentre(), member.rack(),
          "weight " + member.weight());
    }
    for (int partition = 0; partition < layout.ring().partitionCount(); partition++) {
      boolean isMoving = layout.newOwner(partition) != Layout.NOBODY;
      sink.part(0, "partition", partition + " on " + Arrays.toString(layout.ring().preferences(partition))
          + (isMoving ? ", moving to " + Arrays.toString(layout.next().preferences(partition)) : ""));
    }
  }
}
