package org.rumbench.harness.plan.store;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;

/// Where each node keeps its files: below `data.dir`, or below a directory of its own.
public final class NodeDirectories {
  /// Key of the nodes' own directories.
  public static final String KEY = "data.nodeDirs";

  public static final Key<String> SETTING = Key.text(KEY, "-",
      "empty or new directories for the nodes' files, such as one per disk, separated by commas; the nodes take them "
          + "in turn, and a single engine takes the first; '-': all use data.dir")
      .onlyIf(StoreKeys::hasFiles, "storage is memory").with(Key.Trait.SWITCH);

  private NodeDirectories() {}

  /// The directories that the settings name; empty if all nodes use `data.dir`.
  public static List<Path> roots(Configuration settings) {
    String text = settings.text(KEY);
    if (text.equals("-")) {
      return List.of();
    }
    settings.target().require(kind -> !kind.isExternal(), KEY);
    List<String> names = Arrays.stream(text.split(",", -1)).map(String::strip).toList();
    if (names.contains("")) {
      throw new UserException(KEY + " is '" + text + "', which has an empty entry; remove the extra comma");
    }
    return names.stream().map(name -> Path.of(name).toAbsolutePath().normalize()).toList();
  }

  /// The directory in which a node creates its own, for the cell whose directory below `data.dir` is `cellData`.
  public static Path parentOf(Configuration settings, Path cellData, int node) {
    List<Path> roots = roots(settings);
    return roots.isEmpty() ? cellData : roots.get(node % roots.size()).resolve(cellData.getFileName());
  }
}
