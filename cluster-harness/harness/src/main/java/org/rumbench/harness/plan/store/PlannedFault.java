package org.rumbench.harness.plan.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.SettingUnits;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.scenario.Fault;

/// One fault of an experiment: what befalls a node, in which phase, when and for how long. As text it is
/// `kill node=1 at=20 for=20`; in an experiment file it is a map of the same fields, its kind under `kind`.
///
/// @param kind       what it is
/// @param node       whom it befalls
/// @param atSeconds  when it begins, since the begin of the phase
/// @param forSeconds how long it lasts
/// @param phase      name of the phase; null: the last one
/// @param to         for a cut, the other node; [#EVERYBODY], clients too, or [#NODES], all others but no client
/// @param way        for a cut, what does not get through
/// @param amount     how bad it is, for kinds that have a degree
public record PlannedFault(
    Kind kind, int node, double atSeconds, double forSeconds, @Nullable String phase, int to, Way way, long amount) {
  /// What can befall a node.
  public enum Kind {
    /// Its process ends as after `kill -9` and starts again at the end.
    KILL(""),
    /// Its power is off: what was not synced may be lost.
    POWER(""),
    /// Its process stands still.
    PAUSE(""),
    /// Its reads and writes take many times as long.
    SLOW_DISK("times"),
    /// The network between it and others is cut.
    CUT(""),
    /// Its wall clock is off.
    CLOCK("millis");

    private final String degree;

    Kind(String degree) {
      this.degree = degree;
    }

    /// As it is written.
    public String text() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Whether the node's process ends with it.
    public boolean isEndOfLife() {
      return this == KILL || this == POWER;
    }
  }

  /// Which frames a cut stops.
  public enum Way {
    /// All.
    BOTH,
    /// Those from the node.
    OUT,
    /// Those to the node.
    IN
  }

  private static final List<String> FIELDS =
      List.of("kind", "node", "at", "for", "phase", "to", "way", "times", "millis");
  private static final double MOST_SECONDS = 86_400;
  /// A cut from everybody.
  static final int EVERYBODY = -1;
  /// A cut from all other nodes, while its clients still reach the node.
  static final int NODES = -2;
  private static final String NODES_TEXT = "nodes";

  /// Reads its fields; what is wrong is an [IllegalArgumentException] of one line.
  public static PlannedFault of(Map<String, String> written) {
    Map<String, String> fields = new TreeMap<>();
    written.forEach((key, text) -> fields.put(key.toLowerCase(Locale.ROOT), text.strip().toLowerCase(Locale.ROOT)));
    for (String field : fields.keySet()) {
      if (!FIELDS.contains(field)) {
        throw new IllegalArgumentException("unknown field " + field + "; known: " + String.join(", ", FIELDS));
      }
    }
    if (Arrays.stream(PlannedChange.Kind.values()).anyMatch(each -> each.text().equals(fields.get("kind")))) {
      throw new IllegalArgumentException(fields.get("kind") + " belongs under membership");
    }
    Kind kind = choice(Kind.values(), Kind::text, "kind", fields.getOrDefault("kind", ""));
    for (String other : List.of("to", "way", "times", "millis")) {
      boolean isOfCut = other.equals("to") || other.equals("way");
      if (fields.containsKey(other) && (isOfCut ? kind != Kind.CUT : !kind.degree.equals(other))) {
        throw new IllegalArgumentException(kind.text() + " has no " + other);
      }
    }
    PlannedFault fault = new PlannedFault(
        kind, (int) number(fields, "node", 0, Integer.MAX_VALUE), seconds(fields, "at", 0), seconds(fields, "for", 0.001),
        fields.get("phase"), other(fields),
        choice(Way.values(), way -> way.name().toLowerCase(Locale.ROOT), "way", fields.getOrDefault("way", "both")),
        amount(kind, fields));
    if (fault.to == fault.node) {
      throw new IllegalArgumentException("a node cannot be partitioned from itself");
    }
    return fault;
  }

  /// From whom a cut separates the node.
  private static int other(Map<String, String> fields) {
    if (!fields.containsKey("to")) {
      return EVERYBODY;
    }
    return NODES_TEXT.equals(fields.get("to")) ? NODES : (int) number(fields, "to", 0, Integer.MAX_VALUE);
  }

  private static long amount(Kind kind, Map<String, String> fields) {
    return switch (kind) {
      case SLOW_DISK -> number(fields, kind.degree, 1, 1_000_000);
      case CLOCK -> number(fields, kind.degree, -86_400_000, 86_400_000);
      case KILL, POWER, PAUSE, CUT -> 0;
    };
  }

  static <T> T choice(
      T[] values, Function<T, String> text, String field, String written) {
    return Arrays.stream(values).filter(each -> text.apply(each).equals(written)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException(field + " is '" + written + "', but must be one of "
            + Arrays.stream(values).map(text).collect(Collectors.joining(", "))));
  }

  static long number(Map<String, String> fields, String field, long least, long most) {
    String text = fields.getOrDefault(field, "");
    try {
      long number = Long.parseLong(SettingUnits.convert(field, text));
      if (number >= least && number <= most) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw new IllegalArgumentException(
        field + " is '" + text + "', but must be a whole number of at least " + least
            + (most == Integer.MAX_VALUE ? "" : " and at most " + most));
  }

  static double seconds(Map<String, String> fields, String field, double least) {
    String text = fields.getOrDefault(field, "");
    try {
      double number = Double.parseDouble(SettingUnits.convert("seconds", text));
      if (number >= least && number <= MOST_SECONDS) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Refused below.
    }
    throw new IllegalArgumentException(field + " is '" + text + "', but must be seconds, from "
        + (least == 0 ? "0" : Double.toString(least)) + " to " + (long) MOST_SECONDS);
  }

  /// It as one writes it for the last phase.
  public PlannedFault withoutPhase() {
    return inPhase(null);
  }

  PlannedFault inPhase(@Nullable String name) {
    return new PlannedFault(kind, node, atSeconds, forSeconds, name, to, way, amount);
  }

  /// Whether it splits the nodes in two, each part with its clients.
  public boolean isSplit() {
    return kind == Kind.CUT && to == NODES && way == Way.BOTH;
  }

  double endSeconds() {
    return atSeconds + forSeconds;
  }

  boolean overlaps(PlannedFault other) {
    return atSeconds < other.endSeconds() && other.atSeconds < endSeconds();
  }

  /// Whether both cannot be true at once: a dead node cannot pause, and nothing can be bad in the same way twice.
  boolean contradicts(PlannedFault other) {
    boolean isSameLink = (to == other.to || to < 0 || other.to < 0)
        && (way == other.way || way == Way.BOTH || other.way == Way.BOTH);
    return overlaps(other) && node == other.node
        && (kind.isEndOfLife() || other.kind.isEndOfLife() || (kind == other.kind && isSameLink));
  }

  /// It as faults of a schedule that counts from the begin of the phase, in a cluster with these owners.
  public List<Fault> scheduled(List<String> owners) {
    String owner = SimCluster.owner(node);
    return switch (kind) {
      case KILL -> List.of(fault(Fault.Kind.KILL, owner));
      case POWER -> List.of(fault(Fault.Kind.POWER_CUT, owner));
      case PAUSE -> List.of(fault(Fault.Kind.PAUSE, owner));
      case SLOW_DISK -> List.of(fault(Fault.Kind.SLOW_DISK, owner));
      case CLOCK -> List.of(fault(Fault.Kind.WALL_CLOCK, owner));
      case CUT -> {
        List<Fault> cuts = new ArrayList<>();
        for (String other : to < 0 ? owners : List.of(SimCluster.owner(to))) {
          if (!other.equals(owner) && (to != NODES || SimCluster.isNode(other))) {
            cuts.add(switch (way) {
              case BOTH -> fault(Fault.Kind.CUT, owner, other);
              case OUT -> fault(Fault.Kind.CUT_ONE_WAY, owner, other);
              case IN -> fault(Fault.Kind.CUT_ONE_WAY, other, owner);
            });
          }
        }
        yield cuts;
      }
    };
  }

  private Fault fault(Fault.Kind scheduled, String... targets) {
    return new Fault(
        Math.round(atSeconds * 1000), Math.round(endSeconds() * 1000), scheduled, List.of(targets), amount);
  }

  /// As it is written in a setting.
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(kind.text()).append(" node=").append(node);
    text.append(" at=").append(plain(atSeconds)).append(" for=").append(plain(forSeconds));
    if (!kind.degree.isEmpty()) {
      text.append(' ').append(kind.degree).append('=').append(amount);
    }
    if (to != EVERYBODY) {
      text.append(" to=").append(to == NODES ? NODES_TEXT : Integer.toString(to));
    }
    if (way != Way.BOTH) {
      text.append(" way=").append(way.name().toLowerCase(Locale.ROOT));
    }
    return phase == null ? text.toString() : text.append(" phase=").append(phase).toString();
  }

  static String plain(double seconds) {
    return seconds == Math.rint(seconds) ? Long.toString((long) seconds) : Double.toString(seconds);
  }

  /// The fields of a fault written as text.
  public static Map<String, String> fields(String text) {
    List<String> words = Arrays.stream(text.strip().split("\\s+", -1)).toList();
    Map<String, String> fields = new TreeMap<>();
    fields.put("kind", words.getFirst());
    IntStream.range(1, words.size()).mapToObj(words::get).forEach(word -> {
      int equals = word.indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException("'" + word + "' is not a field; write name=value, as in kill node=1 at=20 for=20");
      }
      if (fields.put(word.substring(0, equals), word.substring(equals + 1)) != null) {
        throw new IllegalArgumentException(word.substring(0, equals) + " is given twice");
      }
    });
    return fields;
  }
}
