package org.rumbench.study.device;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.machine.EmulatedDisks;
import org.rumbench.harness.machine.EmulatedDisks.Counter;
import org.rumbench.harness.targets.DiskTime;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationGroup;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.study.Probe;
import org.rumbench.study.StudyContext;
import org.rumbench.workload.PhaseResult;

/// Records the utilization of the emulated disks in each phase, and has each phase audited.
final class EmulationProbe implements Probe {
  private final StudyContext context;
  private final EmulatedDisks disks;
  private final Map<String, Double> observations = new TreeMap<>();
  private final List<Mark> marks = new ArrayList<>();
  private @Nullable Sample first;
  private Sample before;
  private Optional<String> bypass = Optional.empty();

  private record Sample(long nanos, DiskTime used, EmulationAudit counts) {}

  EmulationProbe(StudyContext context, EmulatedDisks disks) {
    this.context = context;
    this.disks = disks;
    this.before = sample();
    observations.putAll(Assumptions.of(context.settings()));
  }

  @Override
  public void beforePhase(String phase) {
    before = sample();
    first = Objects.requireNonNullElse(first, before);
  }

  @Override
  public void afterPhase(PhaseResult result) {
    String phase = result.phase().name();
    Sample after = sample();
    int count = after.used.diskCount();
    long diskNanos = count * (after.nanos - before.nanos);
    observations.put(phase + "." + DeviceProbe.BUSY_NANOS, after.used.since(before.used).totalNanos());
    observations.put(phase + "." + DeviceProbe.DEVICE_NANOS, (double) diskNanos);
    after.counts.since(before.counts).slowHost(diskNanos).ifPresent(reason -> marks.add(
        new Mark(MarkKind.DISTURBED, MarkCause.SLOW_HOST, "phase " + phase + ": " + reason).inPhase(phase)));
    // An engine may count a compaction only at its end, in a later phase.
    bypass = after.counts.mapping(count).or(after.counts.since(Objects.requireNonNull(first).counts)::bypass);
  }

  private Sample sample() {
    DiskTime used = DiskTime.of(disks);
    List<LedgerSnapshot.Row> rows =
        context.target().sample().stream().flatMap(node -> node.ledger().rows().stream()).toList();
    return new Sample(context.time().loop().nanos(), used, new EmulationAudit(
        Stream.of(Counter.values()).collect(Collectors.toMap(counter -> counter, disks::total)),
        rows.stream().mapToLong(LedgerSnapshot.Row::requestedBytes).sum(),
        rows.stream().mapToLong(LedgerSnapshot.Row::issuedBytes).sum()));
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    List<Mark> all = new ArrayList<>(cell.marks());
    all.addAll(marks);
    boolean hasUnseenWrites = cell.marks().stream()
        .anyMatch(mark -> mark.cause() == MarkCause.BYPASSED_COUNTER || mark.cause() == MarkCause.UNCOUNTED_FILES);
    bypass.or(() -> Optional.of("its writes were not counted").filter(_ -> hasUnseenWrites))
        .or(() -> Optional.of("it never read directly").filter(_ -> mayHaveUnseenReads(cell)))
        .ifPresent(reason -> all.add(new Mark(MarkKind.CACHED_READS,
            "the engine bypassed the emulated disk, so its timings are not compared: " + reason)));
    return cell.withMarks(all);
  }

  /// The counts of an external engine may be the kernel's, which also miss the reads of io_uring.
  private boolean mayHaveUnseenReads(Cell cell) {
    return disks.total(Counter.READ_BYTES) == 0
        && cell.hasMark(MarkKind.OWN_COUNTERS)
        && cell.phases().stream().filter(Phase::isMeasured).flatMap(phase -> phase.operations().stream())
            .anyMatch(count -> OperationGroup.READS.operations().contains(count.operation()) && count.ok() > 0);
  }
}
