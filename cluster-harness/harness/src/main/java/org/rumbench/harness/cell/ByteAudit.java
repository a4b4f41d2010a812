package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.workload.LiveBytes;

/// Checks the byte counts of a plugin or an external engine against its data, its directory and the kernel's count.
///
/// @param order          the cell
/// @param samples        the counters of its nodes, after the drain
/// @param live           one copy of its data
/// @param hasMappedFiles whether an external engine has a file mapped for writing
record ByteAudit(CellRequest order, List<NodeSample> samples, LiveBytes.Extent live, boolean hasMappedFiles) {
  /// A node's identity and view, and files that are being deleted.
  private static final long SLACK_BYTES_PER_NODE = 128 << 10;
  private static final double MAX_DIRECTORY_RATIO = 1.05;
  private static final String USE_STORAGE = "do all I/O through Storage, or extend JavaLibrary (docs/extending.md)";

  /// The warning on what the counts of `cell` miss, if any.
  Optional<Mark> mark(Cell cell) throws IOException {
    Configuration settings = order.settings();
    boolean hasOwnCounters = cell.hasMark(MarkKind.OWN_COUNTERS);
    if (settings.target().isExternal()
        || !(hasOwnCounters || Engines.isPlugin(Engines.named(order.design(), settings)))) {
      return Optional.empty();
    }
    double compressibility = settings.doubleOf("workload.valueCompressibility");
    long countedBytes = samples.stream().mapToLong(Sampler::allocated).sum();
    // A run that was stopped has not flushed, and a node that has left may leave its directory.
    if (cell.drain() != null && cell.isComplete()) {
      long foundBytes = hasOwnCounters || PlannedChanges.mayChange(settings) ? 0 : directoryBytes();
      if (foundBytes > MAX_DIRECTORY_RATIO * countedBytes + (double) (SLACK_BYTES_PER_NODE * samples.size())) {
        return uncounted(countedBytes, foundBytes, "its directory holds", USE_STORAGE);
      }
      long valueBytes = live.lowBytes() - live.highRecords() * cell.workload().keyBytes();
      if (countedBytes < valueBytes * (1 - compressibility) / 2) {
        return uncounted(countedBytes, valueBytes, "its live values take",
            hasOwnCounters ? "keep all data in the directory that the engine is given" : USE_STORAGE);
      }
    }
    return UncountedWrites.bypassed(cell.ledger(), compressibility, hasMappedFiles)
        .or(() -> UncountedWrites.mark(cell.phases(), cell.ledger()).filter(_ -> !cell.durability().equals("SYNCED")));
  }

  private long directoryBytes() throws IOException {
    long totalBytes = 0;
    for (int node = 0; node < samples.size(); node++) {
      Path parent = NodeDirectories.parentOf(order.settings(), Path.of(order.data()), node);
      totalBytes += Directories.sizeBytes(parent.resolve(samples.get(node).node()));
    }
    return totalBytes;
  }

  private static Optional<Mark> uncounted(long countedBytes, long foundBytes, String evidence, String remedy) {
    return Optional.of(new Mark(MarkKind.UNCOUNTED_WRITES, MarkCause.UNCOUNTED_FILES, String.format(Locale.ROOT,
        "%s %,d bytes, but only %,d were counted, so its byte counts are left empty and it is not compared; %s",
        evidence, foundBytes, countedBytes, remedy)));
  }
}
