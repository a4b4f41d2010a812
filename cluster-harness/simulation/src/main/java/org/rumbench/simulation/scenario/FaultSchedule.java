package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/// What goes wrong in a run and when, fixed before it begins. As text it has a fault a line, such as
///
/// ```
/// # begin and end in ms, what, whom, how much
/// 1200 3450 power-cut node-2
/// 1500 9000 cut-one-way client-1 node-0
/// 2000 2600 wall-clock node-1 600000
/// ```
///
/// @param faults by beginning
public record FaultSchedule(List<Fault> faults) {
  /// How a line begins in the report of a broken promise; it may be left there.
  private static final String PRINTED = "fault ";

  /// Sorts them.
  public FaultSchedule {
    faults = faults.stream().sorted(Comparator.comparingLong(Fault::beginMillis)).toList();
  }

  /// The schedule in `lines`, among `owners`. Text that is none is an [IllegalArgumentException] whose message begins
  /// with the number of the line. Empty lines and those that begin with `#` say nothing.
  public static FaultSchedule parse(List<String> lines, Set<String> owners) {
    List<Fault> faults = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      line = line.startsWith(PRINTED) ? line.substring(PRINTED.length()).strip() : line;
      if (!line.isEmpty() && !line.startsWith("#")) {
        try {
          faults.add(parse(line, owners));
        } catch (IllegalArgumentException e) {
          throw new IllegalArgumentException("line " + (i + 1) + ": " + e.getMessage(), e);
        }
      }
    }
    return new FaultSchedule(faults);
  }

  private static Fault parse(String line, Set<String> owners) {
    List<String> words = Arrays.asList(line.split("\\s+", -1));
    if (words.size() < 4) {
      throw new IllegalArgumentException("'" + line + "' is not a fault: give start and end in ms, kind and target");
    }
    Fault.Kind kind = Fault.Kind.named(words.get(2)).orElseThrow(() -> new IllegalArgumentException(
        "unknown fault '" + words.get(2) + "'; known: "
            + String.join(", ", Arrays.stream(Fault.Kind.values()).map(Fault.Kind::text).toList())));
    int end = kind.unit().isEmpty() ? words.size() : words.size() - 1;
    List<String> targets = words.subList(3, end);
    for (String target : targets) {
      if (!owners.contains(target) || !kind.canTarget(target)) {
        throw new IllegalArgumentException(
            "'" + target + "' cannot be a target of " + kind.text() + " in this run");
      }
    }
    long amount = end == words.size() ? 0 : number(words.getLast());
    return new Fault(number(words.get(0)), number(words.get(1)), kind, targets, amount);
  }

  private static long number(String word) {
    try {
      return Long.parseLong(word);
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException("'" + word + "' is not an integer", e);
    }
  }

  /// When the last one is mended; 0 without any.
  public long endMillis() {
    return faults.stream().mapToLong(Fault::endMillis).max().orElse(0);
  }

  /// The faults of one kind.
  List<Fault> of(Fault.Kind kind) {
    return faults.stream().filter(fault -> fault.kind() == kind).toList();
  }

  /// How far versions can be ahead of right clocks because of these faults.
  long aheadMillis() {
    return of(Fault.Kind.WALL_CLOCK).stream().mapToLong(fault -> Math.max(0, fault.amount())).sum();
  }

  /// Whether anything keeps messages from arriving or being read in time.
  boolean holdsMessagesBack() {
    return faults.stream().anyMatch(fault -> switch (fault.kind()) {
      case PAUSE, ISOLATE, CUT, CUT_ONE_WAY, CLOG, PARTITION -> true;
      default -> false;
    });
  }

  /// A line each, as [#parse] reads them.
  public List<String> lines() {
    return faults.stream().map(Fault::toString).toList();
  }
}
