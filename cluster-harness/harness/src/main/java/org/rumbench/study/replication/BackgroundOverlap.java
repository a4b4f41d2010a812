package org.rumbench.study.replication;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;

/// How far nodes do their background work at the same time.
///
/// @param busyShare    the share of the time in which a given node does some
/// @param overlapShare the share of that time in which a given other node does too; NaN for one node or no work
record BackgroundOverlap(double busyShare, double overlapShare) {
  private static final Set<EventKind> WORK =
      Set.of(EventKind.FLUSH, EventKind.COMPACTION, EventKind.MERGE, EventKind.COLLECTION);

  private record JobEdge(double seconds, String node, int change) {}

  static BackgroundOverlap of(List<Event> events, int nodes, double beginSeconds, double endSeconds) {
    List<JobEdge> edges = new ArrayList<>();
    for (Event event : events) {
      double begin = Math.max(beginSeconds, event.beginSeconds());
      double end = Math.min(endSeconds, event.endSeconds());
      if (WORK.contains(event.kind()) && begin < end) {
        edges.add(new JobEdge(begin, event.node(), 1));
        edges.add(new JobEdge(end, event.node(), -1));
      }
    }
    edges.sort(Comparator.comparingDouble(JobEdge::seconds));

    Map<String, Integer> jobsByNode = new HashMap<>();
    double nodeSeconds = 0;
    double pairSeconds = 0;
    double lastSeconds = beginSeconds;
    for (JobEdge edge : edges) {
      double busyNodes = jobsByNode.size();
      nodeSeconds += busyNodes * (edge.seconds - lastSeconds);
      pairSeconds += busyNodes * (busyNodes - 1) * (edge.seconds - lastSeconds);
      lastSeconds = edge.seconds;
      jobsByNode.merge(edge.node, edge.change, Integer::sum);
      jobsByNode.remove(edge.node, 0);
    }
    return new BackgroundOverlap(
        nodeSeconds / nodes / (endSeconds - beginSeconds), pairSeconds / (nodeSeconds * (nodes - 1)));
  }
}
