package org.rumbench.cluster.topology;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.ring.Ring;

/// The newest [Layout] that one node or client knows. Belongs to its loop; others read it at each use.
public final class Topology {
  /// Length of arrays that are indexed by node id.
  public static final int ID_BOUND = Member.MAX_ID + 1;

  private final List<Runnable> listeners = new ArrayList<>();
  private Layout layout;

  /// Starts with this layout.
  public Topology(Layout layout) {
    this.layout = layout;
  }

  /// The present layout.
  public Layout layout() {
    return layout;
  }

  /// Its members.
  public ClusterView view() {
    return layout.view();
  }

  /// Its present owners.
  public Ring ring() {
    return layout.ring();
  }

  /// Its epoch.
  public int epoch() {
    return layout.epoch();
  }

  /// Runs `listener` after each [#set], in the order of registration.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }

  /// Takes a newer layout, or the same one with other addresses.
  public void set(Layout newer) {
    layout = newer;
    listeners.forEach(Runnable::run);
  }
}
