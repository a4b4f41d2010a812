package org.rumbench.study.parity;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.cell.TimingWarnings;
import org.rumbench.harness.outside.Targets;
import org.rumbench.harness.processes.ProcessTarget;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.harness.targets.OutsideStore;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Observes flushes and space during the warm-up, and JIT compilation during the measured phases.
final class ParityProbe implements Probe {
  static final String FLUSHES = "flushesPerNode";
  static final String FLUSHED_BYTES = "flushedBytesPerNode";
  static final String SPACE_BYTES = "meanSpaceBytesPerNode";
  static final String JIT_SHARE = "jitShare";

  private final StudyContext context;
  private final boolean isReported;
  private final Map<String, Double> observations = new HashMap<>();
  private final DoubleSummaryStatistics spaceBytes = new DoubleSummaryStatistics();
  private final List<Mark> warnings = new ArrayList<>();
  private List<NodeSample> loaded = List.of();
  private long[] startJitMillis = {};
  private @Nullable TableSpace tables;
  private CellTime.@Nullable Repetition tableSampling;
  private long startNanos;
  private String phase = "";

  ParityProbe(StudyContext context, boolean isReported) {
    this.context = context;
    this.isReported = isReported;
  }

  @Override
  public void afterSlice(String name) {
    List<NodeSample> nodes = context.target().sample();
    if (name.equals(Phase.LOAD)) {
      loaded = nodes;
      if (isReported && tables == null && ParityStudy.TABLE_SPACE.in(context.settings())
          && TableSpace.isTree(nodes)) {
        sampleTables();
      }
      return;
    }
    if (tables != null) {
      tables.onSettled(nodes);
      tables.putInto(observations);
    }
    observations.put(FLUSHES, sinceLoad(nodes, node -> node.metrics().work().flushes()));
    observations.put(FLUSHED_BYTES, sinceLoad(nodes, node -> node.ledger().row(IoPurpose.FLUSH).issuedBytes()));
    spaceBytes.accept(mean(nodes, node -> {
      LedgerSnapshot.Space space = node.ledger().space();
      return space.live().plus(space.pinned()).allocatedBytes();
    }));
    observations.put(SPACE_BYTES, spaceBytes.getAverage());
  }

  private void sampleTables() {
    TableSpace space = new TableSpace(loaded);
    tables = space;
    tableSampling = context.time().every(context.target().lookNanos(), context.time().loop().nanos(),
        () -> context.target().trySample().ifPresent(space::add));
  }

  /// Not measured if a node has restarted, which resets its counters.
  private double sinceLoad(List<NodeSample> nodes, ToLongFunction<NodeSample> counter) {
    return nodes.stream().map(NodeSample::life).toList().equals(loaded.stream().map(NodeSample::life).toList())
        ? mean(nodes, counter) - mean(loaded, counter)
        : Double.NaN;
  }

  private static double mean(List<NodeSample> nodes, ToLongFunction<NodeSample> counter) {
    return nodes.stream().mapToLong(counter).average().orElse(Double.NaN);
  }

  @Override
  public void beforePhase(String name) {
    endTableSampling();
    phase = name;
    startNanos = context.time().loop().nanos();
    startJitMillis = jitMillis();
  }

  /// A cell may have no measured phase.
  @Override
  public void afterSettle(List<NodeSample> nodes) {
    endTableSampling();
  }

  private void endTableSampling() {
    if (tableSampling != null) {
      tableSampling.close();
      tableSampling = null;
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    long[] endMillis = jitMillis();
    double elapsedMillis = (context.time().loop().nanos() - startNanos) / 1e6;
    IntStream.range(0, Math.min(endMillis.length, startJitMillis.length))
        // A counter that fell belongs to a restarted server.
        .mapToLong(i -> endMillis[i] < startJitMillis[i] ? endMillis[i] : endMillis[i] - startJitMillis[i])
        .max().ifPresent(millis -> onJitShare(millis / elapsedMillis));
  }

  private void onJitShare(double share) {
    observations.merge(JIT_SHARE, share, Math::max);
    // The kernel's counts do not cover servers that run elsewhere. Their CPU time is taken to be that of one core.
    if (!Targets.isStoredHere(context.settings())) {
      TimingWarnings.coldJvm(phase, share, context.settings(), context.cell().script()).ifPresent(warnings::add);
    }
  }

  /// One value per JVM that runs the store; none in simulated time.
  private long[] jitMillis() {
    if (context.target() instanceof OutsideStore store) {
      return store.jitMillis();
    }
    if (context.target() instanceof ProcessTarget processes) {
      return processes.jitMillis();
    }
    CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
    return compiler == null || context.settings().target().hasVirtualTime()
        ? new long[0]
        : new long[] {compiler.getTotalCompilationTime()};
  }

  @Override
  public Map<String, Double> observations() {
    return isReported ? observations : Map.of();
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    return cell.withMarks(Stream.concat(cell.marks().stream(), warnings.stream()).toList());
  }
}
