package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Parses RocksDB's option strings, such as `ttl=0;compaction_options_universal={size_ratio=5}`. As in Ceph, a comma
/// before a name also separates two options, and so does a line end. Failures are [IllegalArgumentException]s.
final class OptionString {
  static final String TABLES = "block_based_table_factory";

  private static final int MAX_CHARS = 64 * 1024;
  private static final int MAX_DEPTH = 8;
  private static final Pattern NAME = Pattern.compile("\\s{0,200}+[A-Za-z_][\\w.]{0,200}+\\s{0,200}+=");

  private OptionString() {}

  /// The options at the outermost level.
  static List<OptionEntry> parse(String given, String origin) {
    if (given.length() > MAX_CHARS) {
      throw new IllegalArgumentException(origin + " is longer than " + MAX_CHARS + " characters; shorten it");
    }
    String text = withPlainSpaces(given) + ";";
    Matcher name = NAME.matcher(text);
    List<OptionEntry> entries = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int at = 0; at < text.length() && depth >= 0; at++) {
      char next = text.charAt(at);
      depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      if (depth > MAX_DEPTH) {
        throw new IllegalArgumentException(origin + " nests braces more than " + MAX_DEPTH + " deep; remove some");
      }
      boolean isBeforeName = (next == ',' || next == '\n') && name.region(at + 1, text.length()).lookingAt();
      if (depth == 0 && (next == ';' || isBeforeName)) {
        String pair = text.substring(start, at).strip();
        if (!pair.isEmpty()) {
          entries.add(entry(pair, origin));
        }
        start = at + 1;
      }
    }
    if (depth != 0) {
      throw new IllegalArgumentException("the braces in " + origin + " do not match; add the missing one");
    }
    return entries;
  }

  /// The same under the names of an OPTIONS file.
  static List<OptionEntry> flattened(String given, String origin) {
    return parse(given, origin).stream().flatMap(entry -> undotted(entry).stream()).toList();
  }

  /// Text from a web page has other kinds of space.
  static String withPlainSpaces(String text) {
    return text.replaceAll("\\p{Z}", " ").replaceAll("\\p{Cf}", "");
  }

  private static OptionEntry entry(String pair, String origin) {
    Matcher name = NAME.matcher(pair);
    if (!name.lookingAt() || pair.chars().anyMatch(OptionString::isUnwritable)) {
      throw new IllegalArgumentException(
          origin + " has " + OptionEntry.quoted(pair) + "; write NAME=VALUE, separated by ';' and without comments");
    }
    return new OptionEntry(pair.substring(0, name.end() - 1).strip(), pair.substring(name.end()).strip(), origin);
  }

  private static boolean isUnwritable(int character) {
    return character == '#' || (Character.isISOControl(character) && !Character.isWhitespace(character));
  }

  /// Whether a value is `{NAME=VALUE;...}`, and not a list in braces.
  static boolean hasMembers(String value) {
    return value.startsWith("{") && value.endsWith("}")
        && (NAME.matcher(value).region(1, value.length()).lookingAt() || inside(value).isBlank());
  }

  static List<OptionEntry> members(OptionEntry entry) {
    return parse(inside(entry.value()), entry.origin());
  }

  private static String inside(String braces) {
    return braces.substring(1, braces.length() - 1);
  }

  static String inBraces(List<OptionEntry> members) {
    return members.stream().map(each -> each.name() + "=" + each.value() + ";")
        .collect(Collectors.joining("", "{", "}"));
  }

  /// An option under the names of an OPTIONS file: `a.b=1` is `a={b=1}`, and table options stand alone.
  static List<OptionEntry> undotted(OptionEntry entry) {
    String[] names = entry.name().split("\\.", 2);
    OptionEntry outer = names.length == 1 ? entry : entry.with(names[0], "{" + names[1] + "=" + entry.value() + "}");
    return outer.name().equalsIgnoreCase(TABLES) && hasMembers(outer.value())
        ? members(outer).stream().flatMap(member -> undotted(member).stream()).toList()
        : List.of(outer);
  }
}
