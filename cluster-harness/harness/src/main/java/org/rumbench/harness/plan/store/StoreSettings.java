package org.rumbench.harness.plan.store;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.SizeJitter;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.replica.JitteredOptions;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.EffectiveOptions;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.TopologySettings;
import org.rumbench.storage.system.TemporaryDirectory;

/// The one check of a store's settings, for `run`, `node` and `ycsb`, and what follows from them.
public final class StoreSettings {
  private static final int MOST_LOOPS = 256;
  private static final int MOST_QUEUED = 1 << 20;

  private StoreSettings() {}

  /// Refuses settings with which no store can start.
  public static void check(Configuration settings) {
    TargetKind target = settings.target();
    TopologySettings.check(settings);
    if (StoreKeys.PURGE_INTERVAL.isOn(settings)) {
      StoreKeys.PURGE_INTERVAL.needs(settings.text("version.mode").equals("last-write-wins"), "version.mode=last-write-wins");
      StoreKeys.PURGE_INTERVAL.needs(!target.hasNodeProcesses(), "target=embedded or target=simulated");
    }
    if (target.isBare()) {
      return;
    }
    checkAtMost(settings, "cluster.readQuorum", "cluster.replicas", " (N)");
    checkAtMost(settings, "cluster.writeQuorum", "cluster.replicas", " (N)");
    checkAtMost(settings, "cluster.replicas", "cluster.nodes", "");
    UserException.require(!StoreKeys.isSloppy(settings) || StoreKeys.HINT_MIB.isOn(settings), "cluster.quorum is sloppy, "
        + "but cluster.hintMiB is 0, so fallback nodes cannot store hints; set it above 0, or cluster.quorum=strict");
    try {
      if (!target.isExternal()) {
        cluster(settings);
      }
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  /// Refuses more nodes than one machine can host.
  public static void checkNodeLimit(Configuration settings) {
    UserException.require(settings.longOf("cluster.nodes") <= settings.target().maxNodes, String.format(Locale.ROOT,
        "cluster.nodes is %,d, above the limit of %,d for target %s; lower it", settings.longOf("cluster.nodes"),
        settings.target().maxNodes, settings.text(KeyNames.TARGET)));
  }

  private static void checkAtMost(Configuration settings, String key, String bound, String symbol) {
    UserException.require(settings.longOf(key) <= settings.longOf(bound), key + " is " + settings.text(key) + ", above "
        + bound + symbol + " = " + settings.text(bound) + "; lower it or raise that");
  }

  /// A design's effective options; refuses those that it cannot open with.
  public static EngineOptions options(EngineFactory design, Configuration settings) {
    String prefix = KeyNames.ENGINE_PREFIX + design.name();
    try {
      EngineOptions options = EngineOptions.of(design.options(), settings.under(prefix + "."));
      design.checkOptions(options);
      if (!design.isOutside() && "zstd".equals(options.texts().get("compression"))) {
        TemporaryDirectory.present().requireExecutable("zstd");
      }
      if (StoreKeys.JITTER.isOn(settings) && !settings.target().isBare() && !design.isTestEngine()) {
        checkJitter(design, options, jitter(settings));
      }
      return options;
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new UserException(prefix + ": " + e.getMessage());
    }
  }

  /// A design's options as they will run; an external engine tries the user's own here.
  public static EffectiveOptions effectiveOptions(EngineFactory design, Configuration settings) {
    String prefix = KeyNames.ENGINE_PREFIX + design.name();
    EngineFactory factory = settings.target().isBare() ? design : design.forReplica();
    try {
      return factory.effectiveOptions(EngineOptions.of(design.options(), settings.under(prefix + ".")));
    } catch (IllegalArgumentException e) {
      throw new UserException(prefix + ": " + e.getMessage());
    }
  }

  /// Whether a design has sizes that the jitter of these settings can vary, and accepts their extremes.
  public static boolean allowsJitter(EngineFactory design, Configuration settings) {
    try {
      checkJitter(design, options(design, settings), jitter(settings));
      return true;
    } catch (UserException _) {
      return false;
    }
  }

  private static void checkJitter(EngineFactory design, EngineOptions options, SizeJitter jitter) {
    Map<String, String> texts = options.texts();
    UserException.require(JitteredOptions.NAMES.stream().anyMatch(texts::containsKey), StoreKeys.JITTER
        + " needs an option " + String.join(" or ", JitteredOptions.NAMES) + ", which " + design.name()
        + " does not have; set it to 0");
    try {
      new JitteredOptions(jitter, options).extremes().forEach(design::checkOptions);
    } catch (IllegalArgumentException e) {
      throw new UserException(StoreKeys.JITTER + " is " + jitter.percent() + ", so on some node of " + design.name()
          + " " + e.getMessage() + "; lower it");
    }
  }

  private static SizeJitter jitter(Configuration settings) {
    return StoreKeys.JITTER.isOn(settings)
        ? new SizeJitter(StoreKeys.JITTER.in(settings).intValue(), settings.longOf("workload.seed"))
        : SizeJitter.NONE;
  }

  private static ReadPolicy readPolicy(Configuration settings) {
    ReadPolicy.Kind kind = Stream.of(ReadPolicy.Kind.values())
        .filter(each -> each.text().equals(StoreKeys.READ_POLICY.in(settings))).findFirst().orElseThrow();
    return new ReadPolicy(
        kind, StoreKeys.SPECULATIVE_PERCENTILE.in(settings), StoreKeys.SPECULATIVE_MICROS.in(settings));
  }

  /// The configuration of our own nodes.
  public static ClusterConfig cluster(Configuration settings) {
    ClusterConfig defaults = ClusterConfig.defaults();
    // What clients have in flight fits a replica's queue, whichever nodes it waits for.
    int mostInFlight = settings.texts().keySet().stream()
        .filter(key -> key.endsWith(".inFlight")).mapToInt(settings::intOf).max().orElse(0);
    int queue = Math.min(MOST_QUEUED, Math.max(defaults.limits().maxQueuedRequests(), 2 * mostInFlight));
    ReadRepair repair = switch (settings.text("cluster.readRepair")) {
      case "blocking" -> ReadRepair.BLOCKING;
      case "off" -> ReadRepair.NONE;
      default -> ReadRepair.ASYNCHRONOUS;
    };
    Map<String, Integer> perDataCentre = TopologySettings.replication(settings).perDataCentre();
    return (perDataCentre.isEmpty() ? defaults : defaults.withReplicasPerDataCentre(perDataCentre))
        .withQuorums(settings.intOf("cluster.replicas"), settings.intOf("cluster.readQuorum"),
            settings.intOf("cluster.writeQuorum"))
        .withSloppyQuorums(settings.text("cluster.quorum").equals("sloppy"))
        .withVirtualNodes(settings.intOf("cluster.virtualNodes"))
        .withVersionMode(VersionMode.parse(settings.text("version.mode")))
        .withReads(repair, readPolicy(settings))
        .withJitter(jitter(settings))
        .withCoordinatorChoice(settings.text("cluster.coordinator").equals("any")
            ? CoordinatorChoice.ROUND_ROBIN
            : CoordinatorChoice.REPLICA)
        .withLimits(
            new ClusterConfig.Limits(settings.intOf("cluster.timeoutMillis"), queue,
                defaults.limits().maxRequestsInFlight(), settings.intOf("cluster.maxRecordBytes"),
                settings.text("cluster.slowReplicas").equals("refuse") ? SlowReplicas.REFUSE : SlowReplicas.WAIT))
        .withHeartbeats(StoreKeys.heartbeats(settings))
        .withRepair(new RepairConfig(TimeUnit.SECONDS.toMillis(StoreKeys.REPAIR_INTERVAL.in(settings)),
            StoreKeys.REPAIR_RATE.in(settings), StoreKeys.REPAIR_LEAVES.in(settings).intValue(),
            StoreKeys.REPAIR_LISTING.in(settings)))
        .withPurge(new PurgeConfig(TimeUnit.SECONDS.toMillis(StoreKeys.PURGE_INTERVAL.in(settings)),
            TimeUnit.SECONDS.toMillis(StoreKeys.PURGE_GRACE.in(settings)), StoreKeys.CLEANUP.in(settings)))
        .withHints(new ClusterConfig.Hints(
            settings.longOf("cluster.hintMiB") << 20, settings.longOf("cluster.hintMinutes") * 60_000))
        .withThreads(settings.intOf("cluster.storageThreads"),
            settings.intOf("cluster.eventLoops") == 0
                ? Math.min(MOST_LOOPS, PlannedChanges.mayChange(settings) ? MOST_LOOPS : settings.intOf("cluster.nodes"))
                : settings.intOf("cluster.eventLoops"))
        .withOwnBackgroundThreads(
            settings.booleanOf("cluster.ownBackgroundThreads") ? settings.intOf("cluster.backgroundThreads") : 0);
  }
}
