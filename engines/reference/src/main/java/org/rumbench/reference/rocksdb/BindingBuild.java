package org.rumbench.reference.rocksdb;

import java.util.Optional;
import org.rocksdb.Options;

/// The RocksDB of the Java binding that is loaded.
///
/// @param knownFile what it writes for the design's named options
record BindingBuild(String knownFile) implements RocksdbBuild {
  @Override
  public String stringOption() {
    return RocksdbOverrides.EXTRA;
  }

  /// The others that a release accepts are those that it ignores.
  @Override
  public Optional<OptionSection> sectionOfUnlisted(OptionEntry entry) {
    return Optional.empty();
  }

  @Override
  public void parse(OptionsText text) {
    OptionsLoader.load(text, null).close();
  }

  @Override
  public String optionsFileOf(OptionsText text) {
    try (Options options = OptionsLoader.load(text, null)) {
      return RocksdbDefaults.optionsFileOf(options);
    }
  }
}
