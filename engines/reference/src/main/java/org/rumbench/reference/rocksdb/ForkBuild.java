package org.rumbench.reference.rocksdb;

import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.reference.system.OwnFiles;
import org.rumbench.storage.StorageException;

/// The RocksDB of a [ForkLibrary], which may have options that no release has.
final class ForkBuild implements RocksdbBuild {
  private final ForkLibrary library;
  private final String knownFile;

  /// Throws an [IllegalArgumentException] if it opens no database with its defaults.
  ForkBuild(ForkLibrary library) {
    this.library = library;
    try {
      knownFile = optionsFileOf(new OptionsText());
    } catch (StorageException e) {
      throw new IllegalArgumentException(e.getMessage() + "; it must open an empty database with its defaults", e);
    }
    if (knownFile.isEmpty()) {
      throw new IllegalArgumentException("library leaves no OPTIONS file in its directory; open the database there");
    }
  }

  @Override
  public String stringOption() {
    return ForkOptions.OPTIONS;
  }

  @Override
  public String knownFile() {
    return knownFile;
  }

  /// An option string does not tell the database's options from the family's.
  @Override
  public Optional<OptionSection> sectionOfUnlisted(OptionEntry entry) {
    boolean isTableFormat = entry.name().endsWith("_table_factory");
    return Stream.of(OptionSection.FAMILY, OptionSection.TABLES)
        .filter(section -> !isTableFormat && accepts(section, entry)).findFirst();
  }

  private boolean accepts(OptionSection section, OptionEntry entry) {
    try {
      parse(OptionsText.of(section, entry.name(), entry.value()));
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  @Override
  public void parse(OptionsText text) {
    library.parse(optionString(text));
  }

  @Override
  public String optionsFileOf(OptionsText text) {
    return OwnFiles.temporarily(files -> {
      library.create(files.path(), optionString(text));
      return files.newestText("OPTIONS-");
    });
  }

  /// What the library is given to open or create a database.
  static String optionString(OptionsText text) {
    return "create_if_missing=true;" + text.toOptionString();
  }
}
