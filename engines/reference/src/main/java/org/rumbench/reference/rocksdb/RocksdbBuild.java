package org.rumbench.reference.rocksdb;

import java.util.Optional;

/// A RocksDB that a user's options are tried on: that of the Java binding, or a fork behind the C interface.
interface RocksdbBuild {
  /// The design's option that holds the user's option string, for messages.
  String stringOption();

  /// An OPTIONS file that it has written, which shows its options and their kinds.
  String knownFile();

  /// Where it accepts an option that is neither in that file nor in [OptionNames#UNWRITTEN]; empty if it does not.
  Optional<OptionSection> sectionOfUnlisted(OptionEntry entry);

  /// Throws an [IllegalArgumentException] with RocksDB's reason if it cannot read the options.
  void parse(OptionsText text);

  /// The OPTIONS file of an empty database with these options. RocksDB's refusal is an [IllegalArgumentException] or a
  /// [org.rumbench.storage.StorageException].
  String optionsFileOf(OptionsText text);
}
