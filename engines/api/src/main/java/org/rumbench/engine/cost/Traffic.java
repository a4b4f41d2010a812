package org.rumbench.engine.cost;

import org.rumbench.engine.DataProfile;

/// A store is loaded in random order; then gets and overwrites choose keys independently by one popularity.
///
/// @param data        the records and the number of overwrites
/// @param popularity  of the records
/// @param gets        number of gets, interleaved with the overwrites
/// @param absentShare fraction of the gets that ask for a key that does not exist
/// @param memoryBytes the engine's budget; what it leaves is a read cache
/// @param compressibility fraction of the value bytes that compression removes
public record Traffic(
    DataProfile data, Popularity popularity, double gets, double absentShare, double memoryBytes, double compressibility) {
  /// With values that do not compress.
  public Traffic(DataProfile data, Popularity popularity, double gets, double absentShare, double memoryBytes) {
    this(data, popularity, gets, absentShare, memoryBytes, 0);
  }

  /// The overwrites, but at least one, so that the models can measure time in writes.
  public double writes() {
    return Math.max(1.0, (double) data.overwrites());
  }
}
