package org.rumbench.reference.library;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.SymbolLookup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.rumbench.reference.system.UserFile;

/// The shared libraries that users' engines have brought into this process, as the dynamic loader found them. An
/// adapter's own digest does not say which build of its engine ran.
final class LoadedLibraries {
  /// Taken at the loading, since a file may be rebuilt while its former version stays mapped.
  private static final Map<Path, String> COMMENTS = new HashMap<>();

  private LoadedLibraries() {}

  /// Loads a library, which is never unloaded.
  @SuppressWarnings("restricted")
  static synchronized SymbolLookup load(Path library) {
    Set<Path> before = mapped();
    SymbolLookup symbols = SymbolLookup.libraryLookup(library, Arena.global());
    mapped().stream()
        .filter(file -> !before.contains(file) && !file.equals(library))
        .filter(file -> !file.startsWith(System.getProperty("java.home")))
        .filter(Files::isRegularFile)
        .forEach(file -> COMMENTS.put(file, new UserFile("loaded", file.toString()).comment()));
    return symbols;
  }

  /// A line with the name and digest of each dependency, the largest first.
  static synchronized List<String> comments() {
    return COMMENTS.entrySet().stream()
        .sorted(Comparator.comparingLong(each -> -each.getKey().toFile().length()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /// The files with executable mappings; none outside Linux.
  private static Set<Path> mapped() {
    try {
      return new String(Files.readAllBytes(Path.of("/proc/self/maps")), StandardCharsets.UTF_8).lines()
          .filter(line -> line.contains(" r-xp ") && line.contains("/"))
          .map(line -> Path.of(line.substring(line.indexOf('/'))))
          .collect(Collectors.toSet());
    } catch (IOException absent) {
      return Set.of();
    }
  }
}
