package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.rumbench.cluster.CoordinatorChoice;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.SlowReplicas;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Capability;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;

/// Draws scenarios and their faults. Each concern has a stream of its own, so restricting the designs changes nothing
/// else, and neither does replacing the faults.
public final class ScenarioDraw {
  private static final int NORMAL_TIMEOUT_MILLIS = 2_000;
  private static final int SHORT_TIMEOUT_MILLIS = 500;
  private static final int SHORT_QUEUE_REQUESTS = 48;
  private static final int SHORT_HINT_AGE_MILLIS = 3_000;
  /// So many that no key is used twice while things go wrong.
  private static final int KEYS_TO_MOVE_ON = 256;

  /// Clients that make equal versions delete more: equal values they never have.
  private static final int ONE_TAG_DELETE_PERCENT = 30;

  private ScenarioDraw() {}

  /// The scenario of a seed, with one of `designs`.
  public static Scenario scenario(long seed, List<EngineFactory> designs) {
    Entropy entropy = Entropy.of(seed).child("scenario");
    EngineFactory design = designs.get(entropy.stream("design").nextInt(designs.size()));
    RandomStream random = entropy.stream("cluster");
    boolean isOverloaded = random.nextInt(8) == 0;
    int nodes = 3 + random.nextInt(5);
    int replicas = random.nextInt(4) > 0 ? 3 : 2 + random.nextInt(Math.min(4, nodes - 1));
    boolean isAnyQuorum = random.nextInt(6) == 0;
    int readQuorum = 1 + random.nextInt(replicas);
    int writeQuorum = isAnyQuorum ? 1 + random.nextInt(replicas) : replicas - readQuorum + 1;
    if (random.nextInt(2) == 0 && !isAnyQuorum) {
      readQuorum = replicas / 2 + 1;
      writeQuorum = replicas / 2 + 1;
    }
    int lanes = random.nextInt(3);
    boolean keepsHints = entropy.stream("hints").nextInt(3) > 0;
    boolean movesOn = !isOverloaded && entropy.stream("keys").nextInt(4) == 0;
    Scenario.Load load = load(
        entropy.stream("load"), isOverloaded, design.capabilities().contains(Capability.ORDERED_SCAN), movesOn);
    boolean hasEqualClocks = entropy.stream("equal clocks").nextInt(5) < 2;
    List<Scenario.WallClock> clocks = hasEqualClocks
        ? Collections.nCopies(nodes + load.clients(), new Scenario.WallClock(0, 0))
        : clocks(entropy.stream("clocks"), nodes + load.clients());
    VersionMode versionMode = versionMode(entropy.stream("versions"));
    boolean isOneTag = versionMode.hasSiblings() && entropy.stream("tags").nextInt(2) == 0;
    return new Scenario(
        seed, design.name(), nodes, replicas, readQuorum, writeQuorum,
        ReadRepair.values()[random.nextInt(3)], random.nextInt(4) == 0,
        CoordinatorChoice.values()[random.nextInt(2)], isOverloaded ? Math.max(1, lanes) : lanes,
        random.nextInt(3) == 0 ? Durability.BUFFERED : Durability.SYNCED,
        isOverloaded ? SHORT_TIMEOUT_MILLIS : NORMAL_TIMEOUT_MILLIS, isOverloaded,
        !isOverloaded && entropy.stream("links").nextInt(6) == 0, SlowReplicas.values()[random.nextInt(2)],
        keepsHints, keepsHints && entropy.stream("sloppy").nextInt(4) == 0, versionMode,
        isOneTag, false, isOneTag ? withOneClock(clocks, nodes) : clocks,
        isOneTag ? load.withDeletes(ONE_TAG_DELETE_PERCENT) : load,
        options(entropy.stream("options"), isOverloaded, hasEqualClocks))
        .withTuning(ReplicaTuning.draw(entropy.stream("tuning")));
  }

  /// Hints expire early only with equal clocks: their age is measured from a version, which skew distorts.
  private static Scenario.Options options(RandomStream random, boolean isOverloaded, boolean hasEqualClocks) {
    Scenario.Options usual = Scenario.Options.DEFAULT;
    return new Scenario.Options(
        random.nextInt(3) == 0 ? SHORT_QUEUE_REQUESTS : usual.queuedRequests(),
        random.nextInt(4) == 0 && hasEqualClocks ? SHORT_HINT_AGE_MILLIS : usual.hintAgeMillis(),
        random.nextInt(4) == 0 && !isOverloaded,
        random.nextInt(3) == 0 ? null : repair(random), Deployment.FIXED,
        random.nextInt(3) == 0 ? Heartbeats.GOSSIP : Heartbeats.ALL_TO_ALL, null, false, ReplicaTuning.NONE);
  }

  /// Small trees and listings, so that leaves hold several keys and a pull takes several batches.
  private static RepairConfig repair(RandomStream random) {
    return new RepairConfig(random.nextInt(3) == 0 ? 1_000 + random.nextInt(3_000) : 0,
        RepairConfig.DEFAULT.bytesPerSecond(), 16 << random.nextInt(7), 256 << random.nextInt(8));
  }

  /// The first client's clock for all clients.
  private static List<Scenario.WallClock> withOneClock(List<Scenario.WallClock> clocks, int nodes) {
    List<Scenario.WallClock> equal = new ArrayList<>(clocks.subList(0, nodes));
    equal.addAll(Collections.nCopies(clocks.size() - nodes, clocks.get(nodes)));
    return equal;
  }

  private static VersionMode versionMode(RandomStream random) {
    return switch (random.nextInt(12)) {
      case 0, 2 -> VersionMode.DOTTED_VERSION_VECTORS;
      case 3 -> VersionMode.VECTOR_CLOCKS;
      default -> VersionMode.LAST_WRITE_WINS;
    };
  }

  private static List<Scenario.WallClock> clocks(RandomStream random, int owners) {
    int mostMillis = 2 << random.nextInt(10);
    List<Scenario.WallClock> clocks = new ArrayList<>();
    for (int id = 0; id < owners; id++) {
      clocks.add(new Scenario.WallClock(random.nextInt(-mostMillis, mostMillis + 1), random.nextInt(-200, 201)));
    }
    return clocks;
  }

  private static Scenario.Load load(RandomStream random, boolean isOverloaded, boolean hasScans, boolean movesOn) {
    int scanPercent = random.nextInt(3) * 5;
    int clients = 2 + random.nextInt(3);
    int inFlight = isOverloaded ? 20 : 1 + random.nextInt(3);
    int keys = 4 << random.nextInt(5);
    return new Scenario.Load(
        clients, inFlight, movesOn ? KEYS_TO_MOVE_ON : keys,
        20 << random.nextInt(6), isOverloaded ? 40_000 : 10_000 << random.nextInt(3), 30 + random.nextInt(30),
        random.nextInt(4) * 5, hasScans && !isOverloaded ? scanPercent : 0, movesOn, 0);
  }

  /// Whether a seed of [ScenarioKind#ANY] may have lasting faults.
  static boolean allowsLastingFaults(Scenario scenario) {
    return !scenario.isOverloaded() && Entropy.of(scenario.seed()).child("scenario").stream("lasts").nextInt(3) == 0;
  }

  /// Faults that request no membership change. They include lasting ones if a failed node can be replaced.
  static FaultSchedule faultsWithoutChanges(Scenario scenario) {
    // Only the founders are targets: a replacement seldom comes to exist.
    List<Fault> faults = FaultDraw.faults(scenario.withDeployment(Deployment.FIXED));
    return new FaultSchedule(
        scenario.options().deployment().isElastic() ? MembershipDraw.withLastingFaults(scenario, faults) : faults);
  }

  /// What goes wrong in `scenario`.
  public static FaultSchedule faults(Scenario scenario) {
    return new FaultSchedule(
        scenario.options().deployment().isElastic() ? MembershipDraw.faults(scenario) : FaultDraw.faults(scenario));
  }
}
