package org.rumbench.cluster.change;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.coding.Checksum;
import org.rumbench.storage.ByteSource;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// The contents of `node/view`, and its format descriptor; see this module's FORMAT.md.
public final class ViewFile {
  static final String NAME = "view";
  static final String NEW_NAME = "view.new";
  /// `RMBV`, big-endian like all fields.
  static final int MAGIC = 0x524d4256;
  static final int FORMAT_VERSION = 1;
  static final int MAX_BYTES = 64 << 20;

  /// Drawn when the directory was created.
  public final long directoryId;
  /// Every life that began in this directory.
  public final List<Long> lives = new ArrayList<>();
  /// The latest life of each peer.
  public final Map<Integer, Long> peerLives = new TreeMap<>();
  /// Whether the cluster has admitted this directory. Until then the layout is only what the node was started with.
  public boolean isAdmitted;
  /// Whether the engine may hold partitions that the node has given away.
  public boolean hasLeftovers;
  long promisedBallot;
  long acceptedBallot;
  /// The successor of the layout that this node has voted for.
  @Nullable Layout accepted;
  private Layout layout;

  /// The contents for a new directory.
  public ViewFile(long directoryId, Layout layout) {
    this.directoryId = directoryId;
    this.layout = layout;
  }

  /// The newest layout that the node knows.
  public Layout layout() {
    return layout;
  }

  /// Takes another layout. Votes belong to one epoch.
  public void setLayout(Layout newer) {
    if (newer.epoch() != layout.epoch()) {
      promisedBallot = 0;
      acceptedBallot = 0;
      accepted = null;
    }
    layout = newer;
  }

  /// The layout in a node's directory; null if the node has never served with one.
  public static @Nullable Layout layoutIn(Storage nodeStorage) {
    ViewFile file = read(nodeStorage.sub("node"));
    return file != null && file.isAdmitted ? file.layout : null;
  }

  /// Reads the file in `directory`; null if there is none. Damage is a [CorruptionException].
  public static @Nullable ViewFile read(Storage directory) {
    if (!directory.list().contains(NAME)) {
      return null;
    }
    StorageFile file = directory.open(NAME, IoPurpose.NODE_METADATA);
    try {
      return read(ByteSource.of(file, IoPurpose.NODE_METADATA));
    } finally {
      file.release();
    }
  }

  static ViewFile read(ByteSource source) {
    if (source.lengthBytes() < 3 * Integer.BYTES || source.lengthBytes() > MAX_BYTES) {
      throw new CorruptionException(NAME, 0, "a cluster view", source.lengthBytes() + " bytes");
    }
    byte[] bytes = new byte[(int) source.lengthBytes()];
    source.read(0, new UnsafeBuffer(bytes), 0, bytes.length);
    byte[] body = Arrays.copyOf(bytes, bytes.length - Integer.BYTES);
    int stored = ByteBuffer.wrap(bytes).getInt(body.length);
    if (stored != checksum(body)) {
      throw new CorruptionException(
          NAME, body.length, "checksum " + Integer.toHexString(checksum(body)), Integer.toHexString(stored));
    }
    ViewFile file = LayoutCodec.parse(body, ViewFile::readFields);
    if (file == null) {
      throw new CorruptionException(NAME, 0, "a cluster view of format " + FORMAT_VERSION, "another format");
    }
    return file;
  }

  private static ViewFile readFields(DataInput in) throws IOException {
    if (in.readInt() != MAGIC || in.readInt() != FORMAT_VERSION) {
      throw new IllegalArgumentException("another format");
    }
    ViewFile file = new ViewFile(in.readLong(), LayoutCodec.read(in));
    file.isAdmitted = in.readBoolean();
    file.hasLeftovers = in.readBoolean();
    for (int left = in.readInt(); left > 0; left--) {
      file.lives.add(in.readLong());
    }
    file.peerLives.putAll(LayoutCodec.readById(in));
    file.promisedBallot = in.readLong();
    file.acceptedBallot = in.readLong();
    file.accepted = file.acceptedBallot == 0 ? null : LayoutCodec.read(in);
    return file;
  }

  byte[] encode() {
    byte[] body = LayoutCodec.bytesOf(this::writeFields);
    return ByteBuffer.allocate(body.length + Integer.BYTES).put(body).putInt(checksum(body)).array();
  }

  private void writeFields(DataOutput out) throws IOException {
    out.writeInt(MAGIC);
    out.writeInt(FORMAT_VERSION);
    out.writeLong(directoryId);
    LayoutCodec.write(layout, out);
    out.writeBoolean(isAdmitted);
    out.writeBoolean(hasLeftovers);
    out.writeInt(lives.size());
    for (long life : lives) {
      out.writeLong(life);
    }
    LayoutCodec.writeById(peerLives, out);
    out.writeLong(promisedBallot);
    out.writeLong(acceptedBallot);
    if (accepted != null) {
      LayoutCodec.write(accepted, out);
    }
  }

  private static int checksum(byte[] body) {
    return new Checksum().update(new UnsafeBuffer(body), 0, body.length).value();
  }
}
