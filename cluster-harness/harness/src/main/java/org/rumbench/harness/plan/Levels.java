package org.rumbench.harness.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.ring.Replication;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;

/// The setting `cluster.level`: R and W of all requests by name.
public final class Levels {
  /// The setting.
  public static final String KEY = "cluster.level";
  /// R and W are what their own settings say.
  public static final String NUMBERS = "numbers";
  /// Its values.
  public static final List<String> NAMES =
      List.of(NUMBERS, "one", "quorum", "all", "read-one", "write-one", "strong", "local-quorum", "each-quorum");

  public static final String READ = "cluster.readQuorum";
  public static final String WRITE = "cluster.writeQuorum";
  private static final String STRONG = "strong";

  private Levels() {}

  /// Whether requests are to be linearizable.
  public static boolean isStrong(Configuration settings) {
    return settings.text(KEY).equals(STRONG);
  }

  /// The level that requests must name because R and W cannot express it; null for the others.
  public static @Nullable ConsistencyLevel ofRequests(Configuration settings) {
    return switch (settings.text(KEY)) {
      case STRONG -> ConsistencyLevel.STRONG;
      case "local-quorum" -> ConsistencyLevel.LOCAL_QUORUM;
      case "each-quorum" -> ConsistencyLevel.EACH_QUORUM;
      default -> null;
    };
  }

  /// Whether quorums are counted per data centre.
  public static boolean isPerDataCentre(Configuration settings) {
    return ofRequests(settings) != null && !isStrong(settings);
  }

  /// The replicas that a request at `level` waits for in total.
  private static String count(ConsistencyLevel level, Configuration settings) {
    Replication replication = TopologySettings.replication(settings);
    if (!isPerDataCentre(settings) || replication.perDataCentre().isEmpty()) {
      return Integer.toString(level.quorumOf(replication.replicas()));
    }
    boolean isEach = ofRequests(settings) == ConsistencyLevel.EACH_QUORUM;
    return Integer.toString(replication.perDataCentre().entrySet().stream()
        .filter(centre -> isEach || centre.getKey().equals(TopologySettings.HOME))
        .mapToInt(centre -> level.quorumOf(centre.getValue())).sum());
  }

  /// Whether each read meets each write that was acknowledged before it: not in a sloppy quorum, where others stand in,
  /// nor with local quorums, since the client may fail over.
  public static boolean isMeeting(Configuration settings) {
    return settings.text("cluster.quorum").equals("strict")
        && !(ofRequests(settings) == ConsistencyLevel.LOCAL_QUORUM && TopologySettings.hasDataCentres(settings))
        && settings.intOf(READ) + settings.intOf(WRITE) > settings.intOf("cluster.replicas");
  }

  /// The settings with the R and W that the level stands for, where all that was `written` is in one place. Refuses a
  /// level where it cannot hold, and beside numbers that say something else.
  public static Configuration effective(Configuration settings, Set<String> written) {
    return withQuorums(settings, PointSettings.of(settings, written));
  }

  /// The settings with the R and W that the level stands for. Refuses a level where it cannot hold, and beside numbers that
  /// say something else, whoever wrote them: one of the two would count for nothing, and results would carry its name.
  ///
  /// Only what `--set` says takes the place of the other kind, and only if that is in the file for all cells: not if the
  /// experiment varies it.
  public static Configuration withQuorums(Configuration merged, PointSettings point) {
    Predicate<String> isGiven = key -> point.isSet(key, Layer.COMMAND_LINE) && !point.isVaried(key);
    boolean isReplaced = (isGiven.test(READ) || isGiven.test(WRITE)) && !point.isSet(KEY, Layer.POINT);
    Configuration settings = isReplaced ? merged.with(Map.of(KEY, NUMBERS)) : merged;
    String level = settings.text(KEY);
    if (settings.target().isBare()) {
      needNothingOfACluster(settings);
      return settings;
    }
    if (settings.booleanOf("cluster.session")) {
      need("cluster.session=true", settings, "version.mode", "last-write-wins");
      need("cluster.session=true", settings, "cluster.quorum", "strict");
    }
    if (level.equals(NUMBERS)) {
      return settings;
    }
    if (level.equals(STRONG)) {
      need("cluster.level=strong", settings, "version.mode", "last-write-wins");
      need("cluster.level=strong", settings, "cluster.quorum", "strict");
      need("cluster.level=strong", settings, "durability", "synced");
    }
    ConsistencyLevel reads = switch (level) {
      case "one", "read-one" -> ConsistencyLevel.ONE;
      case "all", "write-one" -> ConsistencyLevel.ALL;
      default -> ConsistencyLevel.QUORUM;
    };
    ConsistencyLevel writes = switch (level) {
      case "one", "write-one" -> ConsistencyLevel.ONE;
      case "all", "read-one" -> ConsistencyLevel.ALL;
      default -> ConsistencyLevel.QUORUM;
    };
    Map<String, String> meant = Map.of(READ, count(reads, settings), WRITE, count(writes, settings));
    for (String key : List.of(READ, WRITE)) {
      boolean isSaid = point.isSet(key, isGiven.test(KEY) ? Layer.POINT : Layer.SETTINGS);
      if (isSaid && !settings.text(key).equals(meant.get(key))) {
        throw new UserException(key + " is " + settings.text(key) + ", but " + KEY + "=" + level + " makes it " + meant.get(key)
            + "; remove one. With --set, either overrides the other unless the experiment varies it");
      }
    }
    return settings.with(meant);
  }

  /// A bare engine has no replicas: it would do the same whatever these say, and results would carry their names.
  private static void needNothingOfACluster(Configuration settings) {
    for (Map.Entry<String, String> each : Map.of(KEY, NUMBERS, "cluster.session", "false", "version.mode", "last-write-wins").entrySet()) {
      if (!settings.text(each.getKey()).equals(each.getValue())) {
        throw new UserException(each.getKey() + "=" + settings.text(each.getKey())
            + " needs a cluster, but target is engine; remove one");
      }
    }
  }

  private static void need(String wanted, Configuration settings, String key, String text) {
    if (!settings.text(key).equals(text)) {
      throw new UserException(wanted + " needs " + key + "=" + text + ", but that is " + settings.text(key));
    }
  }
}
