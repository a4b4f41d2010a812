package org.rumbench.cluster.client;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.topology.Topology;

/// Chooses the coordinator of a client's request: in the client's data centre, or in another one while that is lost.
/// Owned by the client's loop.
final class CoordinatorSelector {
  private final Topology topology;
  private final NodeConnections nodes;
  private final boolean prefersReplicas;
  /// In the order of failover: the client's first, then by name.
  private List<Centre> centres = List.of();
  private String home = "";
  private int turn;

  private record Centre(String name, List<Member> members, int quorum) {}

  CoordinatorSelector(Topology topology, NodeConnections nodes, CoordinatorChoice choice) {
    this.topology = topology;
    this.nodes = nodes;
    this.prefersReplicas = choice == CoordinatorChoice.REPLICA;
    topology.onChange(this::rebuild);
    rebuild();
  }

  void setHome(String dataCentre) {
    List<String> known = centres.stream().map(Centre::name).toList();
    if (!known.contains(dataCentre)) {
      throw new IllegalArgumentException("unknown data centre " + dataCentre + "; known: " + String.join(", ", known));
    }
    home = dataCentre;
    rebuild();
  }

  private void rebuild() {
    Map<String, Integer> replicas = topology.layout().replication().perDataCentre();
    centres = topology.view().members().stream().collect(Collectors.groupingBy(Member::dataCentre)).entrySet().stream()
        .map(each -> new Centre(each.getKey(), each.getValue(),
            ConsistencyLevel.LOCAL_QUORUM.quorumOf(replicas.getOrDefault(each.getKey(), 1))))
        .sorted(Comparator.comparing((Centre each) -> !each.name.equals(home)).thenComparing(Centre::name))
        .toList();
  }

  /// The place in the view of a live node that has not been asked yet; -1 if there is none.
  int choose(ClientOperation operation) {
    if (operation.via >= 0) {
      int place = topology.view().placeOf(operation.via);
      return isWorthAsking(operation, place, null) ? place : -1;
    }
    turn++;
    if (centres.size() == 1) {
      return chooseIn(operation, null);
    }
    int place = chooseIn(operation, activeCentre());
    // One retry or hedge in another data centre would not overlap with the client's other local quorums.
    return place >= 0 || operation.level == ConsistencyLevel.LOCAL_QUORUM ? place : chooseIn(operation, null);
  }

  /// The first data centre in which enough nodes for a local quorum are reachable; the client's if there is none.
  private String activeCentre() {
    for (int i = 0; i < centres.size(); i++) {
      Centre centre = centres.get(i);
      int reachable = 0;
      for (int m = 0; m < centre.members.size(); m++) {
        int id = centre.members.get(m).id();
        reachable += nodes.isReachable(id) && id != topology.layout().joiningId() ? 1 : 0;
      }
      if (reachable >= centre.quorum) {
        return centre.name;
      }
    }
    return centres.getFirst().name;
  }

  private int chooseIn(ClientOperation operation, @Nullable String centre) {
    if (prefersReplicas && operation.kind != ClientOperation.Kind.SCAN) {
      long hash = KeyHash.of(operation.key.buffer(), operation.key.offset(), operation.key.length());
      int[] replicas = topology.ring().preferences(topology.ring().partitionOf(hash));
      for (int i = 0; i < replicas.length; i++) {
        int place = topology.view().placeOf(replicas[Math.floorMod(turn + i, replicas.length)]);
        if (isWorthAsking(operation, place, centre)) {
          return place;
        }
      }
    }
    for (int i = 0; i < topology.view().size(); i++) {
      int place = Math.floorMod(turn + i, topology.view().size());
      if (isWorthAsking(operation, place, centre)) {
        return place;
      }
    }
    return -1;
  }

  /// In views of more than 64 members several share a bit, and at most one of them is asked.
  private boolean isWorthAsking(ClientOperation operation, int place, @Nullable String centre) {
    if (place < 0 || (operation.tried & 1L << place) != 0) {
      return false;
    }
    Member member = topology.view().members().get(place);
    return (centre == null || centre.equals(member.dataCentre())) && nodes.isLive(member.id())
        && !topology.layout().isInTransit(member.id());
  }
}
