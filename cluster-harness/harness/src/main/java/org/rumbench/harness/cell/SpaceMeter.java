package org.rumbench.harness.cell;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.SampledSpace;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;

/// Averages disk space over one window, by the trapezoid rule with client writes as the axis.
///
/// Space follows a sawtooth that writes drive, not the clock. Samples by the clock would miss it in a short window, and
/// would give the waits for compaction a weight that depends on the machine. The observer's methods run on the drivers'
/// loops and take no lock; the others need the lock of the [Sampler].
final class SpaceMeter implements OperationObserver {
  /// Samples per overwrite of the data, thinning out so that a long window costs few more than a short one.
  private static final int SAMPLES = 100;

  /// `ioBytes` are all writes and background reads of the window, `backlogBytes` those after the last client write.
  /// `meanDebtBytes` is the mean of the backlog that the engines estimate.
  record Result(SampledSpace space, long backlogBytes, long ioBytes, double meanDebtBytes) {}

  private record Sample(long writes, long usedBytes, long reservedBytes, long liveBytes, long debtBytes) {}

  private final LiveBytes liveBytes;
  private final int copies;
  private final long records;
  private final Runnable requestSample;
  private final AtomicLong writes = new AtomicLong();
  private volatile boolean isClosed;
  private volatile long dueWrites;
  private @Nullable Sample last;
  private int samples;
  private double usedArea;
  private double reservedArea;
  private double liveArea;
  private double debtArea;
  private long ioBytes;
  private long ioAtStartBytes;
  private long ioAtLastWriteBytes;

  /// `requestSample` must lead to a call of [#add] soon, without blocking.
  SpaceMeter(LiveBytes liveBytes, int copies, Runnable requestSample) {
    this.liveBytes = liveBytes;
    this.copies = copies;
    this.records = liveBytes.extent().highRecords();
    this.requestSample = requestSample;
  }

  @Override
  public void onStarted(Operation operation) {}

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    if (isClosed || operation.type() == OperationType.READ || operation.type() == OperationType.SCAN) {
      return;
    }
    long count = writes.incrementAndGet();
    if (count >= dueWrites) {
      dueWrites = count + Math.max(records, count) / SAMPLES;
      requestSample.run();
    }
  }

  /// Takes in the present counters of all nodes; the first call must precede the first write.
  void add(List<NodeSample> nodes) {
    long reserved = 0;
    long used = 0;
    ioBytes = 0;
    for (NodeSample node : nodes) {
      LedgerSnapshot.Lengths lengths = node.ledger().space().live().plus(node.ledger().space().pinned());
      reserved += Math.max(0, lengths.allocatedBytes() - lengths.issuedBytes());
      used += node.usedBytes();
      for (LedgerSnapshot.Row row : node.ledger().rows()) {
        ioBytes += row.issuedBytes() + (row.purpose().kind() == IoPurpose.Kind.REORGANISE ? row.transferredBytes() : 0);
      }
    }
    Sample now = new Sample(writes.get(), used, reserved, liveBytes(), Overheads.debt(nodes));
    // An external store may not have answered at the start.
    Sample before = last == null ? new Sample(0, used, now.reservedBytes, now.liveBytes, 0) : last;
    double halfWidth = (now.writes - before.writes) / 2.0;
    usedArea += halfWidth * (before.usedBytes + now.usedBytes);
    reservedArea += halfWidth * (before.reservedBytes + now.reservedBytes);
    liveArea += halfWidth * (before.liveBytes + now.liveBytes);
    debtArea += halfWidth * (before.debtBytes + now.debtBytes);
    if (last == null) {
      ioAtStartBytes = ioBytes;
    }
    if (halfWidth > 0 || last == null) {
      ioAtLastWriteBytes = ioBytes;
    }
    samples++;
    last = now;
  }

  /// The live bytes of all copies, now.
  long liveBytes() {
    return copies * liveBytes.extent().highBytes();
  }

  /// Ends the window; null without a sample. The mean of a window without writes is its last sample.
  @Nullable Result close() {
    isClosed = true;
    if (last == null) {
      return null;
    }
    SampledSpace space = last.writes == 0
        ? new SampledSpace(samples, last.usedBytes, last.reservedBytes, last.liveBytes)
        : new SampledSpace(samples, usedArea / last.writes, reservedArea / last.writes, liveArea / last.writes);
    return new Result(space, ioBytes - ioAtLastWriteBytes, ioBytes - ioAtStartBytes, debtArea / Math.max(1, last.writes));
  }
}
