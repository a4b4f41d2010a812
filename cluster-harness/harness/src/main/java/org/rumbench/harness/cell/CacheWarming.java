package org.rumbench.harness.cell;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.rumbench.cluster.replica.Preload;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.RecordKeys;
import org.rumbench.workload.WorkloadSpec;

/// Fills the caches of an aged store with reads directly on its engines, before reads are counted. Requests of a
/// client would have to hit every record by chance. One owner.
final class CacheWarming {
  private static final int MAX_READS_PER_ROUND = 4_000;
  private static final int MIN_READS_PER_ROUND = 16;
  /// A cache with fewer file reads per read than this hardly misses.
  private static final double MIN_MISSES_PER_READ = 0.005;

  private final PhaseRunner runner;
  private final MeasuredTarget target;
  private final RecordKeys keys;
  private final WorkloadSpec spec;
  private final long budgetBytes;
  private final double nodesPerCopy;

  CacheWarming(PhaseRunner runner, RecordKeys keys) {
    Configuration settings = runner.order().settings();
    this.runner = runner;
    this.target = runner.stage().target();
    this.keys = keys;
    this.spec = WorkloadSettings.workload(settings);
    this.budgetBytes = MemoryBudget.bytes(settings);
    this.nodesPerCopy = MemoryBudget.nodesPerCopy(settings);
  }

  /// Whether the cell has an aged store, and caches of a known size that are meant to be warm.
  static boolean applies(CellRequest order) {
    CellScript script = order.script();
    boolean isAged = script.ageingOverwrites() + script.overwrites(CellScript.Kind.PRECONDITIONING) > 0;
    Configuration settings = order.settings();
    return isAged && order.role() == PlannedCell.Role.MEASURE && MemoryBudget.bytes(settings) > 0
        && !TraceSettings.isOn(settings) && !Share.of(settings).isPart() && !settings.text("cache").equals("cold");
  }

  /// Warms the caches for the gets and the scans of a mix.
  void run(OperationMix mix) {
    boolean hasGets = mix.read() + mix.readModifyWrite() > 0 || (mix.update() > 0 && spec.isUpdateReading());
    if (!hasGets && mix.scan() == 0) {
      return;
    }
    long rows = mix.scan() > 0 ? Math.ceilDiv(spec.minScanLength() + (long) spec.maxScanLength(), 2) : 0;
    List<NodeSample> begin = target.sample();
    if (keys.count() * (double) spec.meanRecordBytes() / nodesPerCopy <= budgetBytes) {
      readEachRecord(rows > 0);
    }
    readUntilWarm(begin, rows);
  }

  /// A scan also reads the older versions that a get leaves alone.
  private void readEachRecord(boolean isScan) {
    if (isScan) {
      preload(List.of(new byte[0]), keys.count());
      return;
    }
    for (long first = 0; first < keys.count() && !runner.isStopped(); first += MAX_READS_PER_ROUND) {
      long end = Math.min(keys.count(), first + MAX_READS_PER_ROUND);
      preload(LongStream.range(first, end).mapToObj(keys::of).toList(), 0);
    }
  }

  /// Reads with the workload's keys until every engine has read as much as its budget since `begin`, or hardly misses.
  private void readUntilWarm(List<NodeSample> begin, long rows) {
    long readsThatFit = budgetBytes / spec.meanRecordBytes() / Math.max(1, rows);
    int reads = Math.clamp(readsThatFit / 4, MIN_READS_PER_ROUND, MAX_READS_PER_ROUND);
    Set<String> cold = begin.stream().map(NodeSample::node).collect(Collectors.toCollection(HashSet::new));
    while (!cold.isEmpty() && !runner.isStopped()) {
      List<NodeSample> before = target.sample();
      preload(keys.draw(reads), rows);
      List<NodeSample> after = target.sample();
      cold.retainAll(nodes(before, after, LedgerSnapshot.Row::readCalls, calls -> calls > MIN_MISSES_PER_READ * reads));
      cold.retainAll(nodes(begin, after, LedgerSnapshot.Row::requestedBytes, bytes -> bytes < budgetBytes));
    }
  }

  /// The nodes whose `count` between two samples passes a test. An external engine has its own purposes for reads.
  private static Set<String> nodes(
      List<NodeSample> from, List<NodeSample> to, ToLongFunction<LedgerSnapshot.Row> count, LongPredicate test) {
    return NodeWindow.between(from, to).stream()
        .filter(node -> test.test(node.ledger().rows().stream().mapToLong(count).sum()))
        .map(NodeWindow::node)
        .collect(Collectors.toSet());
  }

  private void preload(List<byte[]> starts, long rows) {
    target.preload(new Preload(starts, rows));
    runner.activity().onActivity();
  }
}
