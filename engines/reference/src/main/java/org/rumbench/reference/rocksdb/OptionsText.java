package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A RocksDB OPTIONS file of one column family, to be edited as text: the Java binding cannot change the table options
/// that it has loaded, and does not know all others. Failures are [IllegalArgumentException]s.
final class OptionsText {
  /// Where the database and its companions would write, and objects that only their program can create.
  private static final Pattern FOREIGN = Pattern.compile(
      "wal_dir|db_log_dir|db_paths|cf_paths|env|env_uri|fs_uri|persistent_cache|secondary_cache.*|listeners|statistics");
  private static final Pattern SECTION = Pattern.compile("\\[\\s*([\\w/]+)\\s*(?:\"(.*)\")?\\s*]");
  private static final String TABLES = "TableOptions/BlockBasedTable";

  /// The options that have no effect.
  final Set<String> dropped = new TreeSet<>();

  private final SequencedMap<String, String> database = new LinkedHashMap<>();
  private final SequencedMap<String, String> family = new LinkedHashMap<>();
  private final SequencedMap<String, String> tables = new LinkedHashMap<>();

  /// Reads the options of one column family, without paths.
  static OptionsText parse(String text, String familyName) {
    OptionsText options = new OptionsText();
    List<String> families = new ArrayList<>();
    Map<String, String> section = new HashMap<>();
    int number = 0;
    for (String whole : text.lines().toList()) {
      number++;
      String line = whole.replaceFirst("(?<!\\\\)#.*", "").strip();
      Matcher heading = SECTION.matcher(line);
      if (heading.matches()) {
        String kind = heading.group(1);
        if (kind.equals("CFOptions")) {
          families.add(heading.group(2));
        }
        boolean isChosen = familyName.equals(heading.group(2));
        section = kind.equals("DBOptions") ? options.database
            : isChosen && kind.equals("CFOptions") ? options.family
            : isChosen && kind.equals(TABLES) ? options.tables : new HashMap<>();
      } else if (line.indexOf('=') > 0) {
        section.put(line.substring(0, line.indexOf('=')).strip(), line.substring(line.indexOf('=') + 1).strip());
      } else if (!line.isEmpty()) {
        throw new IllegalArgumentException("line " + number + " of optionsFile is neither a section nor NAME=VALUE");
      }
    }
    if (!families.contains(familyName)) {
      throw new IllegalArgumentException(families.isEmpty()
          ? "optionsFile has no [CFOptions] section; name a file OPTIONS-NNNNNN of a RocksDB directory"
          : "optionsFile has no column family '" + familyName + "'; set columnFamily to one of " + families);
    }
    options.sections().forEach(each -> each.keySet().removeIf(FOREIGN.asMatchPredicate()));
    options.database.keySet().removeIf("error_if_exists"::equals);
    return options;
  }

  /// Reads an option string, such as `ttl=0;compaction_options_universal={size_ratio=5}`.
  static SequencedMap<String, String> parseString(String text) {
    SequencedMap<String, String> options = new LinkedHashMap<>();
    int depth = 0;
    int start = 0;
    for (int at = 0; at <= text.length() && depth >= 0; at++) {
      char next = at < text.length() ? text.charAt(at) : ';';
      depth += next == '{' ? 1 : next == '}' ? -1 : 0;
      if (next == ';' && depth == 0) {
        add(text.substring(start, at).strip(), options);
        start = at + 1;
      }
    }
    if (depth != 0) {
      throw new IllegalArgumentException("the braces of extra do not match");
    }
    return options;
  }

  private static void add(String pair, SequencedMap<String, String> options) {
    String[] parts = pair.split("\\s*=\\s*", 2);
    if (pair.isEmpty()) {
      return;
    }
    if (parts.length < 2 || !parts[0].matches("\\w+") || !parts[1].matches("[^#\\p{Cntrl}]*")) {
      throw new IllegalArgumentException("extra has '" + pair + "'; write NAME=VALUE, separated by ';'");
    }
    if (FOREIGN.matcher(parts[0]).matches()) {
      throw new IllegalArgumentException("extra sets " + parts[0] + ", which Rumbench chooses; leave it out");
    }
    if (parts[0].equals("use_direct_reads")) {
      throw new IllegalArgumentException("extra sets use_direct_reads; use storage=direct-reads or the option directReads");
    }
    if (parts[0].equals("block_based_table_factory") && parts[1].matches("\\{.*}")) {
      options.putAll(parseString(parts[1].substring(1, parts[1].length() - 1)));
    } else {
      options.put(parts[0], parts[1]);
    }
  }

  private List<SequencedMap<String, String>> sections() {
    return List.of(database, family, tables);
  }

  /// The value of an option; `fallback` if it has none.
  String get(String name, String fallback) {
    return sections().stream().map(section -> section.get(name)).filter(Objects::nonNull).findFirst().orElse(fallback);
  }

  /// Drops the options that `known` does not have. RocksDB could skip them itself, but then also skips invalid values.
  void keepKnown(OptionsText known) {
    for (int i = 0; i < sections().size(); i++) {
      Set<String> names = known.sections().get(i).keySet();
      sections().get(i).keySet().stream().filter(name -> !names.contains(name)).forEach(dropped::add);
      sections().get(i).keySet().retainAll(names);
    }
  }

  /// Sets an option in the section where `known` has it. Members in braces are added to those that it has.
  void set(String name, String value, OptionsText known) {
    // An OPTIONS file leaves the caches out.
    int index = name.equals("block_cache") ? 2 : name.equals("blob_cache") ? 1 : IntStream.range(0, 3)
        .filter(i -> known.sections().get(i).containsKey(name)).findFirst().orElseThrow(() ->
            new IllegalArgumentException("extra sets " + name + ", which no OPTIONS file of this version of RocksDB has"));
    sections().get(index).merge(name, value, (old, more) -> old.matches("\\{.*;}") && more.matches("\\{.*}")
        ? old.substring(0, old.length() - 1) + more.substring(1)
        : more);
  }

  /// Refuses options under which the store would lose data, or be another design than its name says.
  void check(String design) {
    require("comparator", "leveldb.BytewiseComparator", "keys must be in byte order");
    require("table_factory", "BlockBasedTable", "other formats are not supported");
    require("manual_wal_flush", "false", "a buffered write must survive kill -9");
    require("best_efforts_recovery", "false", "recovery must replay the WAL");
    require("wal_compression", "kNoCompression", "RocksDB counts the WAL's bytes before compression");
    String style = get("compaction_style", "kCompactionStyleLevel");
    String fitting = switch (style) {
      case "kCompactionStyleLevel" -> get("enable_blob_files", "false").matches("true|1") ? "rocksdb-blobdb" : "rocksdb-leveled";
      case "kCompactionStyleUniversal" -> "rocksdb-universal";
      default -> throw new IllegalArgumentException("compaction_style is " + style + "; only leveled and universal keep all data");
    };
    if (!fitting.equals(design)) {
      throw new IllegalArgumentException("these options are those of " + fitting + "; run that design");
    }
  }

  /// RocksDB ignores an object that it cannot create. Refuses that where it changes the costs, and names it elsewhere.
  void checkObjects(OptionsText written) {
    for (String name : List.of("filter_policy", "prefix_extractor", "memtable_factory", "merge_operator", "compaction_filter",
        "compaction_filter_factory")) {
      String none = name.equals("memtable_factory") ? "(?i).*skip_?list.*|nullptr" : "nullptr";
      if (!get(name, "nullptr").matches(none) && written.get(name, "nullptr").matches(none)) {
        if (!name.matches("merge.*|compaction.*")) {
          throw new IllegalArgumentException("RocksDB cannot create " + name + "=" + get(name, "") + "; set another in extra");
        }
        dropped.add(name + "=" + get(name, ""));
      }
    }
  }

  private void require(String name, String value, String reason) {
    if (!get(name, value).equals(value)) {
      throw new IllegalArgumentException(name + " is " + get(name, value) + ", but " + reason + "; set it to " + value);
    }
  }

  /// The file, whose version matters to no option.
  @Override
  public String toString() {
    return "[Version]\nrocksdb_version=7.0.0\noptions_file_version=1.1\n" + text("DBOptions", database)
        + text("CFOptions \"default\"", family) + text(TABLES + " \"default\"", tables);
  }

  private static String text(String heading, Map<String, String> section) {
    return section.entrySet().stream().map(each -> "  " + each + "\n").collect(Collectors.joining("", "[" + heading + "]\n", ""));
  }
}
