package org.rumbench.cluster.node;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.rumbench.cluster.purge.Cleanup;
import org.rumbench.cluster.replica.KeyRange;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.StorageFullException;

/// What keeps a running node from doing all its work.
///
/// @param isFailure whether it takes no writes, or cannot tell which keys it has lost
/// @param text      the cause and the remedy, with the node as the subject
public record NodeProblem(boolean isFailure, String text) {
  /// The problems of a node, failures first; `newestVersion` is the highest that it has taken.
  static List<NodeProblem> of(Replica replica, Cleanup cleanup, long newestVersion, long wallMillis) {
    List<NodeProblem> problems = new ArrayList<>();
    RuntimeException failure = replica.failure();
    if (failure != null) {
      problems.add(new NodeProblem(true, switch (failure) {
        case StorageFullException _ -> "has a full disk (" + failure.getMessage() + "); it takes writes again once there is room";
        case CorruptionException _ -> "has corrupt data (" + failure.getMessage() + "); stop it and replace it";
        default -> "has a failed engine (" + failure.getMessage() + "); check its disk, and restart it";
      }));
    }
    List<KeyRange> ranges = replica.corrupt().open();
    if (!ranges.isEmpty()) {
      problems.add(new NodeProblem(false, "has corrupt " + ranges.getFirst()
          + (ranges.size() > 1 ? " and " + (ranges.size() - 1) + " more ranges" : "") + "; run repair"));
    }
    if (!cleanup.failure().isEmpty()) {
      problems.add(new NodeProblem(false, cleanup.failure() + "; it tries again by itself, and purges wait for it"));
    }
    if (HybridTime.isTooFarAhead(newestVersion, wallMillis)) {
      problems.add(new NodeProblem(false, "has a record dated " + Instant.ofEpochMilli(HybridTime.millisOf(newestVersion))
          + ", whose key repair names; correct its clock, or replace it"));
    }
    return problems;
  }
}
