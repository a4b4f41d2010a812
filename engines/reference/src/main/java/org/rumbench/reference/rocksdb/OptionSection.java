package org.rumbench.reference.rocksdb;

/// The sections of an OPTIONS file that hold options.
enum OptionSection {
  DATABASE("DBOptions"),
  FAMILY("CFOptions"),
  TABLES("TableOptions/BlockBasedTable");

  final String title;

  OptionSection(String title) {
    this.title = title;
  }
}
