package org.rumbench.ycsb;

import static org.rumbench.ycsb.StoreProperties.PREFIX;

import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Levels;

/// The consistency levels that a workload file sets for other bindings. Runs that differ only in such a level would
/// measure the same store, so each must be the level in force.
record ForeignLevels(SortedMap<String, String> byProperty) {
  static final ForeignLevels NONE = new ForeignLevels(new TreeMap<>());

  private static final Map<String, Integer> COUNTS = Map.of("one", 1, "local_one", 1, "two", 2, "three", 3);

  void check(Configuration settings) {
    byProperty.forEach((name, level) -> UserException.require(
        settings.target().isBare() || isInForce(name.toLowerCase(Locale.ROOT), level, settings),
        name + " sets the level of another binding; add -p " + PREFIX + Levels.KEY + "=one, quorum or all, or set "
            + PREFIX + Levels.READ + " and " + PREFIX + Levels.WRITE));
  }

  private static boolean isInForce(String name, String level, Configuration settings) {
    int count = count(level.strip().toLowerCase(Locale.ROOT), settings.intOf("cluster.replicas"));
    boolean isOnlyOfReads = name.matches(".*(read|r_val).*");
    boolean isOnlyOfWrites = !isOnlyOfReads && name.matches(".*(write|w_val).*");
    return (isOnlyOfWrites || count == settings.intOf(Levels.READ))
        && (isOnlyOfReads || count == settings.intOf(Levels.WRITE));
  }

  /// The replicas that a level waits for; 0 if it is unknown.
  private static int count(String level, int replicas) {
    return switch (level) {
      case "quorum", "local_quorum", "majority" -> ConsistencyLevel.QUORUM.quorumOf(replicas);
      case "all" -> replicas;
      default -> level.matches("[0-9]{1,4}") ? Integer.parseInt(level) : COUNTS.getOrDefault(level, 0);
    };
  }
}
