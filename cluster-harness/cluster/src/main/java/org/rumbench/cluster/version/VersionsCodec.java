package org.rumbench.cluster.version;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.coding.Varint;

/// Clocks and states of keys with siblings as bytes, and back. Stateless. Equal states have equal bytes.
///
/// ```
/// state   = header byte, clock, count, sibling...
/// clock   = count, entry..., floor, unused
/// entry   = node, life, counter, stamp (8 bytes)
/// unused  = number, count, (number, nonce)..., count, (number, nonce)...; skipped, and written as three zeros
/// sibling = flags (1: deletion), version (8 bytes), nonce (4 bytes), count, dot..., length, value
/// dot     = index of the actor's entry in the clock, counter
/// ```
///
/// Numbers are varints unless a length is given; longer ones are little-endian.
///
/// States of the former format are read, and never written: they have no nonces, and a checksum of its value tells a
/// write from others of its version.
public final class VersionsCodec {
  private static final int DELETE = 1;
  private static final int LONGEST_VARINT = 10;
  private static final int ENTRY_BOUND = 3 * LONGEST_VARINT + Long.BYTES;
  /// Of a sibling without its dots and value.
  private static final int SIBLING_BOUND = 1 + Long.BYTES + Integer.BYTES + 2 * LONGEST_VARINT;
  /// The unused fields of a clock, when empty.
  private static final int UNUSED_BYTES = 3;

  private VersionsCodec() {}

  /// A clock alone: the context that a client keeps between a get and a put.
  public static UnsafeBuffer encode(VectorClock clock) {
    UnsafeBuffer target = new UnsafeBuffer(new byte[boundBytes(clock)]);
    return new UnsafeBuffer(target, 0, putClock(target, 0, clock));
  }

  /// A state in stored form.
  public static UnsafeBuffer encode(VersionMode mode, DottedVersions state) {
    int bound = 1 + boundBytes(state.clock()) + LONGEST_VARINT;
    for (Sibling sibling : state.siblings()) {
      bound += SIBLING_BOUND + 2 * LONGEST_VARINT * sibling.dots().size() + sibling.value().capacity();
    }
    UnsafeBuffer target = new UnsafeBuffer(new byte[bound]);
    target.putByte(0, StoredValue.header(mode));
    int position = putClock(target, 1, state.clock());
    position += Varint.putInt(target, position, state.siblings().size());
    List<Actor> actors = actors(state.clock());
    for (Sibling sibling : state.siblings()) {
      target.putByte(position++, (byte) (sibling.isDelete() ? DELETE : 0));
      target.putLong(position, sibling.version(), ByteOrder.LITTLE_ENDIAN);
      position += Long.BYTES;
      target.putInt(position, sibling.nonce(), ByteOrder.LITTLE_ENDIAN);
      position += Integer.BYTES;
      position += Varint.putInt(target, position, sibling.dots().size());
      for (Dot dot : sibling.dots()) {
        position += Varint.putInt(target, position, actors.indexOf(dot.actor()));
        position += Varint.putLong(target, position, dot.counter());
      }
      int length = sibling.value().capacity();
      position += Varint.putInt(target, position, length);
      target.putBytes(position, sibling.value(), 0, length);
      position += length;
    }
    return new UnsafeBuffer(target, 0, position);
  }

  private static int boundBytes(VectorClock clock) {
    return 2 * LONGEST_VARINT + clock.entries().size() * ENTRY_BOUND + UNUSED_BYTES;
  }

  private static List<Actor> actors(VectorClock clock) {
    return clock.entries().stream().map(VectorClock.Entry::actor).toList();
  }

  private static int putClock(UnsafeBuffer target, int offset, VectorClock clock) {
    int position = offset + Varint.putInt(target, offset, clock.entries().size());
    for (VectorClock.Entry entry : clock.entries()) {
      position += Varint.putInt(target, position, entry.actor().node());
      position += Varint.putLong(target, position, entry.actor().life());
      position += Varint.putLong(target, position, entry.counter());
      target.putLong(position, entry.stamp(), ByteOrder.LITTLE_ENDIAN);
      position += Long.BYTES;
    }
    position += Varint.putLong(target, position, clock.floor());
    target.setMemory(position, UNUSED_BYTES, (byte) 0);
    return position + UNUSED_BYTES;
  }

  /// The clock in some bytes; null when they are none. No bytes are a clock that has seen nothing.
  public static @Nullable VectorClock decodeClock(DirectBuffer source, int offset, int length) {
    if (length == 0) {
      return VectorClock.NONE;
    }
    Source in = new Source(source, offset, offset + length, false);
    VectorClock clock = in.clock();
    return in.isWhole() ? clock : null;
  }

  /// The state in some bytes, copied; null when they are none of this mode. Filler bytes are a state without events.
  public static @Nullable DottedVersions decode(VersionMode mode, DirectBuffer source, int offset, int length) {
    if (length > 0 && source.getByte(offset) == 0) {
      return DottedVersions.NONE;
    }
    if (length == 0 || !StoredValue.isStored(source.getByte(offset), mode)) {
      return null;
    }
    boolean isFormer = source.getByte(offset) != StoredValue.header(mode);
    Source in = new Source(source, offset + 1, offset + length, isFormer);
    VectorClock clock = in.clock();
    List<Actor> actors = actors(clock);
    int count = in.count();
    List<Sibling> siblings = new ArrayList<>();
    while (!in.isFailed && siblings.size() < count) {
      Sibling sibling = in.sibling(actors);
      in.check(isFormer || siblings.isEmpty() || Sibling.ORDER.compare(siblings.getLast(), sibling) < 0);
      in.check(sibling.dots().stream().allMatch(clock::hasSeen));
      siblings.add(sibling);
    }
    if (isFormer) {
      siblings.sort(Sibling.ORDER); // It had those of one version in another order.
    }
    return in.isWhole() ? new DottedVersions(clock, siblings) : null;
  }

  /// Reads fields one after the other and notes what no encoder writes; then all that follow are zero or empty.
  private static final class Source {
    private final DirectBuffer bytes;
    private final int limit;
    private final boolean isFormer;
    private int position;
    private boolean isFailed;

    Source(DirectBuffer bytes, int offset, int limit, boolean isFormer) {
      this.bytes = bytes;
      this.position = offset;
      this.limit = limit;
      this.isFormer = isFormer;
    }

    boolean isWhole() {
      return !isFailed && position == limit;
    }

    void check(boolean holds) {
      isFailed |= !holds;
    }

    private boolean has(int length) {
      check(length <= limit - position);
      return !isFailed;
    }

    private long number() {
      int size = isFailed ? -1 : Varint.sizeAt(bytes, position, limit);
      check(size > 0);
      if (isFailed) {
        return 0;
      }
      long value = Varint.getLong(bytes, position);
      position += size;
      check(value >= 0);
      return isFailed ? 0 : value;
    }

    private long fixed() {
      if (!has(Long.BYTES)) {
        return 0;
      }
      long value = bytes.getLong(position, ByteOrder.LITTLE_ENDIAN);
      position += Long.BYTES;
      return value;
    }

    private int nonce() {
      int size = isFormer ? Short.BYTES : Integer.BYTES;
      if (!has(size)) {
        return 0;
      }
      int value = isFormer
          ? bytes.getShort(position, ByteOrder.LITTLE_ENDIAN) & 0xffff
          : bytes.getInt(position, ByteOrder.LITTLE_ENDIAN);
      position += size;
      return value;
    }

    /// A number of things that take a byte or more each.
    private int count() {
      long value = number();
      check(value <= limit - position);
      return isFailed ? 0 : (int) value;
    }

    VectorClock clock() {
      int count = count();
      List<VectorClock.Entry> entries = new ArrayList<>();
      while (!isFailed && entries.size() < count) {
        long node = number();
        VectorClock.Entry entry = new VectorClock.Entry(new Actor((int) node, number()), number(), fixed());
        check(node <= Integer.MAX_VALUE && entry.counter() > 0);
        check(entries.isEmpty() || entries.getLast().actor().compareTo(entry.actor()) < 0);
        entries.add(entry);
      }
      long floor = number();
      number();
      skipWrites();
      skipWrites();
      return isFailed ? VectorClock.NONE : new VectorClock(entries, floor);
    }

    private void skipWrites() {
      for (int left = count(); left > 0; left--) {
        number();
        nonce();
      }
    }

    Sibling sibling(List<Actor> actors) {
      int flags = has(1) ? bytes.getByte(position++) : 0;
      check((flags & ~DELETE) == 0);
      long version = fixed();
      int nonce = isFormer ? 0 : nonce();
      int count = count();
      check(count > 0);
      List<Dot> dots = new ArrayList<>();
      while (!isFailed && dots.size() < count) {
        long index = number();
        long counter = number();
        check(index < actors.size() && counter > 0);
        if (!isFailed) {
          Dot dot = new Dot(actors.get((int) index), counter);
          check(dots.isEmpty() || dots.getLast().compareTo(dot) < 0);
          dots.add(dot);
        }
      }
      int length = count();
      check(flags == 0 || length == 0);
      byte[] value = new byte[isFailed ? 0 : length];
      if (!isFailed) {
        bytes.getBytes(position, value);
        position += length;
      }
      boolean isDelete = flags == DELETE;
      return new Sibling(
          version, isFormer ? checksum(isDelete, value) : nonce, isDelete, new UnsafeBuffer(value), dots);
    }

    private static int checksum(boolean isDelete, byte[] value) {
      int sum = isDelete ? 1 : 0;
      for (byte each : value) {
        sum = 31 * sum + each;
      }
      return (sum ^ (sum >>> Short.SIZE)) & 0xffff;
    }
  }
}
