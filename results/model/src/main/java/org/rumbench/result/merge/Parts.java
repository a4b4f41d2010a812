package org.rumbench.result.merge;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.result.Cell;
import org.rumbench.result.DriverShare;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.SharedSettings;
import org.rumbench.result.StoredRun;
import org.rumbench.result.Violation;

/// The parts of one run, one from each driver, in the order of the drivers. What does not belong together is refused with
/// one line, as an [IllegalArgumentException].
final class Parts {
  private static final Pattern SHARE = Pattern.compile("([0-9]{1,4})/([0-9]{1,4})");

  private Parts() {}

  /// Puts the parts in order, after every check that their records allow.
  static List<StoredRun> inOrder(List<StoredRun> given) {
    SortedMap<Integer, StoredRun> byDriver = new TreeMap<>();
    int drivers = 0;
    for (StoredRun run : given) {
      Matcher share = SHARE.matcher(run.record().provenance().configuration().getOrDefault(SharedSettings.SHARE, "1/1"));
      if (!share.matches() || share.group(2).equals("1")) {
        throw new IllegalArgumentException(run.directory() + " is not a part of a shared load; ./rumbench drive makes parts");
      }
      int driver = Integer.parseInt(share.group(1));
      int all = Integer.parseInt(share.group(2));
      if (drivers != 0 && drivers != all) {
        throw new IllegalArgumentException(run.directory() + " is the part of driver " + share.group() + ", but "
            + byDriver.values().iterator().next().directory() + " is one of " + drivers + "; merge the parts of one run");
      }
      drivers = all;
      StoredRun twin = byDriver.put(driver, run);
      if (twin != null) {
        throw new IllegalArgumentException(twin.directory() + " and " + run.directory() + " are both the part of driver "
            + share.group() + "; give each once");
      }
    }
    for (int driver = 1; driver <= drivers; driver++) {
      if (!byDriver.containsKey(driver)) {
        throw new IllegalArgumentException("the part of driver " + driver + "/" + drivers + " is missing; give the parts of all");
      }
    }
    List<StoredRun> parts = List.copyOf(byDriver.values());
    parts.forEach(part -> checkAlike(parts.getFirst(), part));
    parts.forEach(Parts::checkSound);
    parts.getFirst().record().cells().forEach(cell -> checkWhole(parts, cell));
    return parts;
  }

  private static void checkAlike(StoredRun first, StoredRun part) {
    Provenance one = first.record().provenance();
    Provenance other = part.record().provenance();
    SharedSettings.difference(SharedSettings.of(one.configuration()), SharedSettings.of(other.configuration()))
        .ifPresent(difference -> refuse(first, part, "different settings: " + difference));
    if (one.seed() != other.seed()) {
      refuse(first, part, "different seeds: " + one.seed() + " / " + other.seed());
    }
    if (!version(one).equals(version(other))) {
      refuse(first, part, "different versions of the program: " + version(one) + " / " + version(other));
    }
    List<String> cells = first.record().cells().stream().map(Cell::id).toList();
    List<String> others = part.record().cells().stream().map(Cell::id).toList();
    if (!cells.equals(others)) {
      refuse(first, part, "different cells: " + missing(cells, others) + " / " + missing(others, cells));
    }
    for (int i = 0; i < cells.size(); i++) {
      List<String> meetings = meetings(first.record().cells().get(i), part.record().cells().get(i));
      if (meetings.size() > 1) {
        refuse(first, part, "parts of different runs: the drivers of " + cells.get(i) + " did not share a start barrier");
      }
    }
  }

  private static List<String> meetings(Cell cell, Cell other) {
    List<String> meetings = new ArrayList<>();
    for (Cell each : List.of(cell, other)) {
      List<DriverShare> drivers = each.drivers();
      if (drivers != null) {
        drivers.stream().map(DriverShare::meeting).forEach(meetings::add);
      }
    }
    return meetings.stream().distinct().toList();
  }

  private static String missing(List<String> from, List<String> in) {
    List<String> missing = new ArrayList<>(from);
    missing.removeAll(in);
    return missing.isEmpty() ? "none" : String.join(", ", missing);
  }

  private static String version(Provenance provenance) {
    return provenance.commit() + (provenance.isDirty() ? " with changes" : "");
  }

  private static void refuse(StoredRun first, StoredRun part, String reason) {
    throw new IllegalArgumentException(first.directory() + " and " + part.directory() + " have " + reason);
  }

  /// The operations of the drivers must add up to those that one driver would have done.
  private static void checkWhole(List<StoredRun> parts, Cell cell) {
    List<DriverShare> drivers = parts.stream()
        .map(part -> part.record().cell(cell.id()).drivers()).filter(Objects::nonNull).flatMap(List::stream).toList();
    String hash = DriverShare.streamHash(drivers);
    if (drivers.size() == parts.size() && !hash.isEmpty() && !hash.equals(cell.workload().operationStreamHash())) {
      throw new IllegalArgumentException("the operations of the drivers are not those of cell " + cell.id() + ": their hashes "
          + "add up to " + hash + " instead of " + cell.workload().operationStreamHash());
    }
  }

  /// A part that was altered would go on unnoticed in the sums.
  private static void checkSound(StoredRun part) {
    if (RunArchive.isSummary(part.directory())) {
      throw new IllegalArgumentException(part.directory() + " is a summary, without histograms; name the whole part");
    }
    List<Violation> violations = RunChecks.verify(part.directory());
    if (!violations.isEmpty()) {
      throw new IllegalArgumentException(part.directory() + " is corrupt: " + Objects.toString(violations.getFirst()));
    }
  }
}
