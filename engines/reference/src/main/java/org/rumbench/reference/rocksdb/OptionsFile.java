package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.coding.system.UserText;
import org.rumbench.reference.system.UserFile;

/// Parses an OPTIONS file for one column family. Every line counts, belongs to another family, or is refused with an
/// [IllegalArgumentException].
final class OptionsFile {
  private static final Pattern HEADING =
      Pattern.compile("\\[\\s*+([\\w/]++)\\s*+(?:[\"\u201c](.*)[\"\u201d])?\\s*+]", Pattern.DOTALL);
  private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);
  private static final String DEFAULT_FAMILY = "default";
  private static final int MAX_OPTIONS = 2_000;
  private static final int MAX_FAMILY_CHARS = 1_000;
  private static final int MAX_LISTED_FAMILIES = 8;

  private final String familyName;
  private final Map<OptionSection, List<OptionEntry>> entries = new EnumMap<>(OptionSection.class);
  private final Map<String, OptionEntry> byName = new HashMap<>();
  private final SequencedSet<String> families = new LinkedHashSet<>();
  private @Nullable String version;
  /// Of the line that is being read; null in a section that does not count.
  private @Nullable OptionSection section;
  private boolean hasHeading;
  private boolean isInVersion;

  private OptionsFile(String familyName) {
    this.familyName = familyName;
  }

  /// `familyName` may have `\xNN` for a character that cannot be typed.
  static OptionsFile parse(String text, String familyName) {
    if (text.lines().limit(20).anyMatch(line -> line.contains(" RocksDB version: "))) {
      throw new IllegalArgumentException("optionsFile is a LOG; name the file OPTIONS-NNNNNN beside it");
    }
    OptionsFile file = new OptionsFile(familyName);
    int number = 0;
    for (String line : text.lines().toList()) {
      file.read(UserFile.COMMENT.split(line, 2)[0], "line " + ++number + " of optionsFile");
    }
    if (file.families.isEmpty()) {
      throw new IllegalArgumentException(
          "optionsFile has no [CFOptions] section; name a file OPTIONS-NNNNNN of a RocksDB directory");
    }
    if (file.families.stream().noneMatch(file::isChosen)) {
      throw new IllegalArgumentException("optionsFile has no column family " + OptionEntry.quoted(familyName)
          + "; set columnFamily to one of " + listed(List.copyOf(file.families)));
    }
    return file;
  }

  private void read(String whole, String origin) {
    String line = OptionString.withPlainSpaces(whole).strip();
    int equals = line.indexOf('=');
    if (line.startsWith("[")) {
      begin(line, origin);
    } else if (equals > 0) {
      add(new OptionEntry(line.substring(0, equals).strip(), line.substring(equals + 1).strip(), origin));
    } else if (!line.isEmpty()) {
      throw new IllegalArgumentException(
          origin + " is " + OptionEntry.quoted(line) + "; write a section, or NAME=VALUE on one line");
    }
  }

  private void begin(String line, String origin) {
    Matcher heading = HEADING.matcher(line);
    String title = heading.matches() ? heading.group(1).toLowerCase(Locale.ROOT) : "";
    OptionSection next =
        Stream.of(OptionSection.values()).filter(each -> each.title.equalsIgnoreCase(title)).findFirst().orElse(null);
    hasHeading = true;
    isInVersion = title.equals("version");
    if (next == null && !isInVersion && !title.startsWith("tableoptions/")) {
      throw new IllegalArgumentException(origin + " is the unknown section " + OptionEntry.quoted(line) + "; write "
          + "[DBOptions], [CFOptions \"NAME\"] or [TableOptions/BlockBasedTable \"NAME\"]");
    }
    if (isInVersion || next == OptionSection.DATABASE) {
      section = next;
      return;
    }
    boolean isOfLastFamily = next != OptionSection.FAMILY && !families.isEmpty();
    String family = heading.group(2) != null ? unescaped(heading.group(2))
        : isOfLastFamily ? families.getLast() : DEFAULT_FAMILY;
    if (family.length() > MAX_FAMILY_CHARS) {
      throw new IllegalArgumentException(origin + " has a name of over " + MAX_FAMILY_CHARS
          + " characters; shorten it");
    }
    if (next == OptionSection.FAMILY) {
      families.add(family);
    } else if (!families.contains(family)) {
      throw new IllegalArgumentException(origin + " has table options for " + OptionEntry.quoted(typable(family))
          + "; put them after the [CFOptions] of that name");
    } else if (next == null && isChosen(family)) {
      throw new IllegalArgumentException(origin + " is " + OptionEntry.quoted(line) + "; only BlockBasedTable can run");
    }
    section = isChosen(family) ? next : null;
  }

  private void add(OptionEntry entry) {
    if (!hasHeading) {
      throw entry.refused("before the first section; put it below one, or give an option string as extra, "
          + "for a fork as options");
    }
    if (isInVersion && entry.name().equalsIgnoreCase("rocksdb_version")) {
      version = entry.value();
    } else if (isInVersion && !entry.name().matches("(?i)\\w+_version")) { // A fork may add its own.
      throw entry.refused("in [Version]; move it to its own section");
    }
    if (section == null) {
      return;
    }
    OptionEntry earlier = byName.put(entry.name().toLowerCase(Locale.ROOT), entry);
    if (earlier != null && !earlier.value().equals(entry.value())) {
      throw entry.refused("but " + earlier.origin() + " has another value; keep one");
    }
    if (byName.size() > MAX_OPTIONS) {
      throw entry.refused("after " + MAX_OPTIONS + " other options, more than RocksDB has; name an OPTIONS file");
    }
    if (earlier == null) {
      entries.computeIfAbsent(section, _ -> new ArrayList<>()).add(entry);
    }
  }

  private boolean isChosen(String family) {
    if (UserText.isUndecoded(family)) {
      return false; // Several names may have become this one.
    }
    return family.equals(familyName) || (familyName.contains("\\x") && typable(family).equalsIgnoreCase(familyName));
  }

  /// RocksDB writes a backslash before its special characters.
  static String unescaped(String text) {
    return ESCAPE.matcher(text).replaceAll(OptionsFile::unescaped);
  }

  private static String unescaped(MatchResult escape) {
    return switch (escape.group(1)) {
      case "n" -> "\n";
      case "r" -> "\r";
      default -> Matcher.quoteReplacement(escape.group(1));
    };
  }

  private static String typable(String family) {
    return family.chars()
        .mapToObj(each -> Character.isISOControl(each) || each == '\\'
            ? "\\x" + HexFormat.of().toHexDigits((byte) each)
            : String.valueOf((char) each))
        .collect(Collectors.joining());
  }

  private static String listed(List<String> names) {
    return names.stream().limit(MAX_LISTED_FAMILIES).map(name -> OptionEntry.quoted(typable(name)))
        .collect(Collectors.joining(", "))
        + (names.size() > MAX_LISTED_FAMILIES ? " and " + (names.size() - MAX_LISTED_FAMILIES) + " more" : "");
  }

  /// The options of one section, for the chosen family.
  List<OptionEntry> entries(OptionSection of) {
    return Objects.requireNonNullElse(entries.get(of), List.of());
  }

  /// All of them, under the names that RocksDB writes.
  List<OptionEntry> entries() {
    return entries.values().stream().flatMap(List::stream).flatMap(each -> OptionString.undotted(each).stream())
        .toList();
  }

  /// Whether it names the version of RocksDB that wrote it.
  boolean isGenerated() {
    return version != null;
  }

  /// That version; empty without one.
  String version() {
    return Objects.requireNonNullElse(version, "");
  }

  /// The families that do not run, for a notice; empty if there are none.
  String otherFamilies() {
    return listed(families.stream().filter(family -> !isChosen(family)).toList());
  }
}
