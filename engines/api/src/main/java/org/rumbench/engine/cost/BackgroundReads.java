package org.rumbench.engine.cost;

/// What compactions, merges and garbage collection read for each write.
///
/// @param sequentialBytes bytes of the files that they read whole
/// @param randomReads     reads of one value or block that miss the cache
/// @param randomBytes     the bytes that those reads ask for together
public record BackgroundReads(double sequentialBytes, double randomReads, double randomBytes) {
  /// For a design that has no background work, or no model of it.
  public static final BackgroundReads NONE = new BackgroundReads(0, 0);

  /// The read-ahead of the built-in designs.
  private static final int SEQUENTIAL_REQUEST_BYTES = 256 * 1024;

  /// With random reads of one page each.
  public BackgroundReads(double sequentialBytes, double randomReads) {
    this(sequentialBytes, randomReads, randomReads * CacheModel.PAGE_BYTES);
  }

  /// These and the other's.
  public BackgroundReads plus(BackgroundReads other) {
    return new BackgroundReads(
        sequentialBytes + other.sequentialBytes, randomReads + other.randomReads, randomBytes + other.randomBytes);
  }

  /// Read requests of both kinds.
  public double requests() {
    return sequentialBytes / SEQUENTIAL_REQUEST_BYTES + randomReads;
  }
}
