package org.rumbench.study.backlog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.TimelineRow;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Samples the backlog during the last phase, on the cell's sampling thread.
final class BacklogProbe implements Probe {
  private final StudyContext context;
  private final String phase;
  private final Map<String, Double> observations = new HashMap<>();
  private final List<Double> backlogMebibytes = new ArrayList<>();
  private CellTime.@Nullable Repetition sampling;

  BacklogProbe(StudyContext context) {
    this.context = context;
    this.phase = context.cell().phases().getLast().name();
  }

  @Override
  public void beforePhase(String name) {
    if (name.equals(phase)) {
      sample();
      sampling = context.time().every(context.target().lookNanos(), context.time().loop().nanos(), this::sample);
    }
  }

  private synchronized void sample() {
    context.target().trySample().orElse(List.of()).stream().mapToLong(node -> node.metrics().debtBytes()).average()
        .ifPresent(bytes -> backlogMebibytes.add(bytes / (1 << 20)));
  }

  @Override
  public void afterPhase(PhaseResult result) {
    if (sampling != null) {
      sampling.close();
      sample();
      conclude();
    }
  }

  private synchronized void conclude() {
    List<Double> secondHalf = backlogMebibytes.subList(backlogMebibytes.size() / 2, backlogMebibytes.size());
    if (!secondHalf.isEmpty()) {
      observations.put(BacklogStudy.START.key(), backlogMebibytes.getFirst());
      observations.put(BacklogStudy.END.key(), backlogMebibytes.getLast());
      observations.put(BacklogStudy.BUSY.key(), 100.0 * secondHalf.stream().filter(each -> each > 0).count() / secondHalf.size());
    }
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    if (observations.getOrDefault(BacklogStudy.BUSY.key(), 0.0) < BacklogStudy.MAX_BUSY_PERCENT) {
      return cell;
    }
    Mark warning = new Mark(MarkKind.NOT_STEADY, MarkCause.BACKLOG, "phase " + phase
        + ": the compaction backlog never cleared in its second half, so its timings leave out deferred work; "
        + "raise the compaction rate limit, or lower the load").inPhase(phase);
    return cell.withMarks(Stream.concat(cell.marks().stream(), Stream.of(warning)).toList());
  }
}
