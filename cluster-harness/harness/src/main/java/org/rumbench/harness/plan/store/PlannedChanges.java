package org.rumbench.harness.plan.store;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.membership.Site;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.harness.plan.workload.TracePhases;

/// Reads the membership events of a cell, and rehearses them on a partition table so that the plan refuses what the
/// cluster would refuse.
public final class PlannedChanges {
  /// Key of the events, separated by `;`.
  public static final String KEY = "membership";

  private final Configuration settings;
  private final Replication replication;
  private final List<Member> members = new ArrayList<>();
  private int[][] table;
  private int nextId;
  /// The node that has lost its disk and is still a member; -1 if there is none.
  private int lostId = -1;

  /// A rehearsal that starts with the initial nodes; refuses settings under which members cannot change.
  public PlannedChanges(Configuration settings) {
    this.settings = settings;
    String key = StudyPlan.needing(Need.MEMBERSHIP_CHANGES, settings).map(Key::name).orElse(KEY);
    settings.target().require(TargetKind::controlsNodes, key);
    if (StoreKeys.hasHomes(settings)) {
      throw new UserException(key + " is set, but clients are tied to the initial nodes; change cluster.coordinator");
    }
    replication = TopologySettings.replication(settings);
    while (nextId < settings.intOf("cluster.nodes")) {
      members.add(newMember(TopologySettings.siteOf(settings, nextId)));
    }
    table = Placement.initial(members, settings.intOf("cluster.virtualNodes"), replication);
  }

  /// Whether the settings list events.
  public static boolean isDeclared(Configuration settings) {
    return !settings.texts().getOrDefault(KEY, PlannedFaults.NONE).equalsIgnoreCase(PlannedFaults.NONE);
  }

  /// Whether members may change, by listed events or by a study.
  public static boolean mayChange(Configuration settings) {
    return isDeclared(settings) || StudyPlan.needing(Need.MEMBERSHIP_CHANGES, settings).isPresent();
  }

  /// The listed events in their order, each with its phase.
  public static List<PlannedChange> of(Configuration settings, List<PhasePlan> phases) {
    if (!isDeclared(settings)) {
      return List.of();
    }
    PhasePlan.requireAny(phases, KEY);
    PlannedChanges rehearsal = new PlannedChanges(settings);
    List<String> names = phases.stream().map(PhasePlan::name).toList();
    List<PlannedChange> changes = Stream.of(settings.text(KEY).split(";", -1)).filter(text -> !text.isBlank())
        .map(text -> parse(text.strip(), settings, names))
        .sorted(Comparator.comparingInt((PlannedChange change) -> names.indexOf(change.phase()))
            .thenComparingDouble(PlannedChange::atSeconds))
        .toList();
    List<PlannedFault> faults = PlannedFaults.of(settings, phases).faults();
    for (int i = 0; i < changes.size(); i++) {
      PlannedChange change = changes.get(i);
      try {
        rehearsal.apply(change);
        require(rehearsal.lostId < 0 || (i + 1 < changes.size() && changes.get(i + 1).phase().equals(change.phase())),
            "the node can never return; follow it with replace or leave in the same phase");
        faults.forEach(fault -> require(change.kind() == PlannedChange.Kind.JOIN || fault.node() != change.node(),
            "that node also has the fault " + fault + "; choose another node for one of them"));
      } catch (IllegalArgumentException e) {
        throw refused(change.toString(), e);
      }
    }
    return changes;
  }

  /// One more than the highest node id after the listed events.
  public static int idBound(Configuration settings, List<PhasePlan> phases) {
    return settings.intOf("cluster.nodes")
        + (int) of(settings, phases).stream().filter(change -> change.kind().addsNode()).count();
  }

  private static PlannedChange parse(String text, Configuration settings, List<String> phases) {
    try {
      PlannedChange change = PlannedChange.of(PlannedFault.fields(text));
      String phase = change.phase().isEmpty() ? phases.getLast() : change.phase();
      require(phases.contains(phase), "there is no phase " + phase + "; known: " + String.join(", ", phases));
      require(change.atSeconds() < settings.longOf(phase + ".seconds"),
          "phase " + phase + " ends after " + settings.text(phase + ".seconds") + " s; choose an earlier time");
      require(TracePhases.isTimed(settings, phase),
          "phase " + phase + " ends after a number of operations; set " + TracePhases.timedSetting(settings, phase));
      return new PlannedChange(change.kind(), change.node(), change.atSeconds(), phase);
    } catch (IllegalArgumentException e) {
      throw refused(text, e);
    }
  }

  /// Rehearses the next event; an impossible one is an [IllegalArgumentException] of one line.
  public void apply(PlannedChange change) {
    PlannedChange.Kind kind = change.kind();
    int id = change.node();
    ClusterView view = new ClusterView(1, members);
    require(id == PlannedChange.NEXT || view.contains(id),
        "node " + id + " is not a member then; members: " + members.stream().map(Member::id).toList());
    boolean isRemoval = kind == PlannedChange.Kind.LEAVE || kind == PlannedChange.Kind.REPLACE;
    require(lostId < 0 || (isRemoval && id == lostId),
        "node " + lostId + " has lost its disk; replace it or let it leave first");
    if (kind == PlannedChange.Kind.REPLACE || kind == PlannedChange.Kind.LOSE_DISK) {
      require(replication.replicas() > 1, "there is no other replica to rebuild from; raise cluster.replicas");
      require(members.size() > 2, "the other members would be no majority; use at least 3 nodes");
    }
    if (kind.addsNode()) {
      int limit = settings.target().maxNodes;
      require(isRemoval || members.size() < limit, "this target runs at most " + limit + " nodes");
      members.add(newMember(change.site(settings, view)));
    }
    table = switch (kind) {
      case JOIN -> Placement.join(table, view.members(), members.getLast(), replication);
      case LEAVE -> Placement.leave(table, view.members(), id, replication);
      case REPLACE -> Placement.replace(table, view.members(), id, members.getLast(), replication);
      case LOSE_DISK -> table;
    };
    members.removeIf(member -> isRemoval && member.id() == id);
    lostId = kind == PlannedChange.Kind.LOSE_DISK ? id : -1;
  }

  private Member newMember(Site site) {
    return site.member(nextId++, new NodeAddress("unused", 0));
  }

  private static void require(boolean holds, String reason) {
    if (!holds) {
      throw new IllegalArgumentException(reason);
    }
  }

  private static UserException refused(String event, IllegalArgumentException reason) {
    return new UserException(KEY + ": " + event + ": " + reason.getMessage()).onOneLine();
  }
}
