package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.cluster.detector.Health;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.node.NodeState;
import org.rumbench.simulation.SimCluster;

/// What the nodes of a cluster make of each other at one moment. Immutable.
final class Opinions {
  /// One node: what it does, and, if it serves, what it makes of every node.
  private record Observer(int id, String doing, boolean isServing, List<Health> healths) {}

  private final List<Observer> observers;

  private Opinions(List<Observer> observers) {
    this.observers = observers;
  }

  static Opinions of(SimCluster cluster) {
    int nodes = cluster.idBound();
    List<Observer> observers = new ArrayList<>();
    for (int id : cluster.view().members().stream().map(Member::id).toList()) {
      Node node = cluster.node(id);
      if (node == null || node.state() != NodeState.SERVING) {
        observers.add(new Observer(id, node == null ? "killed" : Plain.words(node.state()), false, List.of()));
      } else {
        observers.add(new Observer(id, "serves", true, IntStream.range(0, nodes).mapToObj(node::health).toList()));
      }
    }
    return new Opinions(observers);
  }

  /// What an observer makes of a node; [Health#UP] unless the observer serves.
  Health health(int observer, int node) {
    return observers.stream().filter(each -> each.isServing && each.id == observer).findFirst()
        .map(each -> each.healths.get(node)).orElse(Health.UP);
  }

  boolean isServing(int node) {
    return observers.stream().anyMatch(each -> each.id == node && each.isServing);
  }

  /// The first of these nodes that serves, else any that does; -1 if none does.
  int firstServing(List<Integer> preferred) {
    return Stream.concat(preferred.stream(), observers.stream().map(Observer::id))
        .filter(this::isServing).findFirst().orElse(-1);
  }

  /// Whether an observer takes any of some nodes to be up.
  boolean isAnyUp(int observer, IntPredicate some) {
    return observers.stream().mapToInt(Observer::id).filter(some)
        .anyMatch(node -> health(observer, node) == Health.UP);
  }

  /// A line for each node.
  List<String> lines() {
    return observers.stream()
        .map(node -> String.format(Locale.ROOT, "node %d  %-8s  %s", node.id, node.doing, seen(node.id))).toList();
  }

  private String seen(int node) {
    List<String> opinions = new ArrayList<>();
    for (Health health : Health.values()) {
      List<Integer> holders = observers.stream()
          .filter(other -> other.isServing && other.id != node && other.healths.get(node) == health)
          .map(Observer::id).toList();
      if (!holders.isEmpty()) {
        opinions.add(health + " for " + Plain.nodes(holders));
      }
    }
    return opinions.isEmpty() ? "no other node is up" : String.join(", ", opinions);
  }
}
