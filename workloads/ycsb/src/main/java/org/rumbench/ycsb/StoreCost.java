package org.rumbench.ycsb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.text.Units;
import org.rumbench.store.ByteCounts;
import org.rumbench.store.Store;
import org.rumbench.store.Stores;

/// What a store in this JVM has written and read over a span of time.
///
/// @param fileReads those that gets have caused
record StoreCost(ByteCounts bytes, long fileReads) {
  /// Since the store was opened.
  static StoreCost of(Store store) {
    return new StoreCost(store.bytes(), Stores.fileReadsOfGets(store));
  }

  StoreCost since(StoreCost earlier) {
    return new StoreCost(bytes.since(earlier.bytes), fileReads - earlier.fileReads);
  }

  /// One line, for a store that was settled and is now closed, and a client that sent so many gets.
  String text(OpenStore.Local local, long gets) {
    boolean isExternal = local.setup().factory().isOutside();
    List<String> parts = new ArrayList<>();
    if (bytes.clientBytes() > 0) {
      // One merge may dominate a run that writes little.
      parts.add("write amplification " + Units.number(bytes.writeAmplification()) + " over "
          + Units.dataSize((double) bytes.clientBytes()) + " of puts after settling");
    }
    if (gets > 0) {
      // Most external engines do not say why they read.
      boolean isCounted = !isExternal || fileReads > 0;
      parts.add("file reads per get " + (isCounted ? Units.number((double) fileReads / gets) : "not counted"));
    }
    parts.add(Units.dataSize((double) diskBytes(local.directory())) + " on disk");
    return "measured" + (local.setup().settings().target().isBare() ? "" : " over all replicas")
        + (isExternal ? " by the engine's or the kernel's counters" : "") + ": " + String.join(", ", parts);
  }

  private static long diskBytes(Path directory) {
    try (Stream<Path> paths = Files.walk(directory.toRealPath())) {
      return paths.filter(Files::isRegularFile).mapToLong(file -> file.toFile().length()).sum();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
