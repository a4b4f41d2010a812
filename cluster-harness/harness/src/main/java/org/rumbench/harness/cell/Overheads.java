package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Amplification;
import org.rumbench.result.Layer;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.MemoryOverhead;
import org.rumbench.result.ReadAmplification;
import org.rumbench.result.ShapeLevel;
import org.rumbench.result.SpaceAmplification;
import org.rumbench.result.StallTotal;
import org.rumbench.result.TableReads;
import org.rumbench.result.TableWrites;
import org.rumbench.result.TreeShape;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;

/// The RUM overheads at one point, from the counters of all nodes: numerators from storage and engines, denominators
/// from the client's oracle.
final class Overheads {
  private final boolean isCluster;
  private final int copies;

  /// `copies` is how many replicas hold each record: 1 for a bare engine.
  Overheads(boolean isCluster, int copies) {
    this.isCluster = isCluster;
    this.copies = copies;
  }

  /// Amplifications of every layer at `point` (burst or settled). `begin` has the counters from the start of the first
  /// measured phase, `liveBytes` is the size of one copy according to the oracle, and `clientReturnedBytes` are the
  /// value bytes that the client received. `leftoverBytes` are live in engines that no longer own them.
  List<Amplification> at(
      String point, List<LedgerSection> ledger, List<NodeSample> begin, List<NodeSample> now, long liveBytes,
      long indeterminateBytes, long clientReads, long clientReturnedBytes, long leftoverBytes) {
    long allocated = now.stream().mapToLong(Sampler::allocated).sum();
    SortedMap<String, Long> memory = memory(now);
    long copiesLive = liveBytes * copies + leftoverBytes;
    List<Amplification> result = new ArrayList<>();
    ReadAmplification engineReads =
        reads(begin, now, pointReads(now) - pointReads(begin), returned(now) - returned(begin));
    SpaceAmplification engineSpace =
        SpaceAmplification.of(allocated, copiesLive, indeterminateBytes * copies);
    MemoryOverhead engineMemory = MemoryOverhead.of(memory, copiesLive);
    result.add(Amplification.of(Layer.ENGINE, point, ledger, engineReads, engineSpace, engineMemory));
    if (isCluster) {
      result.add(Amplification.of(Layer.NODE, point, ledger, engineReads, engineSpace, engineMemory));
      result.add(
          Amplification.of(Layer.CLUSTER, point, ledger, reads(begin, now, clientReads, clientReturnedBytes),
              SpaceAmplification.of(allocated, liveBytes, indeterminateBytes), MemoryOverhead.of(memory, liveBytes)));
    }
    return result;
  }

  /// Amplifications of a store that counts only what it does with its tables. `clientBytes` are the key and value bytes of the
  /// client's writes since `begin`.
  List<Amplification> ofTables(
      String point, List<NodeSample> begin, List<NodeSample> now, long clientBytes, long liveBytes,
      long indeterminateBytes) {
    long flushed = 0;
    long compacted = 0;
    long reads = 0;
    long tables = 0;
    for (NodeWindow window : NodeWindow.between(begin, now)) {
      flushed += window.ledger().row(IoPurpose.FLUSH).issuedBytes();
      compacted += window.ledger().row(IoPurpose.COMPACTION).issuedBytes();
      EngineMetrics.Reads from = window.from().metrics().reads();
      EngineMetrics.Reads to = window.to().metrics().reads();
      reads += to.pointReads() - from.pointReads();
      tables += to.sourcesConsulted() - from.sourcesConsulted();
    }
    TableReads read = TableReads.of(reads, tables);
    long allocated = now.stream().mapToLong(Sampler::allocated).sum();
    return List.of(
        Amplification.ofTables(Layer.ENGINE, point, TableWrites.of(flushed, compacted, clientBytes * copies), read,
            SpaceAmplification.of(allocated, liveBytes * copies, indeterminateBytes * copies)),
        Amplification.ofTables(Layer.CLUSTER, point, TableWrites.of(flushed, compacted, clientBytes), read,
            SpaceAmplification.of(allocated, liveBytes, indeterminateBytes)));
  }

  private static ReadAmplification reads(
      List<NodeSample> begin, List<NodeSample> now, long pointReads, long returnedBytes) {
    long sources = 0;
    long filters = 0;
    long blocks = 0;
    long hits = 0;
    long falsePositives = 0;
    long outOfRange = 0;
    long requested = 0;
    long transferred = 0;
    for (NodeWindow window : NodeWindow.between(begin, now)) {
      EngineMetrics.Reads from = window.from().metrics().reads();
      EngineMetrics.Reads to = window.to().metrics().reads();
      sources += to.sourcesConsulted() - from.sourcesConsulted();
      filters += to.filtersProbed() - from.filtersProbed();
      blocks += to.blocksTouched() - from.blocksTouched();
      hits += to.cacheHits() - from.cacheHits();
      falsePositives += to.filterFalsePositives() - from.filterFalsePositives();
      outOfRange += to.runsOutOfRange() - from.runsOutOfRange();
      LedgerSnapshot.Row row = window.ledger().row(IoPurpose.USER_READ);
      requested += row.requestedBytes();
      transferred += row.transferredBytes();
    }
    return ReadAmplification.of(pointReads, sources, filters, blocks, hits, requested, transferred, returnedBytes,
        falsePositives, outOfRange);
  }

  static long pointReads(List<NodeSample> samples) {
    return samples.stream().mapToLong(sample -> sample.metrics().reads().pointReads()).sum();
  }

  private static long returned(List<NodeSample> samples) {
    return samples.stream().mapToLong(NodeSample::returnedBytes).sum();
  }

  static SortedMap<String, Long> memory(List<NodeSample> now) {
    SortedMap<String, Long> parts = new TreeMap<>();
    for (NodeSample sample : now) {
      EngineMetrics.Memory memory = sample.metrics().memory();
      parts.merge("memtable", memory.memtableBytes(), Long::sum);
      parts.merge("index", memory.indexBytes(), Long::sum);
      parts.merge("filter", memory.filterBytes(), Long::sum);
      parts.merge("cache", memory.cacheBytes(), Long::sum);
      parts.merge("keyDirectory", memory.keyDirectoryBytes(), Long::sum);
    }
    return parts;
  }

  /// The files of all engines by level, tier or class.
  static TreeShape shape(String point, List<NodeSample> now) {
    SequencedMap<String, ShapeLevel> levels = new LinkedHashMap<>();
    for (NodeSample sample : now) {
      for (EngineMetrics.Level level : sample.metrics().shape()) {
        levels.merge(level.name(), new ShapeLevel(level.name(), level.files(), level.bytes()),
            (a, b) -> new ShapeLevel(a.level(), a.files() + b.files(), a.bytes() + b.bytes()));
      }
    }
    return TreeShape.of(point, List.copyOf(levels.values()));
  }

  /// Stalls between two moments by cause, in the order in which the engines report them; null if they report none.
  static @Nullable List<StallTotal> stalls(List<NodeSample> begin, List<NodeSample> now) {
    SequencedMap<String, StallTotal> totals = new LinkedHashMap<>();
    add(totals, now, 1);
    add(totals, begin, -1);
    return totals.isEmpty() ? null : List.copyOf(totals.values());
  }

  private static void add(SequencedMap<String, StallTotal> totals, List<NodeSample> samples, int sign) {
    for (NodeSample sample : samples) {
      EngineMetrics.Stalls stalls = sample.metrics().stalls();
      for (EngineMetrics.StallCause each : stalls.causes().isEmpty() && stalls.count() > 0
          ? List.of(new EngineMetrics.StallCause("any", stalls.count(), stalls.totalNanos()))
          : stalls.causes()) {
        totals.merge(each.name(), new StallTotal(each.name(), sign * each.count(), sign * each.totalNanos() / 1e9),
            (a, b) -> new StallTotal(
                a.cause(), a.stallCount() + b.stallCount(), Math.max(0, a.stallSeconds() + b.stallSeconds())));
      }
    }
  }

  /// Bytes of background work that all engines owe.
  static long debt(List<NodeSample> now) {
    return now.stream().mapToLong(sample -> sample.metrics().debtBytes()).sum();
  }
}
