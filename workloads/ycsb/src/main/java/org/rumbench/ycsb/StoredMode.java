package org.rumbench.ycsb;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.store.EngineStore;
import org.rumbench.store.StoreDirectory;

/// The version mode of a data directory whose `ycsb.properties` names none, read from the headers of its values.
///
/// Opens the engines without their nodes: a node started in the wrong mode would replay its hints in that mode.
final class StoredMode {
  private static final int SAMPLED_VALUES_PER_NODE = 100;

  private StoredMode() {}

  /// Returns the requested mode, unless all sampled values have another one. A directory that earlier releases wrote in
  /// several modes thus opens in each mode that the sample shows.
  static VersionMode of(StoreSetup setup, Path directory) {
    try (StoreDirectory _ = StoreDirectory.open(setup, directory.resolve(DataDirectory.FILE))) {
      return sampled(setup, directory);
    }
  }

  private static VersionMode sampled(StoreSetup setup, Path directory) {
    VersionMode requested = setup.cluster().versionMode();
    Set<VersionMode> found = EnumSet.noneOf(VersionMode.class);
    for (int id = 0; id < setup.settings().intOf("cluster.nodes") && !found.contains(requested); id++) {
      Path node = directory.resolve("node-" + id);
      if (!Files.isDirectory(node.resolve("engine"))) {
        continue;
      }
      try (EngineStore store = EngineStore.inspect(setup, node);
          Cursor cursor = store.engine().entries(KeyPredicate.ALL, IoPurpose.SCAN)) {
        sample(cursor, found);
      } catch (CorruptionException e) {
        // The next replica can tell. The node reports the damage when it starts or reads the record.
      }
    }
    return found.isEmpty() || found.contains(requested) ? requested : found.iterator().next();
  }

  private static void sample(Cursor cursor, Set<VersionMode> found) {
    int values = 0;
    while (values < SAMPLED_VALUES_PER_NODE && cursor.next()) {
      if (cursor.valueLength() > 0) {
        values++;
        byte header = cursor.valueBuffer().getByte(cursor.valueOffset());
        for (VersionMode mode : VersionMode.values()) {
          if (StoredValue.isStored(header, mode)) {
            found.add(mode);
          }
        }
      }
    }
  }
}
