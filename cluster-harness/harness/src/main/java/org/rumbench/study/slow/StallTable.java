package org.rumbench.study.slow;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.harness.plan.sizing.Turns;
import org.rumbench.result.Cell;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.Floor;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Phase;
import org.rumbench.result.PhaseStalls;
import org.rumbench.result.RequestStall;

/// The longest stalls of all designs in order of time, with the dropped rounds and the harness's own events.
final class StallTable {
  /// So many stalls are listed whatever their length.
  private static final int MIN_ROWS = 15;
  private static final int MAX_ROWS = 100;
  private static final long LONG_STALL_NANOS = 50_000_000;

  /// One traced phase of a cell, or of the floor if `cell` is null.
  private record Track(String name, int repeat, Phase phase, PhaseStalls stalls, @Nullable Cell cell) {
    boolean isBeside(Track other) {
      return repeat == other.repeat && phase.name().equals(other.phase.name());
    }

    List<Integer> droppedRounds() {
      return phase.turns() == null ? List.of() : phase.turns().droppedRounds();
    }
  }

  private record Stall(Track track, RequestStall stall) {}

  private record Row(Track track, double seconds, String who, String requests, String millis, String during) {}

  private final List<Track> tracks = new ArrayList<>();

  StallTable(List<CellSummary> summaries, Floor floor) {
    for (CellSummary summary : summaries) {
      for (Cell cell : summary.cells()) {
        cell.phases().forEach(phase -> addTrack(summary.name(), cell.repeat(), phase, cell));
      }
    }
    // Only in turns does the floor share the time of the designs.
    Objects.requireNonNullElse(floor.phases(), List.<Phase>of()).stream()
        .filter(phase -> phase.turns() != null)
        .forEach(phase -> addTrack(ValueTable.FLOOR_NAME, 1, phase, null));
  }

  private void addTrack(String name, int repeat, Phase phase, @Nullable Cell cell) {
    if (phase.stalls() != null) {
      tracks.add(new Track(name, repeat, phase, phase.stalls(), cell));
    }
  }

  /// The table and its note; nothing for a run that recorded no stalls.
  List<StudyView.Block> blocks() {
    if (tracks.isEmpty()) {
      return List.of();
    }
    String threshold = millis(tracks.getFirst().stalls.thresholdNanos()) + " ms";
    List<Stall> all = tracks.stream()
        .flatMap(track -> track.stalls.longest().stream().map(stall -> new Stall(track, stall)))
        .sorted(Comparator.comparingLong(each -> -each.stall.longestNanos()))
        .toList();
    String dropped = tracks.stream().anyMatch(track -> !track.droppedRounds().isEmpty() && omitsDroppedRounds(track))
        ? " Dropped rounds are not counted."
        : "";
    if (all.isEmpty()) {
      return List.of(new StudyView.Note("No stalls: every traced request took less than " + threshold + "." + dropped));
    }
    long longStalls = all.stream().filter(each -> each.stall.longestNanos() >= LONG_STALL_NANOS).count();
    int listed = Math.min(all.size(), Math.clamp(longStalls, MIN_ROWS, MAX_ROWS));
    String note = "A stall is a period with requests of " + threshold + " or more outstanding. " + omission(all, listed)
        + dropped + " The percentage is the cause's part of the longest request. An overlap with a file call is "
        + "evidence, not proof. Times are since the start of the phase"
        + (tracks.stream().allMatch(track -> track.phase.turns() != null)
            ? "; only designs that took turns in one group share them."
            : "; designs that took no turns ran one after another.");
    return List.of(table(all.subList(0, listed)), new StudyView.Note(note));
  }

  private String omission(List<Stall> all, int listed) {
    long count = tracks.stream().mapToLong(track -> track.stalls.count()).sum();
    if (count == listed) {
      return "All stalls are listed.";
    }
    // A stall that a cell did not store is no longer than any that it did.
    long longestNanos = all.get(Math.min(listed, all.size() - 1)).stall.longestNanos();
    return String.format(Locale.ROOT, "Left out: %,d of %,d stalls, with requests of up to %s ms; the run stores the "
        + "%d longest of each cell and phase.", count - listed, count, millis(longestNanos), StallRecorder.CAPACITY);
  }

  private StudyView.TextRows table(List<Stall> listed) {
    List<Row> rows = new ArrayList<>();
    for (Track track : tracks) {
      if (listed.stream().anyMatch(each -> each.track.isBeside(track))) {
        addDroppedRounds(track, rows);
        addEvents(track, rows);
      }
    }
    listed.forEach(each -> rows.add(row(each.track, each.stall)));
    List<String> phases = tracks.stream().map(track -> track.phase.name()).distinct().toList();
    boolean hasRepeats = tracks.stream().anyMatch(track -> track.repeat > 1);
    rows.sort(Comparator.<Row>comparingInt(row -> row.track.repeat)
        .thenComparingInt(row -> phases.indexOf(row.track.phase.name()))
        .thenComparingDouble(Row::seconds));
    List<List<String>> texts = new ArrayList<>();
    for (Row row : rows) {
      String when = (hasRepeats ? "repeat " + row.track.repeat + ", " : "")
          + (phases.size() > 1 ? row.track.phase.name() + ", " : "")
          + String.format(Locale.ROOT, "%.2f s", row.seconds);
      texts.add(List.of(when, row.who, row.requests, row.millis, row.during));
    }
    return new StudyView.TextRows("The longest stalls" + (phases.size() > 1 ? "" : " in phase " + phases.getFirst()),
        List.of("when", "design", "requests", "longest, ms", "during"), texts, true);
  }

  private Row row(Track track, RequestStall stall) {
    Cell cell = track.cell;
    boolean isSimulated = cell != null && cell.isSimulated();
    boolean hasDisk = isSimulated || (cell != null && !cell.storage().equals("memory"));
    String during = cell != null && cell.hasMark(MarkKind.OWN_COUNTERS)
        ? "unknown: an external engine is not traced"
        : StallText.of(stall, isSimulated, hasDisk);
    boolean isDropped = !omitsDroppedRounds(track)
        && track.droppedRounds().contains((int) (stall.beginSeconds() * 1e9 / Turns.TURN_NANOS));
    return new Row(track, stall.beginSeconds(), track.name, String.format(Locale.ROOT, "%,d", stall.requests()),
        millis(stall.longestNanos()), (isDropped ? "in a dropped round, so in no percentile; " : "") + during);
  }

  /// The floor stores no observations, but was recorded like the designs beside it.
  private boolean omitsDroppedRounds(Track track) {
    return track.cell == null
        ? tracks.stream().anyMatch(other -> other.cell != null && other.isBeside(track) && omitsDroppedRounds(other))
        : SlowRequestStudy.omitsDroppedRounds(track.cell, track.phase.name());
  }

  /// The cells of a group drop the same rounds, so the first of them adds the rows.
  private void addDroppedRounds(Track track, List<Row> rows) {
    List<Integer> rounds = track.droppedRounds();
    List<Track> designs = tracks.stream().filter(other -> other.cell != null && other.isBeside(track)).toList();
    List<Track> group = designs.stream().filter(other -> other.droppedRounds().equals(rounds)).toList();
    if (group.indexOf(track) != 0) {
      return;
    }
    String who = group.size() == designs.size() ? "all" : track.name + " and its group";
    for (int first : rounds) {
      if (!rounds.contains(first - 1)) {
        long count = Stream.iterate(first, rounds::contains, round -> round + 1).count();
        rows.add(eventRow(track, first * Turns.TURN_NANOS / 1e9, who, String.format(Locale.ROOT,
            "dropped until %.2f s: the machine was disturbed", (first + count) * Turns.TURN_NANOS / 1e9)));
      }
    }
  }

  private static void addEvents(Track track, List<Row> rows) {
    if (track.cell == null) {
      rows.add(eventRow(track, track.phase.durationSeconds(), track.name, "harness: the no-op engine's phase ends"));
      return;
    }
    for (Event event : track.cell.events()) {
      boolean isPlanned = event.kind() == EventKind.FAULT || event.kind() == EventKind.MEMBERSHIP;
      if (isPlanned && event.phase().equals(track.phase.name())) {
        double startSeconds = track.phase.beginSeconds();
        rows.add(eventRow(track, event.beginSeconds() - startSeconds, track.name, String.format(Locale.ROOT,
            "harness: planned %s%s until %.2f s", event.kind() == EventKind.FAULT ? "fault" : "membership change",
            event.node().isEmpty() ? "" : " of " + event.node(), event.endSeconds() - startSeconds)));
      }
    }
  }

  private static Row eventRow(Track track, double seconds, String who, String text) {
    return new Row(track, seconds, who, "", "", text);
  }

  static String millis(long nanos) {
    return String.format(Locale.ROOT, "%,.0f", nanos / 1e6);
  }
}
