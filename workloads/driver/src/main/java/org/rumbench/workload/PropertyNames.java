package org.rumbench.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// The names in a workload file that nothing here reads: a slip of the pen is refused, what another tool's run is steered
/// by is named with the setting that does it here, and what only says how that tool reports is passed over.
final class PropertyNames {
  /// What YCSB is steered by, and the end of the setting of a phase that does the same.
  private static final Map<String, String> OF_PHASE =
      new TreeMap<>(Map.of("operationcount", "operations", "target", "rate", "maxexecutiontime", "seconds"));

  /// Properties of YCSB's forks and ports, without their underscores, and what does the same here.
  private static final Map<String, String> OF_FORKS = Map.of(
      "keylength", "--key-bytes",
      "keysize", "--key-bytes",
      "valuelength", "--value-bytes",
      "valuesize", "--value-bytes",
      "fieldlendist", "fieldlengthdistribution",
      "compressibility", "--compression",
      "compressionratio", "--compression");

  private static final String OPERATIONS = "operationcount";
  private static final String SHARE = "proportion";
  private static final String WHOLE_READS = "readallfields";

  /// How YCSB and its relatives name tables, report and measure.
  private static final Set<String> SILENT =
      Set.of("table", "measurementtype", "exporter", "dataintegrity", WHOLE_READS, "readallfieldsbyname",
          "fieldnameprefix", "reportlatencyforeacherror", "latencytrackederrors",
          "core_workload_insertion_retry_interval");

  private static final List<String> SILENT_FAMILIES =
      List.of("measurement.", "hdrhistogram.", "histogram.", "timeseries.", "status.");

  private PropertyNames() {}

  /// Refuses a name that is meant to be one of `used`, or a share of operations that there are none of; gives the reason.
  static Optional<String> slip(String name, Set<String> used) {
    Set<String> known = new TreeSet<>(used);
    known.addAll(OF_PHASE.keySet());
    known.add("threadcount"); // The harness reads it.
    if (known.contains(name) || isSilent(name)) {
      return Optional.empty();
    }
    String likely =
        Likely.of(name, known, Math.min(2, name.length() / 5)).map(word -> "; did you mean " + word + "?").orElse("");
    if (name.endsWith(SHARE)) {
      return Optional.of("names an unknown operation" + likely);
    }
    return likely.isEmpty() ? Optional.empty() : Optional.of("is unknown" + likely);
  }

  /// Whether it gives the proportion 0 to an operation that only other tools have, and is not a typo of one of `used`.
  static boolean isUnusedOperation(String name, String value, Set<String> used) {
    return name.endsWith(SHARE) && !used.contains(name) && value.strip().matches("0(\\.0*)?")
        && Likely.of(name, used, 2).isEmpty();
  }

  /// Whether nobody expects it to change what is measured.
  static boolean isSilent(String name) {
    return SILENT.contains(name) || SILENT_FAMILIES.stream().anyMatch(name::startsWith);
  }

  /// Whether records would be read in part, which is not done here.
  static boolean asksForPartialReads(String name, String value) {
    return name.equals(WHOLE_READS) && value.strip().equalsIgnoreCase("false");
  }

  /// What is to be said of properties without an effect, for a run whose last phase is `phase`; empty without
  /// any. With `reservesRanks`, `operationcount` has an effect, but not the expected one.
  static String notice(List<String> names, String phase, boolean reservesRanks) {
    if (reservesRanks && names.contains(OPERATIONS)) {
      String others = notice(names.stream().filter(name -> !name.equals(OPERATIONS)).toList(), phase, false);
      return others + (others.isEmpty() ? "" : "; ") + OPERATIONS + " only reserves ranks of the key distribution for "
          + "inserts, as in YCSB" + (phase.isEmpty() ? "" : "; use " + phase + ".operations to end a phase");
    }
    if (names.isEmpty()) {
      return "";
    }
    List<String> instead = new ArrayList<>();
    for (String name : names) {
      String setting = OF_PHASE.get(name);
      if (setting != null && !phase.isEmpty()) {
        instead.add(phase + "." + setting + " for " + name);
      }
      String option = OF_FORKS.get(name.replace("_", ""));
      if (option != null) {
        instead.add(option + " for " + name);
      }
    }
    List<String> levels = names.stream().filter(KnownProperties::isConsistencyLevel).toList();
    if (!levels.isEmpty()) {
      instead.add("cluster.level for " + String.join(" and ", levels));
    }
    return String.join(", ", names) + (names.size() == 1 ? " has" : " have") + " no effect here"
        + (instead.isEmpty() ? "" : "; use " + String.join(", ", instead))
        + (names.contains(WHOLE_READS) ? "; records are always read whole" : "");
  }
}
