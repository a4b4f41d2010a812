package org.rumbench.harness.cell;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Amplification;
import org.rumbench.result.MemoryOverhead;

/// The mean memory of the engines over some samples. The indexes and filters of a size-tiered tree double within a
/// compaction cycle, so one sample would be chance. One owner.
final class MeanMemory {
  private final SortedMap<String, Long> sumsBytes = new TreeMap<>();
  private int samples;

  void add(List<NodeSample> nodes) {
    Overheads.memory(nodes).forEach((part, bytes) -> sumsBytes.merge(part, bytes, Long::sum));
    samples++;
  }

  /// Unchanged without a sample.
  Amplification replacing(Amplification window) {
    MemoryOverhead atEnd = window.memory();
    if (samples == 0 || atEnd == null) {
      return window;
    }
    SortedMap<String, Long> meansBytes = new TreeMap<>(sumsBytes);
    meansBytes.replaceAll((_, bytes) -> bytes / samples);
    return window.withMemory(MemoryOverhead.of(meansBytes, atEnd.liveBytes()));
  }
}
