package org.rumbench.reference.rocksdb;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.storage.StorageException;

/// Puts a user's options into an [OptionsText]. Each is applied as written, skipped for a reason that a notice gives,
/// or refused with an [IllegalArgumentException].
final class OptionsEditor {
  static final String NEEDS_CODE = "need code of your program";
  private static final String PLAIN_NAME = "[\\w.]{1,200}";
  /// RocksDB writes an object as its class, which has a capital, unlike the short names that users type.
  private static final Pattern CLASS_NAME = Pattern.compile("(?!nullptr).*[A-Z].*");
  private static final Pattern OWN_FILTER = Pattern.compile("(?i)(\\{(.*;)?id=)?(rocksdb\\.|bloom|ribbon).*");
  private static final Pattern SEVERAL_VALUES = Pattern.compile("(?s).*[\\r\\n].*|[^{].*[;=].*|\\{.*[^}]");
  /// What runs for a filter that older versions, or the C API, write without its bits per key.
  private static final Map<String, String> FILTERS_WITHOUT_BITS = Map.of(
      "rocksdb.BuiltinBloomFilter", "bloomfilter:10:false",
      "bloomfilter", "bloomfilter:10:false",
      "rocksdb.BloomFilter", "bloomfilter:10:false",
      "ribbonfilter", "ribbonfilter:10",
      "rocksdb.RibbonFilter", "ribbonfilter:10");

  final OptionsText text;
  final RocksdbBuild build;
  /// The user's options that are in the text, by name.
  final SequencedMap<String, OptionEntry> applied = new LinkedHashMap<>();
  /// In lower case.
  final Set<String> namesInExtra = new TreeSet<>();

  private final OptionsText known;
  private final String version;
  private final Map<String, OptionSection> unwritten = new HashMap<>(OptionNames.UNWRITTEN);
  /// The options that only the build's acceptance makes known.
  private final Set<String> unlisted = new TreeSet<>();
  private final Set<String> generatedOrigins = new HashSet<>();
  private final Map<String, Set<String>> skippedByReason = new LinkedHashMap<>();
  private final Map<String, String> changes = new LinkedHashMap<>();

  OptionsEditor(OptionsText text, RocksdbBuild build) {
    this.text = text;
    this.build = build;
    this.known = OptionsText.of(build.knownFile());
    this.version = OptionsFile.parse(build.knownFile(), "default").version();
  }

  /// An option of a file, which another program wrote for its own disks, maybe with a newer RocksDB or a fork.
  void addOfFile(OptionEntry entry, boolean isGenerated) {
    String name = entry.name().toLowerCase(Locale.ROOT);
    if (isGenerated) {
      generatedOrigins.add(entry.origin());
    }
    if (name.equals("comparator") && namesClassOfWriter(entry) && !entry.value().matches(".*(\\.Bytewise|u64ts).*")) {
      // The keys are the workload's, and their order changes no cost. Timestamps do.
      skip(name + "=" + entry.value(), "order the keys of your program");
    } else if (name.equals("filter_policy") && namesClassOfWriter(entry)
        && !OWN_FILTER.matcher(entry.value()).matches() && !hasFilter(entry.value())) {
      add(entry.with(name, "bloomfilter"), true);
      changes.put(name, "RocksDB does not have filter_policy=" + entry.value()
          + ", so a Bloom filter of 10 bits per key runs; set another in " + build.stringOption());
    } else if (!OptionNames.OF_STORAGE.contains(name) && !OptionNames.OF_HARNESS.contains(name)) {
      add(entry, isGenerated);
    } else if (OptionNames.OF_STORAGE.contains(name) && !isOff(entry.value())) {
      skip(name, "the run's storage decides");
    }
  }

  /// RocksDB ignores a filter that it cannot create.
  private boolean hasFilter(String policy) {
    try {
      String file = build.optionsFileOf(OptionsText.of(OptionSection.TABLES, "filter_policy", policy));
      return !isOff(OptionsText.of(file).get("filter_policy", ""));
    } catch (IllegalArgumentException | StorageException _) {
      return false;
    }
  }

  /// Whether it is a line of a generated file that names a class, which only the writing program may have.
  boolean namesClassOfWriter(OptionEntry entry) {
    return generatedOrigins.contains(entry.origin()) && CLASS_NAME.matcher(entry.value()).matches();
  }

  void addOfExtra(OptionEntry entry) {
    String name = entry.name().toLowerCase(Locale.ROOT);
    namesInExtra.add(name);
    if (name.equals("use_direct_reads")) {
      throw entry.refused("which the storage decides; use storage=direct-reads or the option directReads");
    }
    boolean isChosen = OptionNames.OF_STORAGE.contains(name) || name.equals("listeners") || name.equals("statistics");
    if (isChosen && !name.equals("allow_mmap_reads")) {
      throw entry.refused("which Rumbench chooses; leave it out");
    }
    if (!OptionNames.OF_HARNESS.contains(name)) {
      add(entry, false);
    }
  }

  static boolean isOff(String value) {
    return value.matches("(?i)|false|0|nullptr|\\{}");
  }

  private void add(OptionEntry given, boolean isGenerated) {
    String lower = given.name().toLowerCase(Locale.ROOT);
    String name = known.spelling(lower).orElse(OptionNames.ALIASES.getOrDefault(lower, lower));
    if (sectionOf(name).isEmpty()) {
      Optional<OptionSection> section = sectionOfUnlisted(given.name(), given);
      if (section.isEmpty()) {
        Stream<String> names = Stream.concat(known.names(), unwritten.keySet().stream().sorted());
        skipOrRefuse(given.with(name, given.value()), isGenerated, names);
        return;
      }
      name = given.name();
      unwritten.put(name, section.get());
    }
    OptionEntry entry = given.with(name, given.value());
    changes.remove(name);
    String value = converted(entry, known.get(name, ""), isGenerated);
    if (name.equals("rate_limiter_bytes_per_sec") && !value.matches("[1-9]\\d{0,17}")) {
      // Other programs take 0 for no limit; RocksDB divides by it.
      if (!value.equals("0")) {
        throw entry.refused("which is not a rate; write bytes per second, or 0 for no limit");
      }
      applied.remove(name);
      text.section(OptionSection.DATABASE).remove(name);
    } else if (!value.equals("{}")) { // RocksDB cannot read a struct without members.
      applied.put(name, entry.with(name, value));
      set(name, value);
    }
  }

  private Optional<OptionSection> sectionOf(String name) {
    return known.sectionOf(name).or(() -> Optional.ofNullable(unwritten.get(name)));
  }

  /// Asks RocksDB about an option or member of this name, which `entry` has. It also accepts those that it has removed.
  private Optional<OptionSection> sectionOfUnlisted(String name, OptionEntry entry) {
    boolean isRemoved = OptionNames.REMOVED.contains(name.toLowerCase(Locale.ROOT));
    Optional<OptionSection> section = isRemoved || !name.matches(PLAIN_NAME)
        ? Optional.empty()
        : build.sectionOfUnlisted(entry);
    section.ifPresent(_ -> unlisted.add(name));
    return section;
  }

  /// Sets an option that RocksDB has. The members of a struct are added to those that it has.
  void set(String name, String value) {
    String earlier = text.get(name, "");
    boolean isMerged = isStruct(known.get(name, "")) && OptionString.hasMembers(earlier)
        && OptionString.hasMembers(value);
    Map<String, OptionEntry> members = new LinkedHashMap<>();
    if (isMerged) {
      Stream.of(earlier, value).flatMap(each -> OptionString.members(new OptionEntry(name, each, name)).stream())
          .forEach(member -> members.put(member.name(), member));
    }
    text.set(sectionOf(name).orElseThrow(), name,
        isMerged ? OptionString.inBraces(List.copyOf(members.values())) : value);
  }

  /// An object in braces has an id, and other members for another id.
  private static boolean isStruct(String usual) {
    return OptionString.hasMembers(usual) && !usual.matches(".*[{;]id=.*");
  }

  /// `names` are those that RocksDB has in the entry's place.
  private void skipOrRefuse(OptionEntry entry, boolean isGenerated, Stream<String> names) {
    String name = entry.name().toLowerCase(Locale.ROOT);
    Optional<String> meant = names.filter(each -> OptionNames.isMisspelling(name, each)).findFirst();
    if (OptionNames.REMOVED.contains(name)) {
      skip(entry.name(), "RocksDB has removed");
    } else if (isGenerated && meant.isEmpty() && name.matches(PLAIN_NAME)) {
      skip(entry.name(), "RocksDB " + version + " does not have");
    } else {
      throw entry.refused("but no OPTIONS file of RocksDB " + version + " has that option; "
          + meant.map(each -> "write " + each + ",").orElse("correct") + " or remove it");
    }
  }

  private String converted(OptionEntry entry, String usual, boolean isGenerated) {
    if (OptionString.hasMembers(entry.value())) {
      return OptionString.inBraces(members(entry, usual, isGenerated));
    }
    if (SEVERAL_VALUES.matcher(entry.value()).matches()) {
      throw entry.refused("which is more than one value; give each option its own line, or put members in braces");
    }
    String filter = entry.name().equals("filter_policy") ? FILTERS_WITHOUT_BITS.get(entry.value()) : null;
    if (filter != null) {
      changes.put(entry.name(), "filter_policy=" + entry.value() + " does not give the bits per key, so " + filter
          + " runs; set yours in " + build.stringOption());
      return filter;
    }
    if (entry.name().endsWith("compression_opts")) {
      return converted(entry.with(entry.name(), CompressionList.inBraces(entry)), usual, isGenerated);
    }
    boolean isUnwritten = known.sectionOf(entry.name()).isEmpty() && usual.isEmpty();
    return isUnwritten ? OptionNumbers.converted(entry) : OptionNumbers.converted(entry, usual);
  }

  private List<OptionEntry> members(OptionEntry entry, String usual, boolean isGenerated) {
    List<OptionEntry> usuals = isStruct(usual) ? OptionString.members(entry.with(entry.name(), usual)) : List.of();
    List<OptionEntry> members = new ArrayList<>();
    for (OptionEntry member : OptionString.members(entry)) {
      Optional<OptionEntry> same =
          usuals.stream().filter(each -> each.name().equalsIgnoreCase(member.name())).findFirst();
      String dotted = entry.name() + "." + member.name();
      if (same.isEmpty() && !usuals.isEmpty()
          && sectionOfUnlisted(dotted, entry.with(entry.name(), OptionString.inBraces(List.of(member)))).isEmpty()) {
        skipOrRefuse(member.with(dotted, member.value()), isGenerated,
            usuals.stream().map(each -> entry.name() + "." + each.name()));
        continue;
      }
      OptionEntry named = member.with(same.map(OptionEntry::name).orElse(member.name()), member.value());
      members.add(named.with(named.name(), converted(named, same.map(OptionEntry::value).orElse(""), isGenerated)));
    }
    return members;
  }

  void skip(String name, String reason) {
    skippedByReason.computeIfAbsent(reason, _ -> new TreeSet<>()).add(name);
  }

  /// Records that an option runs with another value than the user's.
  void changed(String name, String notice) {
    changes.put(name, notice);
  }

  List<String> notices() {
    List<String> notices = new ArrayList<>(changes.values());
    if (!unlisted.isEmpty()) {
      notices.add("passes on options that RocksDB accepts but leaves out of its OPTIONS file, so their effect is not "
          + "confirmed: " + String.join(", ", unlisted));
    }
    if (!skippedByReason.isEmpty()) {
      notices.add(skippedByReason.entrySet().stream()
          .map(each -> "that " + each.getKey() + ": " + String.join(", ", each.getValue()))
          .collect(Collectors.joining("; ", "skips options ", "")));
    }
    return notices;
  }
}
