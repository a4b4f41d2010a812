package org.rumbench.reference.rocksdb;

/// One `NAME=VALUE` of an OPTIONS file or an option string.
///
/// @param origin where it is written, such as `line 12 of optionsFile`
record OptionEntry(String name, String value, String origin) {
  private static final int MAX_QUOTED_CHARS = 100;

  OptionEntry with(String otherName, String otherValue) {
    return new OptionEntry(otherName, otherValue, origin);
  }

  /// `problem` continues the sentence, and ends with the remedy.
  IllegalArgumentException refused(String problem) {
    return new IllegalArgumentException(origin + " has " + quoted(name + "=" + value) + ", " + problem);
  }

  /// A user's text for a message of one line.
  static String quoted(String text) {
    String line = text.replaceAll("[\\s\\p{Cntrl}]+", " ");
    return "'" + (line.length() > MAX_QUOTED_CHARS ? line.substring(0, MAX_QUOTED_CHARS) + "..." : line) + "'";
  }
}
