package org.rumbench.reference.rocksdb;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.reference.system.OwnFiles;

/// The options of one column family, to be given to RocksDB as an OPTIONS file: the Java binding cannot change the
/// table options that it has loaded, and does not know all others.
final class OptionsText {
  private final Map<OptionSection, SequencedMap<String, String>> sections = new EnumMap<>(OptionSection.class);

  /// The options of a file that RocksDB has written.
  static OptionsText of(String writtenFile) {
    OptionsFile file = OptionsFile.parse(writtenFile, "default");
    OptionsText text = new OptionsText();
    for (OptionSection section : OptionSection.values()) {
      file.entries(section).stream()
          .filter(entry -> !OptionNames.OF_HARNESS.contains(entry.name()) && !entry.name().endsWith("_dir"))
          .forEach(entry -> text.set(section, entry.name(), entry.value()));
    }
    return text;
  }

  /// One option alone.
  static OptionsText of(OptionSection section, String name, String value) {
    OptionsText text = new OptionsText();
    text.set(section, name, value);
    return text;
  }

  OptionsText copy() {
    OptionsText copy = new OptionsText();
    sections.forEach((section, options) -> copy.section(section).putAll(options));
    return copy;
  }

  SequencedMap<String, String> section(OptionSection section) {
    return sections.computeIfAbsent(section, _ -> new LinkedHashMap<>());
  }

  void set(OptionSection section, String name, String value) {
    section(section).put(name, value);
  }

  /// The value of an option, or of a member as in `compression_opts.level`; `fallback` if it has none.
  String get(String name, String fallback) {
    String[] names = name.split("\\.", 2);
    String value = sections.values().stream().map(section -> section.get(names[0])).filter(Objects::nonNull)
        .findFirst().orElse(fallback);
    if (names.length == 1 || !OptionString.hasMembers(value)) {
      return names.length == 1 ? value : fallback;
    }
    return OptionString.members(new OptionEntry(names[0], value, "RocksDB")).stream()
        .filter(member -> member.name().equals(names[1])).map(OptionEntry::value).findFirst().orElse(fallback);
  }

  /// An option's name as it is written here, whatever the letter case of `name`.
  Optional<String> spelling(String name) {
    return names().filter(name::equalsIgnoreCase).findFirst();
  }

  Stream<String> names() {
    return sections.values().stream().flatMap(section -> section.keySet().stream());
  }

  Optional<OptionSection> sectionOf(String name) {
    return Stream.of(OptionSection.values()).filter(each -> section(each).containsKey(name)).findFirst();
  }

  /// The same options as one string for RocksDB, which knows no escapes there. Given one by one, `partition_filters`
  /// would be turned off before `index_type` allows it.
  String toOptionString() {
    String ofTables = pairs(OptionSection.TABLES);
    return pairs(OptionSection.DATABASE) + pairs(OptionSection.FAMILY)
        + (ofTables.isEmpty() ? "" : OptionString.TABLES + "={" + ofTables + "}");
  }

  /// Naming the table factory would drop its options.
  private String pairs(OptionSection section) {
    return section(section).entrySet().stream().filter(each -> !each.getKey().equals("table_factory"))
        .map(each -> each.getKey() + "=" + OptionsFile.unescaped(each.getValue()) + ";").collect(Collectors.joining());
  }

  /// Writes the file, and returns its path.
  String writeTo(OwnFiles files) {
    return files.write("OPTIONS", toString());
  }

  /// The file, whose version matters to no option.
  @Override
  public String toString() {
    return Stream.of(OptionSection.values()).map(this::text)
        .collect(Collectors.joining("", "[Version]\nrocksdb_version=7.0.0\noptions_file_version=1.1\n", ""));
  }

  private String text(OptionSection section) {
    String heading = "[" + section.title + (section == OptionSection.DATABASE ? "" : " \"default\"") + "]\n";
    return section(section).entrySet().stream().map(each -> "  " + each + "\n")
        .collect(Collectors.joining("", heading, ""));
  }
}
