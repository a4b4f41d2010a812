package org.rumbench.harness.plan;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import org.rumbench.harness.UserException;

/// What a value of the setting `target` has and can do.
public enum TargetKind {
  ENGINE("one engine without a cluster", Integer.MAX_VALUE),
  EMBEDDED("a cluster", 128),
  PROCESSES("a cluster with one JVM per node", 32),
  SIMULATED("a simulated cluster", 512),
  /// Any store that a module or plugin adds.
  EXTERNAL("", Integer.MAX_VALUE);

  /// The names of the targets that run our own engines.
  public static final List<String> OWN = List.of("engine", "embedded", "processes", "simulated");

  /// Its name in a plan.
  public final String title;
  /// Nodes on one machine. Every node connects to every other, so the cost grows with the square.
  public final int maxNodes;

  TargetKind(String title, int maxNodes) {
    this.title = title;
    this.maxNodes = maxNodes;
  }

  /// Refuses `what` unless this target has the capability, and lists those that have it.
  public void require(Predicate<TargetKind> capability, String what) {
    if (!capability.test(this)) {
      throw new UserException(what + " needs "
          + String.join(" or ", OWN.stream().filter(name -> capability.test(of(name))).map("target="::concat).toList()));
    }
  }

  public static TargetKind of(String name) {
    return OWN.contains(name) ? valueOf(name.toUpperCase(Locale.ROOT)) : EXTERNAL;
  }

  public boolean isBare() {
    return this == ENGINE;
  }

  public boolean isExternal() {
    return this == EXTERNAL;
  }

  public boolean hasVirtualTime() {
    return this == SIMULATED;
  }

  public boolean hasNodeProcesses() {
    return this == PROCESSES;
  }

  /// Whether it is our own cluster over real sockets and files.
  public boolean isRealCluster() {
    return this == EMBEDDED || this == PROCESSES;
  }

  /// Whether it is our own cluster, real or simulated.
  public boolean hasOwnNodes() {
    return isRealCluster() || hasVirtualTime();
  }

  /// Whether the cell controls nodes and links: every kind of fault, membership changes, topologies and purges.
  public boolean controlsNodes() {
    return this == EMBEDDED || this == SIMULATED;
  }
}
