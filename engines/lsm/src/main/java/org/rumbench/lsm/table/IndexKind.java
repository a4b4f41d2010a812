package org.rumbench.lsm.table;

/// Which index new tables get.
public enum IndexKind {
  /// The separator of every block, sorted, in memory: a binary search.
  BLOCK,
  /// The same in partitions that are read through the block cache; only the last of each partition stays in memory.
  TWO_LEVEL,
  /// A hash table from keys to blocks in memory, together with the separators of the blocks for ranges.
  HASH;

  /// The kind with that name (`two-level`); [IllegalArgumentException] for another.
  public static IndexKind named(String name) {
    return TableOptions.named("index", IndexKind.class, name);
  }
}
