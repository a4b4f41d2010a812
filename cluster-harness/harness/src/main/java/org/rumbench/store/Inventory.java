package org.rumbench.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/// The data files of a store at one moment. As text: a header, a line of length, checksum and path for each file, and
/// `end`.
///
/// @param files by the path below the store's directory
record Inventory(SortedMap<String, Entry> files) {
  private static final int HEAD_BYTES = 4096;
  private static final String HEADER = "format=1";
  private static final String END = "end";
  private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{1,10}) (.+)");
  private static final Pattern DATA_DIRECTORY = Pattern.compile("engine|node-\\d+");
  /// Hidden files, locks, Bitcask's hint files, and RocksDB's info logs and options: an engine opens whole without.
  private static final Pattern DISPENSABLE =
      Pattern.compile("\\..*|lost\\+found|LOCK|lock\\.mdb|hint-\\d+\\.log|LOG(\\.old.*)?|OPTIONS-.*|IDENTITY");
  private static final Pattern NUMBER = Pattern.compile("\\d+(?=[^/]*$)");

  /// @param checksum CRC32C of the head of a file without a number, such as a manifest or an identity; otherwise 0
  record Entry(long lengthBytes, long checksum) {
    static final Entry ABSENT = new Entry(0, 0);

    static Entry of(Path file) throws IOException {
      CRC32C checksum = new CRC32C();
      if (!NUMBER.matcher(file.toString()).find()) {
        try (InputStream in = Files.newInputStream(file)) {
          checksum.update(in.readNBytes(HEAD_BYTES));
        }
      }
      return new Entry(Files.size(file), checksum.getValue());
    }

    boolean isRewrittenAs(Entry present) {
      return present.checksum != checksum && present.lengthBytes >= Math.min(lengthBytes, HEAD_BYTES);
    }
  }

  /// The files that are in a store's directory now, except empty and dispensable ones.
  static Inventory of(Path directory) throws IOException {
    Inventory inventory = new Inventory(new TreeMap<>());
    inventory.addBelow(directory, "", DATA_DIRECTORY.asMatchPredicate());
    return inventory;
  }

  private void addBelow(Path directory, String prefix, Predicate<String> isWanted) throws IOException {
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
      for (Path entry : entries) {
        String name = String.valueOf(entry.getFileName());
        if (isWanted.test(name) && Files.isDirectory(entry)) {
          addBelow(entry, prefix + name + "/", DISPENSABLE.asMatchPredicate().negate());
        } else if (isWanted.test(name) && entry.toFile().length() > 0) {
          files.put(prefix + name, Entry.of(entry));
        }
      }
    }
  }

  /// Empty if the text is corrupt or of another format.
  static Optional<Inventory> parse(String text) {
    List<String> lines = text.lines().toList();
    if (lines.isEmpty() || !lines.getFirst().equals(HEADER) || !lines.getLast().equals(END)) {
      return Optional.empty();
    }
    SortedMap<String, Entry> files = new TreeMap<>();
    for (String line : lines.subList(1, lines.size() - 1)) {
      Matcher file = LINE.matcher(line);
      if (!file.matches()) {
        return Optional.empty();
      }
      files.put(file.group(3), new Entry(Long.parseLong(file.group(1)), Long.parseLong(file.group(2))));
    }
    return Optional.of(new Inventory(files));
  }

  String text() {
    return files.entrySet().stream()
        .map(file -> file.getValue().lengthBytes + " " + file.getValue().checksum + " " + file.getKey() + "\n")
        .collect(Collectors.joining("", HEADER + "\n", END + "\n"));
  }

  /// This inventory with the empty files of these names.
  Inventory withEmpty(List<String> names) {
    SortedMap<String, Entry> all = new TreeMap<>(files);
    names.forEach(name -> all.put(name, Entry.ABSENT));
    return new Inventory(all);
  }

  boolean listsAll(Collection<String> paths) {
    return files.keySet().containsAll(paths);
  }

  boolean hasFileBelow(String directory) {
    return files.keySet().stream().anyMatch(path -> path.startsWith(directory + "/"));
  }

  /// The paths of the files that `present` lacks or has truncated, except those of an engine or node that ran since.
  List<String> lostIn(Inventory present) {
    Set<String> outdated = ownersThatRanBefore(present);
    return files.keySet().stream()
        .filter(path -> present.entry(path).lengthBytes < entry(path).lengthBytes && !outdated.contains(ownerOf(path)))
        .toList();
  }

  /// An earlier release or an `EmbeddedCluster` may have compacted the files without updating the inventory. That shows
  /// as a rewritten file, or as one with a higher number than all listed ones of its kind.
  private Set<String> ownersThatRanBefore(Inventory present) {
    SortedMap<String, String> lastByKind = new TreeMap<>();
    files.keySet().forEach(path -> lastByKind.put(kindOf(path), path));
    return present.files.keySet().stream()
        .filter(path -> files.containsKey(path)
            ? entry(path).isRewrittenAs(present.entry(path))
            : path.compareTo(lastByKind.getOrDefault(kindOf(path), path)) > 0)
        .map(Inventory::ownerOf)
        .collect(Collectors.toSet());
  }

  /// Whether `present` has an unlisted file with a lower number than a listed one of its kind. Engines only count
  /// upwards, so that file comes from an older copy.
  boolean lacksOlderFileOf(Inventory present) {
    Comparator<String> byNumber = Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
    Map<String, String> lastByKind = files.keySet().stream()
        .collect(Collectors.toMap(Inventory::kindOf, path -> path, BinaryOperator.maxBy(byNumber)));
    return present.files.keySet().stream()
        .filter(path -> !files.containsKey(path) && path.contains("/engine/"))
        .anyMatch(path -> byNumber.compare(path, lastByKind.getOrDefault(kindOf(path), path)) < 0);
  }

  private Entry entry(String path) {
    return files.getOrDefault(path, Entry.ABSENT);
  }

  private static String kindOf(String path) {
    return NUMBER.matcher(path).replaceAll("#");
  }

  private static String ownerOf(String path) {
    return path.split("/", 2)[0];
  }
}
