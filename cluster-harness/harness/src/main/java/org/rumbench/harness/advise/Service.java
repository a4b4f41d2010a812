package org.rumbench.harness.advise;

/// What clients ask of a replicated store, and how its nodes share that.
///
/// @param dataBytes           live keys and values, of one copy
/// @param operationsPerSecond requests of clients; 0 if unknown
/// @param headroom            the fraction of a node's disk space and of its device's load that stays free
public record Service(double dataBytes, double operationsPerSecond, Deployment deployment, double headroom) {
  /// The service that is as much lighter as a forecast may be too high.
  Service lighter(double loadTolerance) {
    return new Service(dataBytes / Verdict.TOLERANCE, operationsPerSecond / loadTolerance, deployment, headroom);
  }

  /// The nodes that hold all data and serve all requests after one is lost. Nothing replaces the only copy.
  int survivors(int nodes) {
    return deployment.replicas() == 1 ? nodes : nodes - 1;
  }

  /// The fraction of the data, and of the writes, that each survivor gets.
  double writeShare(int nodes) {
    return (double) Math.min(deployment.replicas(), survivors(nodes)) / survivors(nodes);
  }

  /// The fraction of the gets that each survivor serves.
  double getShare(int nodes) {
    return (double) Math.min(deployment.readQuorum(), survivors(nodes)) / survivors(nodes);
  }
}
