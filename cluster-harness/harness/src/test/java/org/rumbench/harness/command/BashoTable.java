package org.rumbench.harness.command;

import java.util.Map;

/// The table that the script `results/published/basho-bitcask` writes.
final class BashoTable {
  private static final PublishedTable TABLE = new PublishedTable("basho-bitcask.csv");

  private BashoTable() {}

  /// `place` is the keys, the rules and the column, as in `zipfian default write`.
  static double number(String place) {
    String[] words = place.split(" ", 3);
    return Double.parseDouble(TABLE.only(words[2], Map.of("keys", words[0], "rules", words[1])));
  }

  /// That of Bitcask, which all rows must share.
  static String version() {
    return TABLE.only("bitcask", Map.of());
  }
}
