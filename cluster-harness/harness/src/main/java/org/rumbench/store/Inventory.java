package org.rumbench.store;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The data files of a store at one moment. As text: a header, a line of length and path for each file, and `end`.
///
/// @param lengths in bytes, by the path below the store's directory
record Inventory(SortedMap<String, Long> lengths) {
  private static final String HEADER = "format=1";
  private static final String END = "end";
  private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (.+)");
  private static final Pattern DATA_DIRECTORY = Pattern.compile("engine|node-\\d+");
  /// Hidden files, locks, Bitcask's hint files, and RocksDB's info logs and options: an engine opens whole without.
  private static final Pattern DISPENSABLE =
      Pattern.compile("\\..*|lost\\+found|LOCK|lock\\.mdb|.*\\.hint|LOG(\\.old.*)?|OPTIONS-.*|IDENTITY");
  private static final Pattern NUMBER = Pattern.compile("\\d+(?=[^/]*$)");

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
          lengths.put(prefix + name, entry.toFile().length());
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
    SortedMap<String, Long> lengths = new TreeMap<>();
    for (String line : lines.subList(1, lines.size() - 1)) {
      Matcher file = LINE.matcher(line);
      if (!file.matches()) {
        return Optional.empty();
      }
      lengths.put(file.group(2), Long.parseLong(file.group(1)));
    }
    return Optional.of(new Inventory(lengths));
  }

  String text() {
    return lengths.entrySet().stream().map(file -> file.getValue() + " " + file.getKey() + "\n")
        .collect(Collectors.joining("", HEADER + "\n", END + "\n"));
  }

  boolean hasFileBelow(String directory) {
    return lengths.keySet().stream().anyMatch(path -> path.startsWith(directory + "/"));
  }

  /// The paths of the files that `present` lacks or has truncated, except in directories that were written since.
  List<String> lostIn(Inventory present) {
    Set<String> written = writtenSince(present);
    List<String> lost = new ArrayList<>();
    lengths.forEach((path, lengthBytes) -> {
      if (present.lengths.getOrDefault(path, 0L) < lengthBytes && !written.contains(directoryOf(path))) {
        lost.add(path);
      }
    });
    return lost;
  }

  /// An earlier release or an `EmbeddedCluster` may have compacted the files without updating the inventory. That shows
  /// as a file with a higher number than all listed ones of its kind.
  private Set<String> writtenSince(Inventory present) {
    SortedMap<String, String> lastByKind = new TreeMap<>();
    lengths.keySet().forEach(path -> lastByKind.put(kindOf(path), path));
    return present.lengths.keySet().stream()
        .filter(path -> path.compareTo(lastByKind.getOrDefault(kindOf(path), path)) > 0)
        .map(Inventory::directoryOf)
        .collect(Collectors.toSet());
  }

  private static String kindOf(String path) {
    return NUMBER.matcher(path).replaceAll("#");
  }

  private static String directoryOf(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }
}
