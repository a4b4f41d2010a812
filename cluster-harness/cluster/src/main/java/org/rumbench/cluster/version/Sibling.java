package org.rumbench.cluster.version;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.coding.KeyOrder;

/// A value of a key, or its deletion, that no other write has replaced. Immutable; its bytes must not be changed.
///
/// @param version  what its client gave it
/// @param nonce    a number that its client drew for it, because another client may have made the same version
/// @param isDelete whether it is a deletion
/// @param value    the user's value; empty for a deletion
/// @param dots     the events that wrote it, in order: several if it was sent again through another replica; none
///                 before it is written
public record Sibling(long version, int nonce, boolean isDelete, UnsafeBuffer value, List<Dot> dots) {
  /// Oldest version first. Two writes of the former format can have the same nonce; then the values decide.
  static final Comparator<Sibling> ORDER = Comparator.comparingLong(Sibling::version)
      .thenComparingInt(Sibling::nonce)
      .thenComparing(Sibling::isDelete)
      .thenComparing(Sibling::value, (a, b) -> KeyOrder.compare(a, 0, a.capacity(), b, 0, b.capacity()));

  /// Copies the list.
  public Sibling {
    dots = List.copyOf(dots);
  }

  /// A value that is to be written.
  public static Sibling put(long version, int nonce, UnsafeBuffer value) {
    return new Sibling(version, nonce, false, value, List.of());
  }

  /// A deletion that is to be written.
  public static Sibling delete(long version, int nonce) {
    return new Sibling(version, nonce, true, new UnsafeBuffer(new byte[0]), List.of());
  }

  /// Whether both are the same write.
  boolean isSameWrite(Sibling other) {
    return ORDER.compare(this, other) == 0;
  }

  Sibling withDots(List<Dot> events) {
    return new Sibling(version, nonce, isDelete, value, events);
  }

  /// The value as text.
  public String text() {
    byte[] bytes = new byte[value.capacity()];
    value.getBytes(0, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
