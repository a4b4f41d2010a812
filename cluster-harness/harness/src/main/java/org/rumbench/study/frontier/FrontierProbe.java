package org.rumbench.study.frontier;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.TimelineRow;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Measures bytes written and mean space over the last phase. The cell's sampling thread takes the samples.
final class FrontierProbe implements Probe {
  /// The most by which the mean space of the phase's halves may differ.
  private static final double MAX_DRIFT = 0.05;

  private final StudyContext context;
  private final Map<String, Double> observations = new HashMap<>();
  private final List<Double> spaceRatios = new ArrayList<>();
  private CellTime.@Nullable Repetition sampling;
  private long writtenAtStartBytes;
  private double drift;

  FrontierProbe(StudyContext context) {
    this.context = context;
  }

  @Override
  public void beforePhase(String phase) {
    if (phase.equals(context.cell().phases().getLast().name())) {
      writtenAtStartBytes = writtenBytes(context.target().sample());
      sampling = context.time().every(context.target().lookNanos(), context.time().loop().nanos(), this::sample);
    }
  }

  private void sample() {
    context.target().trySample().ifPresent(this::addSpaceRatio);
  }

  private synchronized void addSpaceRatio(List<NodeSample> nodes) {
    long usedBytes = nodes.stream().mapToLong(NodeSample::usedBytes).sum();
    long liveBytes = context.driver().liveExtent().highBytes() * copies(nodes);
    if (liveBytes > 0) {
      spaceRatios.add((double) usedBytes / liveBytes);
    }
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (sampling != null) {
      sampling.close();
      sample();
      conclude(result.totals().acknowledgedBytes());
    }
  }

  private synchronized void conclude(long clientBytes) {
    List<NodeSample> nodes = context.target().sample();
    int count = spaceRatios.size();
    observations.put(FrontierStudy.WRITE.key(),
        (writtenBytes(nodes) - writtenAtStartBytes) / ((double) clientBytes * copies(nodes)));
    observations.put(FrontierStudy.SPACE.key(), mean(0, count));
    drift = Math.abs(mean(count / 2, count) / mean(0, count / 2) - 1);
  }

  private double mean(int from, int to) {
    return spaceRatios.subList(from, to).stream().mapToDouble(ratio -> ratio).average().orElse(Double.NaN);
  }

  private static int copies(List<NodeSample> nodes) {
    return nodes.getFirst().writes().replicas();
  }

  private static long writtenBytes(List<NodeSample> nodes) {
    return nodes.stream().flatMap(node -> node.ledger().rows().stream()).filter(row -> row.purpose() != IoPurpose.HARNESS)
        .mapToLong(LedgerSnapshot.Row::issuedBytes).sum();
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    if (cell.lacksWrites()) {
      observations.remove(FrontierStudy.WRITE.key());
    }
    if (drift <= MAX_DRIFT) {
      return cell;
    }
    Mark warning = new Mark(MarkKind.UNSETTLED, MarkCause.DRIFT, String.format(Locale.ROOT,
        "study %s: mean space amplification differs by %.0f %% between the halves of the last phase; "
            + "raise its overwrites",
        FrontierStudy.NAME, 100 * drift)).ofStudy(FrontierStudy.NAME);
    return cell.withMarks(Stream.concat(cell.marks().stream(), Stream.of(warning)).toList());
  }
}
