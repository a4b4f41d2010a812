package org.rumbench.cluster.membership;

/// One life of a node as a number: how often it has started in its directory, and when. So its peers notice when it
/// comes back with an older or empty directory: it would answer "no such key" for what it had acknowledged.
public final class NodeLife {
  /// Stands for the lives of a directory before it stored a view.
  public static final long UNRECORDED = -1;
  private static final int BEGIN_BITS = 32;

  private NodeLife() {}

  /// The life that begins at a wall time, with its incarnation, 1 or more.
  public static long of(long incarnation, long beginMillis) {
    return (incarnation << BEGIN_BITS) | (beginMillis & 0xffff_ffffL);
  }

  /// How often the node had started when this life began.
  public static long incarnationOf(long life) {
    return life >>> BEGIN_BITS;
  }
}
