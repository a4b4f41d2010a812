package org.rumbench.reference.rocksdb;

/// A user's own build of RocksDB, which takes RocksDB's option strings.
public interface ForkLibrary {
  /// Throws an [IllegalArgumentException] with RocksDB's reason if it cannot read the options.
  void parse(String options);

  /// Opens and closes a database in an empty directory. RocksDB's refusal is an [IllegalArgumentException] or a
  /// [org.rumbench.storage.StorageException].
  void create(String directory, String options);
}
