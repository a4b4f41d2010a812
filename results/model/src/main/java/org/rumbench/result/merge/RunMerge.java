package org.rumbench.result.merge;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.rumbench.result.Cell;
import org.rumbench.result.Floor;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.PendingRun;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.SharedSettings;
import org.rumbench.result.StoredRun;
import org.rumbench.result.TimelineRow;

/// Merges the parts of a run that several drivers made together into one ordinary run.
public final class RunMerge {
  private final List<StoredRun> parts;

  private RunMerge(List<StoredRun> parts) {
    this.parts = parts;
  }

  /// Takes one part from each driver, in any order. What does not belong together is refused with one line, as an
  /// [IllegalArgumentException].
  public static RunMerge of(List<StoredRun> parts) {
    return new RunMerge(Parts.inOrder(parts));
  }

  /// Name of the experiment that they ran.
  public String experiment() {
    return parts.getFirst().record().experiment().name();
  }

  /// Writes everything into an unpublished run directory and saves it there.
  public void write(PendingRun into, String commandLine) throws IOException {
    RunRecord first = parts.getFirst().record();
    List<TimelineRow> timeline = new ArrayList<>();
    List<Cell> cells = new ArrayList<>();
    for (Cell cell : first.cells()) {
      List<CellPart> measured = new ArrayList<>();
      for (StoredRun part : parts) {
        measured.add(new CellPart(measured.size() + 1, part, part.record().cell(cell.id())));
      }
      CellMerge merge = new CellMerge(measured);
      cells.add(merge.merged(into));
      timeline.addAll(merge.timeline());
      // What the store said of its own settings.
      String settings = cell.id() + RunStore.SETTINGS_SUFFIX;
      if (Files.exists(parts.getFirst().directory().resolve(settings))) {
        into.copy(parts.getFirst(), settings);
      }
    }
    String id = String.valueOf(into.target().getFileName());
    into.save(RunRecord.sealed(id, provenance(first.provenance(), commandLine), first.experiment(), floor(into), cells),
        timeline);
  }

  private Provenance provenance(Provenance of, String commandLine) {
    TreeMap<String, String> configuration = new TreeMap<>(of.configuration());
    configuration.put(SharedSettings.SHARE, "1-" + parts.size() + "/" + parts.size());
    String hosts = parts.stream().map(part -> part.record().provenance().host()).distinct().collect(Collectors.joining(", "));
    return new Provenance(of.commit(), of.isDirty(), of.seed(), hosts, of.cpu(), of.cores(), of.memoryBytes(),
        of.kernel(), of.filesystem(), of.javaVersion(), of.jvmFlags(), configuration, of.startTime(), commandLine, of.cache(),
        of.cellOrder(), of.explicitKeys(), of.points(), "");
  }

  /// What the machine of the first driver costs.
  private Floor floor(PendingRun into) throws IOException {
    Floor floor = parts.getFirst().record().floor();
    for (LatencySummary latency : floor.latencies()) {
      into.copy(parts.getFirst(), latency.file());
    }
    return floor;
  }
}
