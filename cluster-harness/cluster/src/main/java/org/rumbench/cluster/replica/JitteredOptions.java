package org.rumbench.cluster.replica;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.cluster.SizeJitter;
import org.rumbench.engine.EngineOptions;

/// The engine options of the nodes under a [SizeJitter].
///
/// @param jitter     how far they differ
/// @param configured their mean
public record JitteredOptions(SizeJitter jitter, EngineOptions configured) {
  /// The options that differ.
  public static final List<String> NAMES = List.of("memtableBytes", "segmentBytes");

  private static final int ALIGNMENT_BYTES = 64;

  /// The options of one node.
  public EngineOptions ofNode(int nodeId) {
    return scaled(jitter.deviationOf(nodeId));
  }

  /// The smallest and the largest sizes that a node can get.
  public List<EngineOptions> extremes() {
    return List.of(scaled(-1), scaled(1));
  }

  private EngineOptions scaled(double deviation) {
    if (jitter.percent() == 0) {
      return configured;
    }
    SortedMap<String, String> texts = new TreeMap<>(configured.texts());
    for (String name : NAMES) {
      if (texts.containsKey(name)) {
        long bytes = configured.longOf(name);
        long steps = (long) (bytes * deviation * jitter.percent() / 100 / ALIGNMENT_BYTES);
        texts.put(name, Long.toString(bytes + steps * ALIGNMENT_BYTES));
      }
    }
    return new EngineOptions(Collections.unmodifiableSortedMap(texts));
  }
}
