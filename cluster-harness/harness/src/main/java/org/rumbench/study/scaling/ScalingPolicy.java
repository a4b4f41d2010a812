package org.rumbench.study.scaling;

/// Decides from the offered load whether a cluster needs one node more or fewer. A pure function, called every second.
/// It ignores latency, which a transfer raises: each join would call for the next.
///
/// @param nodeRate        client operations per second that one node is provisioned for
/// @param high            add a node while the utilization is above this
/// @param low             remove one while the utilization without it would be below this. It is less than `high`, so
///                        a constant load never undoes a change
/// @param holdSeconds     how long a threshold must be crossed without a break
/// @param cooldownSeconds least time from the end of a change to the next decision
/// @param minNodes        fewest nodes
/// @param maxNodes        most nodes
record ScalingPolicy(
    double nodeRate, double high, double low, long holdSeconds, long cooldownSeconds, int minNodes, int maxNodes) {

  /// What the policy remembers.
  ///
  /// @param nodes           the size that it asks for
  /// @param streakSeconds   consecutive seconds above the high threshold; negative for those below the low one
  /// @param cooldownSeconds the rest of the cool-down
  record State(int nodes, long streakSeconds, long cooldownSeconds) {
    static State of(int nodes) {
      return new State(nodes, 0, 0);
    }
  }

  /// The state after one more second, at whose end the latest change may still be running.
  State next(State state, double offeredPerSecond, boolean isChanging) {
    int nodes = state.nodes();
    long streak = 0;
    if (nodes < maxNodes && offeredPerSecond > high * nodeRate * nodes) {
      streak = Math.max(0, state.streakSeconds()) + 1;
    } else if (nodes > minNodes && offeredPerSecond < low * nodeRate * (nodes - 1)) {
      streak = Math.min(0, state.streakSeconds()) - 1;
    }
    if (isChanging) {
      return new State(nodes, streak, cooldownSeconds);
    }
    if (state.cooldownSeconds() > 0 || Math.abs(streak) < holdSeconds) {
      return new State(nodes, streak, Math.max(0, state.cooldownSeconds() - 1));
    }
    return new State(nodes + Long.signum(streak), 0, cooldownSeconds);
  }
}
