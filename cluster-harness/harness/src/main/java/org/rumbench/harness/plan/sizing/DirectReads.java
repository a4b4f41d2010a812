package org.rumbench.harness.plan.sizing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.Emulation;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.store.StoreKeys;
import org.rumbench.storage.system.DirectReadStorage;

/// Finds directories whose reads can bypass the page cache. These are on a disk, so the kernel also counts the pages
/// that are written there.
public final class DirectReads {
  private static final Path VAR_TMP = Path.of("/var/tmp");
  /// Freeing more pages later could stall the disk of a virtual machine in a measured phase.
  private static final double MAX_CACHED_BYTES = 2e9;

  private DirectReads() {}

  /// Whether the page cache serves them while amplification is counted, which takes less time and changes no count.
  /// An emulated disk has a page cache of its own.
  public static boolean areCachedInWarmUp(Configuration settings) {
    return settings.text("storage").equals(StoreKeys.DIRECT_READS) && settings.text(KeyNames.TARGET).equals("embedded")
        && !Emulation.isOn(settings) && JvmMemory.fileBytes(settings) <= MAX_CACHED_BYTES;
  }

  /// Where a temporary data directory has direct I/O. Many systems keep `/tmp` in memory, and `/var/tmp` on a disk.
  public static Optional<Path> temporaryParent() {
    return Stream.of(usualParent(), VAR_TMP, Path.of("").toAbsolutePath()).filter(Files::isDirectory)
        .filter(DirectReads::arePossibleIn).findFirst();
  }

  private static Path usualParent() {
    return Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath().normalize();
  }

  /// Whether a cell needs direct I/O or page counts in a directory that the user did not choose.
  public static boolean needsTemporaryParent(PlannedCell cell) {
    Configuration settings = cell.configuration();
    return settings.text("data.dir").equals("-")
        && NodeDirectories.roots(settings).isEmpty() && !NodeHosts.isOn(settings) && !Emulation.isOn(settings)
        && (settings.text("storage").startsWith("direct") || needsPageCounts(cell.design(), settings));
  }

  /// Whether a design does its own I/O, and may update pages in place. RocksDB only appends.
  public static boolean needsPageCounts(String design, Configuration settings) {
    return !settings.target().isExternal() && !settings.target().hasVirtualTime()
        && !settings.baseOf(design).matches("rocksdb-(leveled|universal|blobdb)")
        && Engines.named(design, settings).isOutside();
  }

  /// Says so if [#temporaryParent] is not the usual one; otherwise empty.
  public static String notice() {
    return temporaryParent().filter(parent -> !parent.equals(usualParent()))
        .map(parent -> "the temporary directory is not on a disk with direct I/O, so the data go to "
            + (parent.equals(VAR_TMP) ? VAR_TMP : "the working directory") + "; set data.dir to choose the disk")
        .orElse("");
  }

  /// Whether every node's directory has direct I/O. Other hosts are asked when the run starts.
  static boolean arePossible(Configuration settings) {
    if (NodeHosts.isOn(settings)) {
      return true;
    }
    List<Path> roots = NodeDirectories.roots(settings);
    String data = settings.text("data.dir");
    if (roots.isEmpty() && data.equals("-")) {
      return temporaryParent().isPresent();
    }
    return (roots.isEmpty() ? Stream.of(Path.of(data).toAbsolutePath().normalize()) : roots.stream())
        .allMatch(DirectReads::arePossibleIn);
  }

  /// A directory that does not exist yet will be on the file system of its nearest ancestor.
  private static boolean arePossibleIn(Path directory) {
    Path parent = directory.getParent();
    if (parent != null && !Files.exists(directory)) {
      return arePossibleIn(parent);
    }
    try {
      return DirectReadStorage.obstacle(directory).isEmpty();
    } catch (IOException e) {
      return false; // The run will say why it cannot write there.
    }
  }
}
