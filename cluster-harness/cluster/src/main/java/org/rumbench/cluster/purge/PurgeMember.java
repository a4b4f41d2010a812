package org.rumbench.cluster.purge;

import org.rumbench.cluster.change.ChangeHost;
import org.rumbench.cluster.change.ViewStore;
import org.rumbench.cluster.handoff.Hints;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.version.Fence;
import org.rumbench.cluster.version.VersionHorizon;
import org.rumbench.runtime.Clock;

/// What every member does for a purge: it finishes the work that predates the fence, and hands the fence to its engine.
public final class PurgeMember {
  private final ChangeHost host;
  private final ViewStore store;
  private final Replica replica;
  private final Hints hints;
  private final Cleanup cleanup;
  private final Clock clock;
  private final VersionHorizon versions;
  private int appliedPurges;

  /// The part of the node that has these.
  public PurgeMember(
      ChangeHost host, ViewStore store, Replica replica, Hints hints, Cleanup cleanup, Clock clock,
      VersionHorizon versions) {
    this.host = host;
    this.store = store;
    this.replica = replica;
    this.hints = hints;
    this.cleanup = cleanup;
    this.clock = clock;
    this.versions = versions;
  }

  void onEpoch() {
    hints.mark();
  }

  /// Engines do not store the fence, so this happens again after each start.
  void applyFence() {
    Fence fence = store.durable().layout().fence();
    if (fence.purges() > appliedPurges && hasPassedBarriers()) {
      replica.purge(fence);
      appliedPurges = fence.purges();
    }
  }

  private boolean hasPassedBarriers() {
    return host.hasPassedBarrier() && replica.hasPassedBarrier();
  }

  PurgeReport report(String repairFailure) {
    applyFence();
    return new PurgeReport(
        clock.wallMillis(), versions.newest(), appliedPurges, store.file().hasLeftovers, obstacle(), repairFailure);
  }

  private String obstacle() {
    Layout layout = store.file().layout();
    if (!replica.supportsDiscard()) {
      return replica.isOpen() ? "runs a design that cannot purge" : "is starting";
    } else if (!replica.corrupt().open().isEmpty()) {
      return "has corrupt keys, which a repair must refill first";
    } else if (store.durable().layout().epoch() != layout.epoch()) {
      return "has not stored the view";
    } else if (!hasPassedBarriers()) {
      return "has not finished earlier requests";
    }
    // In a sloppy quorum a hint may be the only copy of an acknowledged write.
    return layout.fence().isClosing() && hints.hasMarked() ? "has hints to deliver" : cleanup.failure();
  }
}
