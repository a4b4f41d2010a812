package org.rumbench.study.parity;

import java.util.List;
import java.util.Map;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.AcceptedRow;

/// The size of the SSTables as RocksDB's authors measure it: without logs, manifest and files in the making, and
/// relative to the fully compacted tree. A load of distinct keys stands for that. Any thread.
final class TableSpace {
  static final String MEAN_OVERHEAD = "meanTableOverhead";
  static final String MAX_OVERHEAD = "maxTableOverhead";
  static final String OVER_LAST_LEVEL = "levelsOverLastLevel";

  private final long loadedBytes;
  private long countedWrites;
  private long weight;
  private double byteArea;
  private long maxBytes;
  private double overLastLevel = Double.NaN;

  TableSpace(List<NodeSample> loaded) {
    this.loadedBytes = bytes(loaded);
    // The first overwrite of the data builds the garbage up, so it does not count.
    this.countedWrites = 2 * writes(loaded);
  }

  /// Whether the shapes are only levels, without the files of values or segments.
  static boolean isTree(List<NodeSample> nodes) {
    return nodes.stream().flatMap(node -> node.metrics().shape().stream())
        .noneMatch(level -> level.name().matches("value log.*|blobs|sealed"));
  }

  private static long bytes(List<NodeSample> nodes) {
    return nodes.stream().flatMap(node -> node.metrics().shape().stream()).mapToLong(EngineMetrics.Level::bytes).sum();
  }

  private static long writes(List<NodeSample> nodes) {
    return nodes.stream().flatMap(node -> node.accepted().stream()).mapToLong(AcceptedRow::records).sum();
  }

  /// A sample weighs as much as the writes since the one before.
  synchronized void add(List<NodeSample> nodes) {
    long added = writes(nodes) - countedWrites;
    if (added > 0) {
      countedWrites += added;
      weight += added;
      byteArea += (double) added * bytes(nodes);
    }
    maxBytes = weight == 0 ? 0 : Math.max(maxBytes, bytes(nodes));
  }

  synchronized void onSettled(List<NodeSample> nodes) {
    add(nodes);
    long lastLevelBytes = nodes.stream().mapToLong(node -> node.metrics().shape().stream()
        .mapToLong(EngineMetrics.Level::bytes).filter(bytes -> bytes > 0).reduce(0, (_, deeper) -> deeper)).sum();
    overLastLevel = (double) bytes(nodes) / lastLevelBytes;
  }

  /// Adds the values that exist so far.
  synchronized void putInto(Map<String, Double> observations) {
    if (weight > 0 && loadedBytes > 0) {
      observations.put(MEAN_OVERHEAD, byteArea / weight / loadedBytes - 1);
      observations.put(MAX_OVERHEAD, (double) maxBytes / loadedBytes - 1);
    }
    if (Double.isFinite(overLastLevel)) {
      observations.put(OVER_LAST_LEVEL, overLastLevel);
    }
  }
}
