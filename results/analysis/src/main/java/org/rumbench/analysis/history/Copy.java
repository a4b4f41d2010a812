package org.rumbench.analysis.history;

/// What one replica holds of a key.
///
/// @param node    the replica's node
/// @param key     the key
/// @param version the record's version, 0 if the replica has no record
/// @param value   its value, [Operation#ABSENT] for a deletion
public record Copy(int node, String key, long version, String value) {
  @Override
  public String toString() {
    return "node " + node + " " + Operation.named(value) + " version " + version;
  }
}
