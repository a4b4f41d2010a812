package org.rumbench.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.change.ViewFile;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.harness.UserException;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.Storage;

/// The node directories of a cluster's data directory. `cluster.nodes` counts its first members; the stored view says
/// who they are now.
public final class NodeDirectories {
  private NodeDirectories() {}

  /// The directory of each id that was ever used. Refuses with a [UserException] if that of a member is missing: the
  /// node would answer "not found" for its records.
  public static List<Path> of(StoreSetup setup, Path directory, boolean isNew) {
    return of(setup, directory, isNew, _ -> {});
  }

  /// The same, with a further check of each member's directory. A cluster that `isNew` has no records to miss.
  static List<Path> of(StoreSetup setup, Path directory, boolean isNew, Consumer<Path> checkMember) {
    List<Path> all = all(directory);
    Layout layout = newestLayout(setup, all);
    int count = layout == null ? setup.settings().intOf("cluster.nodes") : layout.idBound();
    for (int id = 0; id < count; id++) {
      if (isNew || (layout != null && !layout.isActive(id))) {
        continue;
      }
      Path node = all.get(id);
      for (String part : List.of("node/identity", "engine")) {
        if (!Files.exists(node.resolve(part))) {
          throw new UserException((Files.exists(node) ? node.resolve(part) : node)
              + " is missing; restore it, or load into another directory");
        }
      }
      checkMember.accept(node);
    }
    return all.subList(0, count);
  }

  private static List<Path> all(Path directory) {
    return IntStream.rangeClosed(0, Member.MAX_ID).mapToObj(id -> directory.resolve("node-" + id)).toList();
  }

  private static @Nullable Layout newestLayout(StoreSetup setup, List<Path> nodes) {
    try (SystemRuntime runtime = SystemRuntime.start(1)) {
      Environment environment = runtime.environmentWithOwnLoop("view", Entropy.of(1));
      return nodes.stream().filter(node -> Files.exists(node.resolve("node/view"))).map(node -> {
        try (Storage storage = setup.storage(node, environment)) {
          return ViewFile.layoutIn(storage);
        }
      }).filter(Objects::nonNull).max(Comparator.comparingInt(Layout::epoch)).orElse(null);
    }
  }
}
