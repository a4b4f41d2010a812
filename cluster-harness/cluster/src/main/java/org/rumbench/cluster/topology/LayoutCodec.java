package org.rumbench.cluster.topology;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionMode;

/// A [Layout] as bytes, on disk and on the wire; see this module's FORMAT.md.
public final class LayoutCodec {
  /// Writes fields.
  public interface Encoder {
    /// Writes all of them.
    void write(DataOutput out) throws IOException;
  }

  /// Reads a value.
  ///
  /// @param <T> the value
  public interface Decoder<T> {
    /// Reads it; a field that is out of range is an [IllegalArgumentException].
    T read(DataInput in) throws IOException;
  }

  private LayoutCodec() {}

  /// The bytes of a layout.
  public static byte[] encode(Layout layout) {
    return bytesOf(out -> write(layout, out));
  }

  /// The layout in these bytes; null if they are not one.
  public static @Nullable Layout decode(byte[] bytes) {
    return parse(bytes, LayoutCodec::read);
  }

  /// What an encoder writes.
  public static byte[] bytesOf(Encoder encoder) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      encoder.write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /// What a decoder reads; null if the bytes are too few, too many or out of range.
  public static <T> @Nullable T parse(byte[] bytes, Decoder<T> decoder) {
    ByteArrayInputStream in = new ByteArrayInputStream(bytes);
    try {
      T value = decoder.read(new DataInputStream(in));
      return in.available() == 0 ? value : null;
    } catch (IOException | IllegalArgumentException e) {
      return null;
    }
  }

  /// Writes a layout.
  public static void write(Layout layout, DataOutput out) throws IOException {
    out.writeLong(layout.clusterId());
    out.writeInt(layout.epoch());
    out.writeByte(layout.versionMode().code());
    out.writeByte(layout.ring().replicas());
    out.writeInt(layout.ring().partitionCount());
    out.writeShort(layout.replication().perDataCentre().size());
    for (Map.Entry<String, Integer> centre : layout.replication().perDataCentre().entrySet()) {
      out.writeUTF(centre.getKey());
      out.writeByte(centre.getValue());
    }
    out.writeShort(layout.view().size());
    for (Member member : layout.view().members()) {
      writeMember(member, out);
    }
    writeRing(layout.ring(), out);
    out.writeBoolean(layout.isChanging());
    if (layout.isChanging()) {
      out.writeShort(layout.joiningId());
      out.writeShort(layout.leavingId());
      writeRing(layout.next(), out);
    }
    out.writeInt(layout.history().fenceEpoch());
    writeIds(layout.lost(), out);
    writeIds(layout.retired(), out);
    writeById(layout.history().directories(), out);
    out.writeInt(layout.finished());
    out.writeInt(layout.aborted());
    writeFence(layout.fence(), out);
  }

  /// Reads a layout.
  public static Layout read(DataInput in) throws IOException {
    long clusterId = in.readLong();
    int epoch = in.readInt();
    int mode = in.readByte();
    int replicas = in.readByte();
    int partitions = in.readInt();
    check(epoch >= 0 && VersionMode.isKnown(mode) && replicas >= 1 && replicas <= ClusterConfig.MAX_REPLICAS
        && partitions >= 1 && partitions <= Layout.MAX_COPIES / replicas);
    Map<String, Integer> centres = new TreeMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      centres.put(in.readUTF(), in.readUnsignedByte());
    }
    List<Member> members = new ArrayList<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      members.add(readMember(in));
    }
    ClusterView view = new ClusterView(epoch, members);
    Ring ring = readRing(in, view, partitions, replicas);
    Layout.Move move = in.readBoolean()
        ? new Layout.Move(readIdOrNobody(in, view), readIdOrNobody(in, view), readRing(in, view, partitions, replicas))
        : null;
    return new Layout(
        clusterId, view, VersionMode.ofCode(mode), new Replication(replicas, centres), ring, move,
        new Layout.History(in.readInt(), readIds(in), readIds(in), readById(in), in.readInt(), in.readInt()),
        readFence(in));
  }

  /// Writes a purge fence.
  public static void writeFence(Fence fence, DataOutput out) throws IOException {
    out.writeInt(fence.epoch());
    out.writeInt(fence.purges());
    out.writeLong(fence.closedVersion());
    out.writeLong(fence.closedMillis());
    out.writeLong(fence.purgedVersion());
    out.writeLong(fence.expiredMillis());
    out.writeBoolean(fence.isClosing());
  }

  /// Reads a purge fence.
  public static Fence readFence(DataInput in) throws IOException {
    Fence fence = new Fence(
        in.readInt(), in.readInt(), in.readLong(), in.readLong(), in.readLong(), in.readLong(), in.readBoolean());
    check(fence.purgedVersion() <= fence.closedVersion() && fence.expiredMillis() <= fence.closedMillis());
    return fence;
  }

  /// Writes a member.
  public static void writeMember(Member member, DataOutput out) throws IOException {
    out.writeShort(member.id());
    out.writeUTF(member.address().host());
    out.writeShort(member.address().port());
    out.writeUTF(member.rack());
    out.writeUTF(member.dataCentre());
    out.writeDouble(member.weight());
  }

  /// Reads a member.
  public static Member readMember(DataInput in) throws IOException {
    return new Member(
        readId(in), new NodeAddress(in.readUTF(), in.readUnsignedShort()), in.readUTF(), in.readUTF(), in.readDouble());
  }

  /// Writes a number for each of some nodes.
  public static void writeById(Map<Integer, Long> numbers, DataOutput out) throws IOException {
    out.writeShort(numbers.size());
    for (Map.Entry<Integer, Long> entry : numbers.entrySet()) {
      out.writeShort(entry.getKey());
      out.writeLong(entry.getValue());
    }
  }

  /// Reads what [#writeById] wrote.
  public static Map<Integer, Long> readById(DataInput in) throws IOException {
    Map<Integer, Long> numbers = new TreeMap<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      numbers.put(readId(in), in.readLong());
    }
    return numbers;
  }

  private static void writeRing(Ring ring, DataOutput out) throws IOException {
    for (int[] row : ring.table()) {
      for (int nodeId : row) {
        out.writeShort(nodeId);
      }
    }
  }

  private static Ring readRing(DataInput in, ClusterView view, int partitions, int replicas) throws IOException {
    // For each member the last row that named it; other ids can be in no row.
    int[] lastRow = new int[Topology.ID_BOUND];
    Arrays.fill(lastRow, Integer.MAX_VALUE);
    view.members().forEach(member -> lastRow[member.id()] = -1);
    List<int[]> table = new ArrayList<>();
    for (int partition = 0; partition < partitions; partition++) {
      int[] row = new int[replicas];
      for (int rank = 0; rank < replicas; rank++) {
        row[rank] = readId(in);
        check(lastRow[row[rank]] < partition);
        lastRow[row[rank]] = partition;
      }
      table.add(row);
    }
    return Ring.of(table.toArray(int[][]::new));
  }

  private static void writeIds(Set<Integer> ids, DataOutput out) throws IOException {
    out.writeShort(ids.size());
    for (int id : ids) {
      out.writeShort(id);
    }
  }

  private static Set<Integer> readIds(DataInput in) throws IOException {
    Set<Integer> ids = new TreeSet<>();
    for (int left = in.readUnsignedShort(); left > 0; left--) {
      ids.add(readId(in));
    }
    return ids;
  }

  private static int readId(DataInput in) throws IOException {
    int id = in.readUnsignedShort();
    check(id <= Member.MAX_ID);
    return id;
  }

  private static int readIdOrNobody(DataInput in, ClusterView view) throws IOException {
    int id = in.readShort();
    check(id == Layout.NOBODY || view.contains(id));
    return id;
  }

  private static void check(boolean isInRange) {
    if (!isInRange) {
      throw new IllegalArgumentException("a field of a cluster view is out of range");
    }
  }
}
