package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.rumbench.harness.plan.method.CellScript;
import org.rumbench.harness.plan.method.CellScript.Kind;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.BlockInterval;
import org.rumbench.result.DiskReads;
import org.rumbench.result.LedgerRow;
import org.rumbench.result.LedgerSection;
import org.rumbench.result.Phase;
import org.rumbench.result.RollUp;
import org.rumbench.result.SteadyWindow;
import org.rumbench.result.Trend;
import org.rumbench.result.WindowBlock;
import org.rumbench.storage.IoPurpose;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationObserver;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.Request;

/// Turns the samples of the counted operations into the blocks of a steady window. One owner.
final class WindowRecorder implements OperationObserver {
  private final long samplesPerBlock;
  private final List<NodeSample> begin;
  private final LongSupplier liveBytes;
  private final DiskReadCounter diskReads;
  private final List<WindowBlock> blocks = new ArrayList<>();
  private final BitSet writtenRecords = new BitSet();
  private OpenBlock open;

  /// `begin` has the counters at the start of the window, and `liveBytes` counts every copy.
  WindowRecorder(long samplesPerBlock, List<NodeSample> begin, LongSupplier liveBytes, DiskReadCounter diskReads) {
    this.samplesPerBlock = samplesPerBlock;
    this.begin = begin;
    this.liveBytes = liveBytes;
    this.diskReads = diskReads;
    this.open = new OpenBlock(begin);
  }

  @Override
  public void onStarted(Operation operation) {}

  @Override
  public void onEnded(Operation operation, OperationOutcome outcome) {
    if (blocks.size() < BlockInterval.BLOCKS && operation.request() == Request.PUT) {
      writtenRecords.set((int) operation.keyNumber());
    }
  }

  /// `nodes` is empty if one did not answer, which leaves the window incomplete.
  void add(List<NodeSample> nodes) {
    if (!nodes.isEmpty()) {
      open.add(nodes);
    }
    if (open.samples == samplesPerBlock) {
      blocks.add(open.close(nodes));
      open = new OpenBlock(nodes);
    }
  }

  /// Empty if it is incomplete or nothing was written. `pointReads` are those of the whole warm-up.
  Optional<SteadyWindow> window(CellScript script, long pointReads) {
    if (blocks.size() < BlockInterval.BLOCKS || blocks.stream().allMatch(each -> each.clientBytes().rise() <= 0)) {
      return Optional.empty();
    }
    double writtenRatio = writtenRecords.cardinality() / (double) script.records();
    return Optional.of(SteadyWindow.of(script.overwrites(Kind.AGEING, Kind.PRECONDITIONING),
        script.overwrites(Kind.COUNTED), writtenRatio, blocks, pointReads));
  }

  private final class OpenBlock {
    private final List<NodeSample> first;
    private final Optional<DiskReads> diskReadsBefore = diskReads.counted();
    private final Trend.Fit client = new Trend.Fit(samplesPerBlock);
    private final Map<String, Trend.Fit> written = new TreeMap<>();
    private final Trend.Fit backgroundRead = new Trend.Fit(samplesPerBlock);
    private final Trend.Fit used = new Trend.Fit(samplesPerBlock);
    private final Trend.Fit live = new Trend.Fit(samplesPerBlock);
    private long samples;

    OpenBlock(List<NodeSample> first) {
      this.first = first;
    }

    void add(List<NodeSample> nodes) {
      for (NodeWindow node : NodeWindow.between(begin, nodes)) {
        LedgerSection section = LedgerWindows.ofEngine(node, Phase.WARM_UP);
        long clientBytes = Objects.requireNonNullElse(section.clientBytes(), 0L);
        client.add(samples, (double) clientBytes);
        used.add(samples, (double) node.to().usedBytes());
        section.rows().forEach(this::addRow);
      }
      live.add(samples, (double) liveBytes.getAsLong());
      samples++;
    }

    private void addRow(LedgerRow row) {
      if (row.writtenIssuedBytes() > 0) {
        written.computeIfAbsent(row.purpose(), _ -> new Trend.Fit(samplesPerBlock))
            .add(samples, (double) row.writtenIssuedBytes());
      }
      if (row.rollUp() == RollUp.REORGANISE) {
        backgroundRead.add(samples, (double) row.readTransferredBytes());
      }
    }

    WindowBlock close(List<NodeSample> last) {
      long pointReads = 0;
      long fileReads = 0;
      for (NodeWindow node : NodeWindow.between(first, last)) {
        pointReads += node.to().metrics().reads().pointReads() - node.from().metrics().reads().pointReads();
        fileReads += node.ledger().row(IoPurpose.USER_READ).readCalls();
      }
      SortedMap<String, Trend> purposes = new TreeMap<>();
      written.forEach((purpose, fit) -> purposes.put(purpose, fit.trend()));
      Optional<Long> ofDisks =
          diskReadsBefore.flatMap(before -> diskReads.counted().map(now -> now.since(before).ofGets()));
      return new WindowBlock(client.trend(), purposes, backgroundRead.trend(), used.trend(), live.trend(), pointReads,
          fileReads, ofDisks.orElse(null));
    }
  }
}
