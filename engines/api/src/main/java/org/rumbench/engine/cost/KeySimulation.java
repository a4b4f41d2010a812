package org.rumbench.engine.cost;

/// A store that keeps only keys, and counts the bytes that the real one would write. Background work always keeps up.
/// One owner.
public interface KeySimulation {
  /// Writes a record. Keys are not negative, and their order is that of the real keys.
  void put(int key);

  /// Flushes the write buffer.
  void settle();

  /// Bytes written to files so far, logs included.
  double writtenBytes();

  /// Bytes of the data files, without logs and files that await deletion.
  double storedBytes();
}
