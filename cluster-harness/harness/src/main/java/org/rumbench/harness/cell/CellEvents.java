package org.rumbench.harness.cell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.targets.EventLog;
import org.rumbench.harness.targets.EventSpill;
import org.rumbench.result.Event;
import org.rumbench.result.EventFile;
import org.rumbench.result.EventKind;
import org.rumbench.result.EventSum;

/// Turns the background work and the pauses of a cell into the events of its record, or into sums and an [EventFile]
/// if they are too many. One owner.
final class CellEvents implements AutoCloseable {
  /// What the record holds: one of the two.
  record Recorded(List<Event> listed, @Nullable List<EventSum> sums) {}

  private final CellRequest order;
  private final EventLog log;
  private final EventSpill spill;
  private final long maxListed;
  private final long startNanos;

  /// `startNanos` is when the cell began.
  CellEvents(CellRequest order, EventLog log, long startNanos) {
    this.order = order;
    this.log = log;
    this.startNanos = startNanos;
    this.maxListed = Settings.MAX_EVENTS.in(order.settings());
    this.spill = new EventSpill(Path.of(order.data()).resolve(".events"));
    log.spillTo(spill, maxListed);
  }

  /// What engines have reported as failed.
  List<String> failures() {
    return log.failures();
  }

  /// Those so far. `phaseAt` names the phase of a second of the cell.
  Recorded record(List<Sampler.GcPause> pauses, DoubleFunction<String> phaseAt) throws IOException {
    List<Event> events = new ArrayList<>();
    log.pieces().forEach(piece -> events.add(event(piece, phaseAt)));
    for (Sampler.GcPause pause : pauses) {
      events.add(new Event(EventKind.GC_PAUSE, pause.phase(), pause.node(), pause.beginSeconds(),
          Math.max(pause.beginSeconds(), pause.endSeconds()), 0, 0));
    }
    events.sort(Comparator.comparingDouble(Event::beginSeconds).thenComparingDouble(Event::endSeconds));
    if (spill.isEmpty() && events.size() <= maxListed) {
      return new Recorded(events, null);
    }
    return new Recorded(List.of(), EventFile.write(Path.of(order.output()), order.id(), sink -> {
      for (Event event : events) {
        sink.accept(event);
      }
      spill.forEach(piece -> sink.accept(event(piece, phaseAt)));
    }));
  }

  private Event event(EventLog.Piece piece, DoubleFunction<String> phaseAt) {
    double begin = Math.max(0, (piece.beginNanos() - startNanos) / 1e9);
    double end = Math.max(begin, (piece.endNanos() - startNanos) / 1e9);
    return new Event(piece.kind(), phaseAt.apply(begin), piece.node(), begin, end, piece.readBytes(),
        piece.writtenBytes(), piece.compaction());
  }

  @Override
  public void close() throws IOException {
    spill.close();
  }
}
