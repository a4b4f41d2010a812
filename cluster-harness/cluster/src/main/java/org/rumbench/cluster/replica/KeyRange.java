package org.rumbench.cluster.replica;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;

/// The keys from one to another, both inclusive, in byte order.
public final class KeyRange {
  /// Every key.
  public static final KeyRange ALL = new KeyRange(new byte[0], new byte[0]);

  private static final int SHOWN_BYTES = 40;

  private final byte[] from;
  /// Empty for no end.
  private final byte[] to;

  KeyRange(byte[] from, byte[] to) {
    this.from = from;
    this.to = to;
  }

  /// The range of one key.
  public static KeyRange of(byte[] key) {
    return new KeyRange(key, key);
  }

  /// Whether it has the key.
  public boolean contains(DirectBuffer key, int offset, int length) {
    byte[] bytes = new byte[length];
    key.getBytes(offset, bytes);
    return overlaps(new KeyRange(bytes, bytes));
  }

  /// Whether some key is in both.
  public boolean overlaps(KeyRange other) {
    return (to.length == 0 || Arrays.compareUnsigned(other.from, to) <= 0)
        && (other.to.length == 0 || Arrays.compareUnsigned(from, other.to) <= 0);
  }

  /// Writes it for [#read].
  public void write(DataOutput out) throws IOException {
    for (byte[] key : List.of(from, to)) {
      out.writeShort(key.length);
      out.write(key);
    }
  }

  /// Reads one.
  public static KeyRange read(DataInput in) throws IOException {
    byte[] from = new byte[in.readUnsignedShort()];
    in.readFully(from);
    byte[] to = new byte[in.readUnsignedShort()];
    in.readFully(to);
    return new KeyRange(from, to);
  }

  /// The start of a key in quotes, with bytes outside printable ASCII escaped.
  public static String quote(byte[] key) {
    return IntStream.range(0, Math.min(key.length, SHOWN_BYTES))
        .mapToObj(i -> key[i] >= ' ' && key[i] <= '~' ? Character.toString(key[i]) : String.format("\\x%02x", key[i]))
        .collect(Collectors.joining("", "'", key.length > SHOWN_BYTES ? "...'" : "'"));
  }

  /// Whether the other has the same keys. Equal ranges of two blocks are still two ranges.
  public boolean isLike(KeyRange other) {
    return Arrays.equals(from, other.from) && Arrays.equals(to, other.to);
  }

  @Override
  public String toString() {
    return to.length == 0 ? "all keys" : "keys " + quote(from) + " to " + quote(to);
  }
}
