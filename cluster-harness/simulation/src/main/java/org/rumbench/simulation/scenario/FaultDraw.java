package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;

/// Draws the faults of a scenario: a random mix, or a pattern that chance would hardly ever produce.
final class FaultDraw {
  private static final int FIRST_FAULT_MILLIS = 300;
  static final int FAULTS_SPREAD_MILLIS = 6_000;
  private static final int LONGEST_FAULT_MILLIS = 10_000;
  private static final int MOST_FAULTS = 7;
  /// Longer than a heartbeat, so that the last thing a node notices is silence; too short to be one.
  private static final int NETWORK_STOPS_EARLIER_MILLIS = 280;
  static final List<Fault.Kind> MIXED =
      List.copyOf(EnumSet.range(Fault.Kind.POWER_CUT, Fault.Kind.CLIENT_RESTART));

  private FaultDraw() {}

  /// What goes wrong in `scenario`.
  static List<Fault> faults(Scenario scenario) {
    Entropy entropy = Entropy.of(scenario.seed()).child("scenario");
    RandomStream random = entropy.stream("faults");
    if (scenario.isOverloaded()) {
      return slowDisks(random, scenario);
    }
    RandomStream syncs = entropy.stream("failed syncs");
    if (scenario.isStrong() && syncs.nextInt(5) == 0) {
      return failedSyncs(syncs, scenario);
    }
    if (scenario.load().movesOn() && random.nextInt(3) == 0) {
      return stopsInTurn(random, scenario);
    }
    if (!scenario.hasEqualClocks() && random.nextInt(16) == 0) {
      return wrongHostClock(random, scenario);
    }
    return switch (random.nextInt(6)) {
      case 0 -> oneLongStop(random, scenario);
      case 1 -> oneLongFault(random, scenario);
      default -> anyFaults(random, scenario);
    };
  }

  /// All disks at once, so that no quorum does without a slow one.
  private static List<Fault> slowDisks(RandomStream random, Scenario scenario) {
    List<Fault> faults = new ArrayList<>();
    long endMillis = 2_000L + random.nextInt(3_000);
    long slower = 2_000L + random.nextInt(8_000);
    for (int id = 0; id < scenario.nodes(); id++) {
      faults.add(new Fault(FIRST_FAULT_MILLIS, endMillis, Fault.Kind.SLOW_DISK, List.of(SimCluster.owner(id)), slower));
    }
    return faults;
  }

  /// One node stops for so long that the others have to get on without it.
  private static List<Fault> oneLongStop(RandomStream random, Scenario scenario) {
    List<Fault.Kind> kinds = List.of(Fault.Kind.PAUSE, Fault.Kind.PAUSE, Fault.Kind.ISOLATE, Fault.Kind.KILL);
    String node = SimCluster.owner(random.nextInt(scenario.nodes()));
    long endMillis = LONGEST_FAULT_MILLIS / 2 + (long) random.nextInt(LONGEST_FAULT_MILLIS / 2);
    Fault.Kind kind = kinds.get(random.nextInt(kinds.size()));
    return kind == Fault.Kind.PAUSE
        ? standstill(scenario, node, endMillis)
        : List.of(new Fault(FIRST_FAULT_MILLIS, endMillis, kind, List.of(node), 0));
  }

  /// A node stands still as a machine does that is moved to another host: its network stops first, and goes on first.
  private static List<Fault> standstill(Scenario scenario, String node, long endMillis) {
    long pauseMillis = FIRST_FAULT_MILLIS + NETWORK_STOPS_EARLIER_MILLIS;
    List<Fault> faults = new ArrayList<>();
    faults.add(new Fault(pauseMillis, endMillis, Fault.Kind.PAUSE, List.of(node), 0));
    for (int id = 0; id < scenario.nodes(); id++) {
      String other = SimCluster.owner(id);
      if (!other.equals(node)) {
        faults.add(new Fault(
            FIRST_FAULT_MILLIS, pauseMillis + NETWORK_STOPS_EARLIER_MILLIS, Fault.Kind.CLOG, List.of(other, node), 0));
      }
    }
    return faults;
  }

  /// One node is away; another, which keeps what the first misses, is restarted meanwhile; and the first fails again
  /// soon after its return, when a slow disk still has it write what it missed.
  private static List<Fault> stopsInTurn(RandomStream random, Scenario scenario) {
    Fault.Kind stop = scenario.durability() == Durability.SYNCED && random.nextBoolean()
        ? Fault.Kind.POWER_CUT
        : Fault.Kind.KILL;
    int first = random.nextInt(scenario.nodes());
    int second = (first + 1 + random.nextInt(scenario.nodes() - 1)) % scenario.nodes();
    List<String> away = List.of(SimCluster.owner(first));
    long restartMillis = LONGEST_FAULT_MILLIS / 2 + (long) random.nextInt(1_000);
    long returnMillis = restartMillis + 200 + random.nextInt(1_500);
    long againMillis = returnMillis + 300 + random.nextInt(1_500);
    return List.of(
        new Fault(FIRST_FAULT_MILLIS, returnMillis, stop, away, 0),
        new Fault(restartMillis, restartMillis + 100 + random.nextInt(500), stop, List.of(SimCluster.owner(second)), 0),
        new Fault(returnMillis, againMillis, Fault.Kind.SLOW_DISK, away, 16L << random.nextInt(5)),
        new Fault(againMillis, againMillis + 500, stop, away, 0));
  }

  /// No disk syncs, as when the storage that all share has failed; some time later each node loses its power and starts
  /// again. Meanwhile engines show what no disk has.
  private static List<Fault> failedSyncs(RandomStream random, Scenario scenario) {
    List<Fault> faults = new ArrayList<>();
    long beginMillis = FIRST_FAULT_MILLIS + (long) random.nextInt(1_000);
    for (int id = 0; id < scenario.nodes(); id++) {
      List<String> node = List.of(SimCluster.owner(id));
      long cutMillis = beginMillis + 200 + random.nextInt(2_000);
      faults.add(new Fault(beginMillis, cutMillis, Fault.Kind.FAILED_SYNC, node, 0));
      faults.add(new Fault(cutMillis, cutMillis + 100 + random.nextInt(500), Fault.Kind.POWER_CUT, node, 0));
    }
    return faults;
  }

  /// A node and a client share a host whose clock is far ahead, so one replica accepts what the others refuse.
  private static List<Fault> wrongHostClock(RandomStream random, Scenario scenario) {
    long beginMillis = FIRST_FAULT_MILLIS + (long) random.nextInt(2_000);
    long endMillis = beginMillis + (32L << random.nextInt(5));
    long aheadMillis = HybridTime.MAX_AHEAD_MILLIS + random.nextInt(8_000 << random.nextInt(8));
    return Stream.of(node(random, scenario), client(random, scenario))
        .map(owner -> new Fault(beginMillis, endMillis, Fault.Kind.WALL_CLOCK, List.of(owner), aheadMillis)).toList();
  }

  /// A node that keeps sending heartbeats is impaired for so long that liveness is checked meanwhile.
  private static List<Fault> oneLongFault(RandomStream random, Scenario scenario) {
    List<Fault.Kind> kinds = List.of(Fault.Kind.CLOG, Fault.Kind.CLOG, Fault.Kind.CUT, Fault.Kind.CUT_ONE_WAY,
        Fault.Kind.PARTITION, Fault.Kind.STALL, Fault.Kind.FULL_DISK, Fault.Kind.CORRUPT_DISK);
    return fault(random, scenario, kinds.get(random.nextInt(kinds.size())), FIRST_FAULT_MILLIS,
        LONGEST_FAULT_MILLIS - (long) random.nextInt(2_000));
  }

  private static List<Fault> anyFaults(RandomStream random, Scenario scenario) {
    List<Fault> faults = new ArrayList<>();
    for (int left = random.nextInt(MOST_FAULTS + 1); left > 0; left--) {
      Fault.Kind kind = MIXED.get(random.nextInt(MIXED.size()));
      long beginMillis = FIRST_FAULT_MILLIS + (long) random.nextInt(FAULTS_SPREAD_MILLIS);
      // Short ones are as likely as long ones of any magnitude.
      long lasts = 1L + random.nextInt(Math.min(LONGEST_FAULT_MILLIS, 64 << random.nextInt(9)));
      faults.addAll(fault(random, scenario, kind, beginMillis, beginMillis + lasts));
    }
    return faults;
  }

  /// One fault, of a similar kind if the scenario rules out `wanted`. A disk fault ends with a restart of its node.
  static List<Fault> fault(
      RandomStream random, Scenario scenario, Fault.Kind wanted, long beginMillis, long endMillis) {
    boolean isSynced = scenario.durability() == Durability.SYNCED;
    Fault.Kind kind = switch (wanted) {
      case POWER_CUT, FAILED_SYNC -> isSynced ? wanted : Fault.Kind.KILL;
      case WALL_CLOCK -> scenario.hasEqualClocks() ? Fault.Kind.PARTITION : wanted;
      default -> wanted;
    };
    Fault fault = new Fault(beginMillis, endMillis, kind, targets(random, scenario, kind), amount(random, kind));
    if (kind != Fault.Kind.FAILED_SYNC && kind != Fault.Kind.FULL_DISK && kind != Fault.Kind.CORRUPT_DISK) {
      return List.of(fault);
    }
    Fault.Kind stop = isSynced && random.nextBoolean() ? Fault.Kind.POWER_CUT : Fault.Kind.KILL;
    return List.of(fault, new Fault(endMillis, endMillis + 1 + random.nextInt(500), stop, fault.targets(), 0));
  }

  private static List<String> targets(RandomStream random, Scenario scenario, Fault.Kind kind) {
    String node = node(random, scenario);
    List<String> others = scenario.owners().stream().filter(owner -> !owner.equals(node)).toList();
    return switch (kind) {
      case CLIENT_RESTART -> List.of(client(random, scenario));
      case WALL_CLOCK -> List.of(random.nextInt(3) > 0 ? client(random, scenario) : node);
      case CUT, CUT_ONE_WAY, CLOG -> {
        String other = others.get(random.nextInt(others.size()));
        yield random.nextBoolean() ? List.of(node, other) : List.of(other, node);
      }
      case PARTITION -> Stream.concat(Stream.of(node), others.stream().filter(_ -> random.nextInt(3) == 0)).toList();
      default -> List.of(node);
    };
  }

  private static String node(RandomStream random, Scenario scenario) {
    return SimCluster.owner(random.nextInt(Math.min(scenario.nodeIds(), scenario.nodes() + 1)));
  }

  private static String client(RandomStream random, Scenario scenario) {
    return Scenario.client(random.nextInt(scenario.load().clients()));
  }

  private static long amount(RandomStream random, Fault.Kind kind) {
    return switch (kind) {
      case SLOW_DISK -> 2L << random.nextInt(11);
      case WALL_CLOCK -> {
        // Milliseconds to minutes; replicas notice what is over one minute.
        long millis = 1L + random.nextInt(32 << random.nextInt(16));
        yield random.nextInt(3) == 0 ? -millis : millis;
      }
      default -> 0;
    };
  }
}
