package org.rumbench.harness.plan.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.workload.TracePhases;

/// The faults that a cell declares, in order of their begin; the setting [#KEY] has them as text, separated by `;`.
///
/// @param faults each with its phase
public record PlannedFaults(List<PlannedFault> faults) {
  /// Key of the setting.
  public static final String KEY = "faults";
  public static final String NONE = "none";
  private static final PlannedFaults EMPTY = new PlannedFaults(List.of());

  /// Sorts them.
  public PlannedFaults {
    faults = faults.stream().sorted(Comparator.comparingDouble(PlannedFault::atSeconds)).toList();
  }

  /// Whether a configuration declares any.
  public static boolean isDeclared(Configuration configuration) {
    return !configuration.text(KEY).strip().equalsIgnoreCase(NONE);
  }

  /// Whether faults are declared, or a study causes its own.
  public static boolean needsInjection(Configuration configuration) {
    return isDeclared(configuration) || StudyPlan.needing(Need.FAULT_INJECTION, configuration).isPresent();
  }

  /// The faults of a configuration whose cells run `phases`; what cannot be is refused with one line.
  public static PlannedFaults of(Configuration configuration, List<PhasePlan> phases) {
    if (!isDeclared(configuration)) {
      return EMPTY;
    }
    PhasePlan.requireAny(phases, KEY);
    List<PlannedFault> faults = new ArrayList<>();
    for (String text : configuration.text(KEY).split(";", -1)) {
      if (text.isBlank()) {
        continue;
      }
      PlannedFault fault;
      try {
        fault = PlannedFault.of(PlannedFault.fields(text));
      } catch (IllegalArgumentException e) {
        throw refused(text.strip(), String.valueOf(e.getMessage()));
      }
      check(fault, configuration, phases);
      faults.add(inPhase(fault, phases));
    }
    for (int i = 0; i < faults.size(); i++) {
      PlannedFault fault = faults.get(i);
      for (PlannedFault other : faults.subList(0, i)) {
        if (Objects.equals(fault.phase(), other.phase()) && fault.contradicts(other)) {
          throw refused(fault.toString(), "it contradicts " + other + ": both happen to node " + fault.node()
              + " at the same time; move one of them");
        }
      }
    }
    if (StoreKeys.hasHomes(configuration) && faults.stream().filter(PlannedFault::isSplit).count() > 1) {
      throw refused(configuration.text(KEY), "there are two partitions, but per-side results are "
          + "counted for only one; remove the others, or change cluster.coordinator");
    }
    return new PlannedFaults(faults);
  }

  /// What to say before a run in which clients on both sides of a split go on writing once it is over; empty if none
  /// do.
  public static String notice(Configuration configuration, List<PhasePlan> phases) {
    if (!isDeclared(configuration) || !StoreKeys.hasHomes(configuration)) {
      return "";
    }
    String last = phases.getLast().name();
    return of(configuration, phases).faults.stream().filter(PlannedFault::isSplit)
        .filter(split -> !last.equals(split.phase()) || split.endSeconds() < configuration.longOf(last + ".seconds"))
        .map(split -> "the workload continues after " + split + ", so overwrites hide what happened to the "
            + "writes of both sides; let the partition end with the last phase")
        .findFirst().orElse("");
  }

  private static PlannedFault inPhase(PlannedFault fault, List<PhasePlan> phases) {
    return fault.phase() != null ? fault : fault.inPhase(phases.getLast().name());
  }

  private static void check(PlannedFault fault, Configuration configuration, List<PhasePlan> phases) {
    String text = fault.toString();
    configuration.target().require(kind -> !kind.isBare(), KEY + ": " + text);
    if (configuration.target().hasNodeProcesses()
        && fault.kind() != PlannedFault.Kind.KILL && fault.kind() != PlannedFault.Kind.PAUSE) {
      throw refused(text, "target=processes supports only kill and pause; set target=embedded or target=simulated");
    }
    if (NodeHosts.isOn(configuration) && fault.kind() == PlannedFault.Kind.PAUSE) {
      throw refused(text, "no signal reaches a node through " + NodeHosts.LAUNCH + "; use kill");
    }
    long nodes = configuration.longOf("cluster.nodes");
    if (fault.node() >= nodes || fault.to() >= nodes) {
      throw refused(text, "there is no node " + Math.max(fault.node(), fault.to()) + "; nodes are 0 to " + (nodes - 1));
    }
    List<String> names = phases.stream().map(PhasePlan::name).toList();
    String phase = fault.phase() == null ? names.getLast() : fault.phase();
    if (!names.contains(phase)) {
      throw refused(text, "there is no phase " + phase + "; known: " + String.join(", ", names));
    }
    long seconds = configuration.longOf(phase + ".seconds");
    if (fault.endSeconds() > seconds) {
      throw refused(text, "phase " + phase + " ends after " + seconds + " s; the fault must end before that");
    }
    if (!TracePhases.isTimed(configuration, phase)) {
      throw refused(text, "phase " + phase + " ends after a number of operations, so a fault cannot be timed; set "
          + TracePhases.timedSetting(configuration, phase));
    }
    String durability = configuration.text("durability");
    if (fault.kind() == PlannedFault.Kind.POWER && !durability.equals("synced")) {
      throw refused(text, "without fsync a power failure loses acknowledged writes; set durability=synced, or use kill");
    }
    if (fault.kind() == PlannedFault.Kind.KILL && durability.equals("none")) {
      throw refused(text, "unlogged writes are lost with the process; set durability=buffered or synced");
    }
    if (fault.kind().isEndOfLife() && configuration.target().isRealCluster()
        && configuration.text("storage").equals("memory")) {
      throw refused(text, "files in memory are lost with the process; set storage=channel");
    }
  }

  private static UserException refused(String fault, String reason) {
    return new UserException(KEY + ": " + fault + ": " + reason);
  }

  /// Those of one phase.
  public List<PlannedFault> of(String phase) {
    return faults.stream().filter(fault -> phase.equals(fault.phase())).toList();
  }
}
