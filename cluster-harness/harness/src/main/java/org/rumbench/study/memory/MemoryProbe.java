package org.rumbench.study.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.rumbench.engine.EngineMetrics;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.store.MemoryBudget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.Timeline;
import org.rumbench.result.TimelineRow;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Records the memory of the fullest node, and runs the read-only phase.
final class MemoryProbe implements Probe {
  static final String BUDGET = "budgetBytes";
  static final String NODES = "nodes";
  static final String PEAK = "peakBytes";
  static final String MEMTABLES = "memtableBytes";
  static final String INDEXES = "indexAndFilterBytes";
  static final String KEY_DIRECTORY = "keyDirectoryBytes";
  static final String CACHE = "cacheBytes";
  static final String GETS = "engineGets";
  static final String FILE_READS = "fileReads";
  /// File bytes read while the store settled after the last phase, if that phase ends so.
  static final String SETTLE_READS = "settleReadBytes";

  private final StudyContext context;
  private final long budgetBytes;
  private final int nodes;
  private final Map<String, Double> observations = new TreeMap<>();
  private List<NodeSample> beforeReads = List.of();
  /// The counters at the end of the latest phase, if the store then settles.
  private Optional<List<NodeSample>> beforeSettle = Optional.empty();
  private long peakBytes;
  /// Of the fullest node when the first measured phase begins; negative until then.
  private long startBytes = -1;

  MemoryProbe(StudyContext context) {
    this.context = context;
    this.budgetBytes = MemoryBudget.bytes(context.settings());
    this.nodes = context.settings().target().isBare() ? 1 : context.settings().intOf("cluster.nodes");
    observe(BUDGET, budgetBytes);
    observe(NODES, nodes);
  }

  private boolean isReadOnly(String phase) {
    return phase.equals(MemoryStudy.READ_ONLY_PHASE.in(context.settings()));
  }

  @Override
  public void beforePhase(String phase) {
    if (startBytes < 0) {
      startBytes =
          context.target().sample().stream().mapToLong(node -> node.metrics().memory().totalBytes()).max().orElse(0);
    }
    if (isReadOnly(phase)) {
      context.driver().setReadOnly(true);
      beforeReads = context.target().sample();
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    List<NodeSample> now = context.target().sample();
    boolean settles = context.settings().booleanOf(result.phase().name() + PhasePlan.SETTLE);
    beforeSettle = settles ? Optional.of(now) : Optional.empty();
    if (isReadOnly(result.phase().name())) {
      context.driver().setReadOnly(false);
      observeGrowth(GETS, now, node -> node.metrics().reads().pointReads());
      observeGrowth(FILE_READS, now, node -> node.ledger().row(IoPurpose.USER_READ).readCalls());
    }
    now.stream().map(node -> node.metrics().memory()).max(Comparator.comparingLong(EngineMetrics.Memory::totalBytes))
        .ifPresent(memory -> {
          peakBytes = Math.max(peakBytes, memory.totalBytes());
          if (!observations.containsKey(CACHE)) {
            observe(MEMTABLES, memory.memtableBytes());
            observe(INDEXES, memory.indexBytes() + memory.filterBytes());
            observe(KEY_DIRECTORY, memory.keyDirectoryBytes());
            observe(CACHE, memory.cacheBytes());
          }
        });
  }

  @Override
  public void afterSettle(List<NodeSample> settled) {
    // A simulation has no count of the kernel to compare with.
    beforeSettle.filter(_ -> !context.settings().target().hasVirtualTime())
        .ifPresent(before -> observe(SETTLE_READS, readBytes(context.target().sample()) - readBytes(before)));
  }

  private static long readBytes(List<NodeSample> samples) {
    return samples.stream().flatMap(node -> node.ledger().rows().stream())
        .mapToLong(LedgerSnapshot.Row::transferredBytes).sum();
  }

  private void observeGrowth(String key, List<NodeSample> now, ToLongFunction<NodeSample> counter) {
    observe(key, now.stream().mapToLong(counter).sum() - beforeReads.stream().mapToLong(counter).sum());
  }

  private void observe(String key, long value) {
    observations.put(key, (double) value);
  }

  /// The timeline has the sum over all nodes, so within a phase only their mean is known.
  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    for (TimelineRow row : timeline) {
      peakBytes = Math.max(peakBytes, Timeline.orZero(row.memoryBytes()) / nodes);
    }
    observe(PEAK, peakBytes);
    if (peakBytes <= budgetBytes) {
      return cell;
    }
    List<Mark> marks = new ArrayList<>(cell.marks());
    String need = String.format(Locale.ROOT, "a node needed %.2f MiB of memory with a budget of %d MiB",
        peakBytes / MemoryStudy.MIB, budgetBytes >> 20);
    marks.add(hasFittedInWarmUp(cell, timeline)
        ? new Mark(MarkKind.OVER_BUDGET, MarkCause.AFTER_WARM_UP,
            need + ", after the amplification phase; its later results used that extra memory")
        : new Mark(MarkKind.OVER_BUDGET, need + "; its other results used that extra memory"));
    return cell.withMarks(marks);
  }

  /// Timed phases insert as many keys as the machine allows, which must not cast doubt on what the warm-up counted.
  private boolean hasFittedInWarmUp(Cell cell, List<TimelineRow> timeline) {
    return cell.phase(Phase.WARM_UP).isPresent() && startBytes >= 0 && startBytes <= budgetBytes
        && timeline.stream().filter(row -> row.phase().equals(Phase.LOAD) || row.phase().equals(Phase.WARM_UP))
            .allMatch(row -> Timeline.orZero(row.memoryBytes()) / nodes <= budgetBytes);
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
