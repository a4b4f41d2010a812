package org.rumbench.simulation.scenario;

import java.util.Set;

/// A running cluster, simulated or not, in which faults can be caused. Its owners are nodes `node-0`, `node-1` … and
/// clients.
///
/// Calls come one after another, from the tasks given to [#schedule] and from the code that begins the faults.
public interface FaultTarget {
  /// All owners that have connections.
  Set<String> owners();

  /// Runs `task` after a delay; `what` names it in traces.
  void schedule(long delayNanos, String what, Runnable task);

  /// Whether a node's process runs.
  boolean isOn(int node);

  /// Starts a node's process on the disk that it left.
  void start(int node);

  /// Ends a node's process as `kill -9` does; what it had handed to its operating system is kept.
  void kill(int node);

  /// Cuts a node's power; what it had not synced may be lost.
  void powerCut(int node);

  /// Whether a node serves and every other running node reaches it; throws [IllegalStateException] if it cannot be
  /// started.
  boolean isBack(int node);

  /// Whether every node runs and none keeps writes that a node has missed.
  boolean hasCaughtUp(int node);

  /// Pauses a node's process for a time.
  void pause(int node, long nanos);

  /// Makes every read and write of a node's disk take `times` as long, until it is set again.
  void setDiskSlowness(int node, long times);

  /// Begins or ends a fault that only a scenario can inject, such as a full disk.
  default void inject(Fault.Kind kind, int id, boolean isOn) {
    throw new UnsupportedOperationException(kind.text() + " is available in simulated scenarios only");
  }

  /// Sets how far an owner's wall clock is off, in addition to its permanent error.
  void setWallClock(String owner, long offMillis);

  /// Lets nothing through from one owner to another, until it is healed.
  void cut(String from, String to);

  /// Holds back what one owner sends to another, until it is healed; no connection breaks.
  void clog(String from, String to);

  /// Ends [#cut] and [#clog].
  void heal(String from, String to);
}
