package org.rumbench.harness.cell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.machine.GcPauses;
import org.rumbench.harness.targets.CellTime;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.MeasuredTarget;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.SpaceUse;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.LedgerSnapshot;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.OperationObserver;

/// Looks at all counters ten times a second (less often where that costs more) and at the borders of phases, and attributes the
/// differences to seconds.
///
/// Each interval between two looks belongs to the phase that was on and to the second in which it began, so the sums
/// over a phase are exactly the difference of its two borders. [#enter] and [#leave] come from one thread; the looks
/// between come from the cell's time. A [SpaceMeter] asks for further samples, which add only to the peaks of a second.
final class Sampler implements AutoCloseable {
  /// What happened in one second of one phase, operations aside.
  static final class Second {
    final SortedMap<String, Long> writtenBytes = new TreeMap<>();
    long readBytes;
    long peakSpaceBytes;
    private double sumSpaceBytes;
    private long looks;
    long memoryBytes;
    long debtBytes;
    double stallMillis;
    double gcMillis;

    private void lookAtSpace(long bytes) {
      peakSpaceBytes = Math.max(peakSpaceBytes, bytes);
      sumSpaceBytes += bytes;
      looks++;
    }

    /// Mean over its looks.
    double meanSpaceBytes() {
      return sumSpaceBytes / Math.max(1, looks);
    }
  }

  /// A second of a phase.
  record Place(String phase, long second) implements Comparable<Place> {
    @Override
    public int compareTo(Place other) {
      int bySecond = Long.compare(second, other.second);
      return bySecond != 0 ? bySecond : phase.compareTo(other.phase);
    }
  }

  /// A pause of a node's JVM, or of this one if `node` is empty, in seconds since the begin of the cell.
  record GcPause(String phase, String node, double beginSeconds, double endSeconds) {}

  private static final double BORDER_SECONDS = 0.05;

  private final MeasuredTarget target;
  private final CellTime time;
  private final long startNanos;
  private final long startUptimeMillis = GcPauses.uptimeMillis();
  private final SortedMap<Place, Second> seconds = new TreeMap<>();
  private final List<GcPause> pauses = new ArrayList<>();
  private final CellTime.Repetition looks;
  private final NodeLives lives = new NodeLives();
  private List<NodeSample> last = List.of();
  private double lastSeconds;
  private String phase = "";
  private long lastPeriod;
  private @Nullable SpaceMeter meter;
  private boolean isMeanOfPauses;
  private SpacePeaks peaks = new SpacePeaks(false, List.of());
  private List<NodeSample> inserted = List.of();
  private volatile boolean isSpaceDue;

  /// Starts with no phase; `startNanos` is when the cell began.
  Sampler(MeasuredTarget target, CellTime time, long startNanos) {
    this.target = target;
    this.time = time;
    this.startNanos = startNanos;
    this.looks = time.every(target.lookNanos(), startNanos, this::onTick);
  }

  /// Begins a phase and returns the counters at its begin, which are those at the end of the phase before: what
  /// happened between the two belongs to the later one.
  synchronized List<NodeSample> enter(String name) {
    phase = name;
    if (last.isEmpty()) {
      time.takeGcPauses();
      last = lives.add(target.sample());
      target.takeGcPauses();
      lastSeconds = secondsNow();
    }
    return last;
  }

  /// Leaves the time since the end of the last phase out of the next one's rows.
  synchronized void skipIdleTime() {
    lastSeconds = secondsNow();
  }

  /// Ends the phase and returns the counters at its end.
  synchronized List<NodeSample> leave() {
    look(true);
    if (meter != null && !last.isEmpty()) {
      meter.add(last);
    }
    phase = "";
    return last;
  }

  /// The load's inserts have reached all their replicas.
  synchronized void onInserted() {
    inserted = samplePeaks();
  }

  /// Starts to average the space. The driver's operations must go to the result. With `isInPauses`, the mean has only
  /// the samples of [#sampleSpace], of which the first must follow at once; else it starts with the latest look.
  synchronized OperationObserver openSpace(LiveBytes liveBytes, int copies, boolean isInPauses, boolean isGrowing) {
    peaks = new SpacePeaks(isGrowing, inserted);
    isMeanOfPauses = isInPauses;
    meter = new SpaceMeter(liveBytes, copies, () -> {
      isSpaceDue = true;
      looks.wake();
    });
    if (!last.isEmpty() && !isInPauses) {
      meter.add(last);
    }
    return meter;
  }

  /// Ends the average; null if it has ended before.
  synchronized SpaceMeter.@Nullable Result closeSpace() {
    SpaceMeter open = meter;
    meter = null;
    return open == null ? null : open.close();
  }

  /// Samples the space now. Call it where writes stop or resume, so that the time between has no weight.
  synchronized List<NodeSample> sampleSpace() {
    SpaceMeter open = meter;
    if (open == null) {
      return List.of();
    }
    List<NodeSample> now = samplePeaks();
    if (!now.isEmpty()) {
      open.add(now);
    }
    return now;
  }

  /// Returns no sample between two phases, or if a server does not answer.
  synchronized List<NodeSample> samplePeaks() {
    List<NodeSample> now = phase.isEmpty() ? List.of() : target.trySample().map(lives::add).orElse(List.of());
    if (!now.isEmpty()) {
      Second row = row();
      long spaceBytes = now.stream().mapToLong(Sampler::allocated).sum();
      row.peakSpaceBytes = Math.max(row.peakSpaceBytes, spaceBytes);
      meterPeak(now);
      row.memoryBytes = Math.max(row.memoryBytes, now.stream().mapToLong(Sampler::resident).sum());
    }
    return now;
  }

  private void meterPeak(List<NodeSample> nodes) {
    if (meter != null) {
      peaks.add(nodes, meter.liveBytes());
    }
  }

  /// A cell's space with the peaks between [#openSpace] and [#closeSpace].
  synchronized SpaceUse withPeaks(SpaceUse space) {
    return peaks.addedTo(space);
  }

  private synchronized void onTick() {
    if (isSpaceDue) {
      isSpaceDue = false;
      if (isMeanOfPauses) {
        samplePeaks();
      } else {
        sampleSpace();
      }
    }
    long period = (time.loop().nanos() - startNanos) / target.lookNanos();
    if (period != lastPeriod) {
      lastPeriod = period;
      look(false);
    }
  }

  private Second row() {
    return seconds.computeIfAbsent(new Place(phase, (long) (lastSeconds + BORDER_SECONDS)), at -> new Second());
  }

  private synchronized void look(boolean isForced) {
    if (phase.isEmpty() || (!isForced && secondsNow() - lastSeconds < BORDER_SECONDS)) {
      return;
    }
    Optional<List<NodeSample>> sampled = isForced ? Optional.of(target.sample()) : target.trySample();
    if (sampled.isEmpty()) {
      return; // A server does not answer; the next look covers this interval, too.
    }
    List<NodeSample> now = lives.add(sampled.get());
    Second row = row();
    long space = 0;
    long memory = 0;
    row.debtBytes = 0;
    for (NodeWindow window : NodeWindow.between(last, now)) {
      NodeSample to = window.to();
      for (LedgerSnapshot.Row each : window.ledger().rows()) {
        if (each.purpose() != IoPurpose.HARNESS) {
          if (each.issuedBytes() != 0) {
            row.writtenBytes.merge(each.purpose().name(), each.issuedBytes(), Long::sum);
          }
          row.readBytes += each.transferredBytes();
        }
      }
      space += allocated(to);
      memory += resident(to);
      row.debtBytes += to.metrics().debtBytes();
      row.stallMillis += window.stallNanos() / 1e6;
    }
    row.lookAtSpace(space);
    meterPeak(now);
    row.memoryBytes = Math.max(row.memoryBytes, memory);
    for (GcPauses.Pause pause : time.takeGcPauses()) {
      row.gcMillis += pause.endMillis() - pause.beginMillis();
      pauses.add(new GcPause(phase, "", Math.max(0, (pause.beginMillis() - startUptimeMillis) / 1e3),
          Math.max(0, (pause.endMillis() - startUptimeMillis) / 1e3)));
    }
    for (EventLog.Piece pause : target.takeGcPauses()) {
      row.gcMillis += (pause.endNanos() - pause.beginNanos()) / 1e6;
      pauses.add(new GcPause(phase, pause.node(), Math.max(0, (pause.beginNanos() - startNanos) / 1e9),
          Math.max(0, (pause.endNanos() - startNanos) / 1e9)));
    }
    last = now;
    lastSeconds = secondsNow();
  }

  /// Bytes allocated to the files of a node, removed but open ones included.
  static long allocated(NodeSample sample) {
    LedgerSnapshot.Space space = sample.ledger().space();
    return space.live().plus(space.pinned()).allocatedBytes();
  }

  /// Bytes that the engine of a node keeps in memory.
  static long resident(NodeSample sample) {
    return sample.metrics().memory().totalBytes();
  }

  private double secondsNow() {
    return (time.loop().nanos() - startNanos) / 1e9;
  }

  /// All seconds in order.
  synchronized SortedMap<Place, Second> seconds() {
    return seconds;
  }

  /// All pauses of the phases.
  synchronized List<GcPause> pauses() {
    return List.copyOf(pauses);
  }

  @Override
  public void close() {
    looks.close();
  }
}
