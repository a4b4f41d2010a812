package org.rumbench.study;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.TimelineRow;

/// The probes of one cell, in the order of their studies' names. One owner.
public final class Probes {
  private final List<Study> studies = Studies.all();
  private final SortedMap<String, Probe> byStudy = new TreeMap<>();

  /// Opens the probe of every study that applies.
  public void open(StudyContext context) {
    studies.forEach(study -> study.open(context).ifPresent(probe -> byStudy.put(study.name(), probe)));
  }

  /// Adds a probe that belongs to no study.
  public void add(Probe probe) {
    byStudy.put(probe.getClass().getSimpleName(), probe);
  }

  /// The open probes.
  public List<Probe> all() {
    return List.copyOf(byStudy.values());
  }

  /// An open probe of another study, for one that builds on it.
  public <P extends Probe> Optional<P> find(Class<P> type) {
    return all().stream().filter(type::isInstance).map(type::cast).findFirst();
  }

  /// Passes the verdict on a turn to every probe.
  public void afterTurn(TurnVerdict verdict) {
    byStudy.values().forEach(probe -> probe.afterTurn(verdict));
  }

  /// The cell with what the probes add to it, and with the result of every study.
  public Cell record(Cell core, List<TimelineRow> timeline) {
    Cell cell = core;
    Map<String, Map<String, Double>> observations = new HashMap<>();
    for (Map.Entry<String, Probe> probe : byStudy.entrySet()) {
      try {
        cell = probe.getValue().amend(cell, timeline);
        observations.put(probe.getKey(), probe.getValue().observations());
      } catch (RuntimeException e) {
        Mark failure = new Mark(MarkKind.FAILED, "study " + probe.getKey() + ": " + e);
        cell = cell.withMarks(Stream.concat(cell.marks().stream(), Stream.of(failure)).toList());
      }
    }
    for (Study study : studies) {
      cell = Studies.withResult(study, cell, observations.getOrDefault(study.name(), Map.of()));
    }
    return cell;
  }
}
