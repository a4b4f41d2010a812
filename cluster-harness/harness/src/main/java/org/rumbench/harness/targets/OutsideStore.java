package org.rumbench.harness.targets;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.engine.OwnAccount;
import org.rumbench.harness.outside.OutsideTarget;
import org.rumbench.harness.outside.TableCounts;
import org.rumbench.result.ReplicaWrites;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.storage.LedgerSnapshot.Lengths;
import org.rumbench.workload.KeyValueTarget;

/// A store with servers of its own as a target. Its samples hold what it counts of its tables and nothing else; figures
/// that would need more must not be made from them.
public final class OutsideStore implements MeasuredTarget {
  /// Each look asks every server.
  private static final long LOOK_NANOS = 1_000_000_000L;

  private final OutsideTarget target;
  private final EventLog events = new EventLog();

  public OutsideStore(OutsideTarget target) {
    this.target = target;
  }

  @Override
  public KeyValueTarget port() {
    return target.port();
  }

  @Override
  public long lookNanos() {
    return LOOK_NANOS;
  }

  @Override
  public List<NodeSample> sample() {
    return target.tables().stream()
        .map(each -> new NodeSample(
            each.node(), each.incarnation(), ledger(each), metrics(each), List.of(), 0, ReplicaWrites.none(1), 0))
        .toList();
  }

  @Override
  public Optional<List<NodeSample>> trySample() {
    try {
      return Optional.of(sample());
    } catch (IllegalStateException _) {
      return Optional.empty();
    }
  }

  /// The JIT compilation time of each server so far; empty without counters.
  public long[] jitMillis() {
    return target.tables().stream().mapToLong(TableCounts::jitMillis).toArray();
  }

  private static EngineMetrics metrics(TableCounts counted) {
    return new EngineMetrics(new EngineMetrics.Memory(0, 0, 0, 0, 0),
        new EngineMetrics.Reads(counted.reads(), counted.tablesRead(), 0, 0, 0, 0),
        new EngineMetrics.Work(counted.flushes(), 0, 0, 0, 0), List.of(), 0, new EngineMetrics.Stalls(0, 0), 0, 0);
  }

  private static LedgerSnapshot ledger(TableCounts counted) {
    List<LedgerSnapshot.Row> rows = new ArrayList<>();
    for (IoPurpose purpose : IoPurpose.values()) {
      long bytes = switch (purpose) {
        case FLUSH -> counted.flushedBytes();
        case COMPACTION -> counted.compactedBytes();
        default -> 0;
      };
      rows.add(new LedgerSnapshot.Row(purpose, 0, bytes, bytes, 0, 0, 0, 0));
    }
    Lengths disk = new Lengths(counted.diskBytes(), counted.diskBytes(), counted.diskBytes());
    return new LedgerSnapshot(rows, new LedgerSnapshot.Space(disk, Lengths.ZERO, disk, Lengths.ZERO, Lengths.ZERO, 0));
  }

  @Override
  public String lastFailure() {
    return target.lastFailure();
  }

  @Override
  public OwnAccount account() {
    return new OwnAccount(ledger(new TableCounts("", 0, 0, 0, 0, 0)), target.counters(), target.settings());
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public void meet(String place, BooleanSupplier isStopped) {
    target.meet(place, isStopped);
  }

  @Override
  public String meeting() {
    return target.meeting();
  }

  @Override
  public void settle() {
    target.settle();
  }

  @Override
  public double dropCache() {
    throw new UnsupportedOperationException("the page cache of an external cluster cannot be dropped");
  }

  @Override
  public void close() {
    target.close();
  }
}
