package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.rumbench.cluster.RepairConfig;
import org.rumbench.cluster.membership.ClusterView;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.ring.Placement;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.engine.Durability;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;
import org.rumbench.simulation.SimCluster;

/// Draws scenarios whose members change. A change takes milliseconds unless something delays it, so faults are aimed
/// at the changes rather than spread over the run.
final class MembershipDraw {
  private static final int FIRST_CHANGE_MILLIS = 1_500;
  private static final int MOST_CHANGES = 3;
  /// Just below the silence after which a node is suspected.
  private static final int UNNOTICED_MILLIS = 700;
  private static final Set<Fault.Kind> DISK_FAULTS =
      Set.of(Fault.Kind.CORRUPT_DISK, Fault.Kind.FULL_DISK, Fault.Kind.FAILED_SYNC, Fault.Kind.BAD_BLOCK);

  private final Scenario scenario;
  private final RandomStream random;
  private final List<Fault> faults = new ArrayList<>();
  /// The founders that neither leave nor die.
  private final List<Integer> staying = new ArrayList<>();
  private int losses;
  private int nextId;

  private MembershipDraw(Scenario scenario) {
    this.scenario = scenario;
    this.random = Entropy.of(scenario.seed()).child("scenario").stream("changes");
    IntStream.range(0, scenario.nodes()).forEach(staying::add);
    this.nextId = scenario.nodes();
  }

  /// `base` with racks, data centres and changing members.
  static Scenario scenario(Scenario base) {
    RandomStream random = Entropy.of(base.seed()).child("scenario").stream("deployment");
    boolean isStrong = random.nextInt(3) == 0;
    List<Integer> perCentre = random.nextInt(4) > 0
        ? List.of()
        : List.of(Math.min(2 + random.nextInt(2), (base.nodes() + 1) / 2), 1 + random.nextInt(base.nodes() / 2));
    boolean readsLocally = !perCentre.isEmpty() && !isStrong && random.nextInt(3) > 0;
    Deployment deployment = new Deployment(true, 1 << random.nextInt(4), 1 + random.nextInt(3), random.nextInt(4) == 0,
        perCentre, perCentre.isEmpty() ? 0 : 1 << random.nextInt(6), readsLocally);
    int replicas = base.replicas();
    int readQuorum = base.readQuorum();
    int writeQuorum = base.writeQuorum();
    if (!perCentre.isEmpty()) {
      replicas = perCentre.getFirst() + perCentre.getLast();
      writeQuorum = readsLocally ? perCentre.stream().mapToInt(count -> count / 2 + 1).sum() : replicas / 2 + 1;
      // A local quorum overlaps every each-quorum, so the checks count it as the smallest quorum that does.
      readQuorum = replicas - writeQuorum + 1;
    }
    Scenario.Options options = base.options();
    RepairConfig repair = options.repair();
    if (repair != null && random.nextBoolean()) {
      repair = new RepairConfig(repair.intervalMillis(), 1 << 20, repair.leaves(), RepairConfig.DEFAULT.listingBytes());
    }
    Scenario drawn = new Scenario(
        base.seed(), base.design(), base.nodes(), replicas, readQuorum, writeQuorum, base.readRepair(),
        base.readsAskAll(), base.coordinator(), base.lanes(), base.durability(), base.timeoutMillis(), false,
        base.isLossy(), base.slowReplicas(), base.keepsHints(), base.isSloppy(), base.versionMode(), base.isOneTag(),
        false, base.clocks(), base.load().withInFlight(Math.min(3, base.load().inFlight())),
        new Scenario.Options(
            options.queuedRequests(), options.hintAgeMillis(), options.isMiniature(), repair, deployment,
            options.heartbeats(), null, false, options.tuning()));
    return isStrong ? drawn.strong() : drawn;
  }

  static List<Fault> faults(Scenario scenario) {
    return new MembershipDraw(scenario).draw();
  }

  /// `others`, which lose no disk, and lasting faults beside them.
  static List<Fault> withLastingFaults(Scenario scenario, List<Fault> others) {
    MembershipDraw draw = new MembershipDraw(scenario);
    draw.faults.addAll(others);
    draw.addLastingFaults(FaultDraw.FAULTS_SPREAD_MILLIS);
    return draw.faults;
  }

  private List<Fault> draw() {
    long millis = FIRST_CHANGE_MILLIS + (long) random.nextInt(1_000);
    for (int left = 1 + random.nextInt(MOST_CHANGES); left > 0; left--) {
      if (faults.isEmpty() && random.nextBoolean() && joinUnnoticed(millis)) {
        millis += UNNOTICED_MILLIS;
        continue;
      }
      change(millis);
      for (int count = random.nextInt(3); count > 0; count--) {
        disturb(millis);
      }
      millis += random.nextInt(3) == 0 ? 0 : upTo(4_096);
    }
    if (scenario.options().purge() != null) {
      outlastGracePeriod();
    }
    addLastingFaults(millis);
    return faults;
  }

  /// Each begins by about `lastMillis`, on a founder that stays and whose disk has no other fault.
  private void addLastingFaults(long lastMillis) {
    RandomStream lasting = Entropy.of(scenario.seed()).child("scenario").stream("lasting faults");
    for (Fault.Kind kind : List.of(Fault.Kind.BAD_BLOCK, Fault.Kind.DISK_QUOTA, Fault.Kind.FUTURE_VERSION)) {
      int id = staying.get(lasting.nextInt(staying.size()));
      long beginMillis = 500 + lasting.nextLong(lastMillis);
      long endMillis = beginMillis + 1 + lasting.nextInt(kind.isRequest() ? 1 : 6_000);
      boolean isWithinGuarantee = switch (kind) {
        case BAD_BLOCK -> losses + 1 < scenario.writeQuorum() && staying.size() - 1 > losses + 1;
        case FUTURE_VERSION -> scenario.writeQuorum() > 1 && !scenario.versionMode().hasSiblings();
        default -> true;
      };
      if (lasting.nextInt(kind == Fault.Kind.BAD_BLOCK ? 2 : 4) == 0 && isWithinGuarantee && faults.stream()
          .noneMatch(other -> DISK_FAULTS.contains(other.kind()) && other.targets().contains(SimCluster.owner(id)))) {
        add(beginMillis, endMillis, kind, id);
      }
    }
  }

  /// A node is away for longer than the grace period, or its clock takes live records for expired.
  private void outlastGracePeriod() {
    long beginMillis = 500L + random.nextInt(3_000);
    long endMillis = beginMillis + 2_000 + random.nextInt(4_000);
    if (!scenario.hasEqualClocks() && random.nextInt(3) == 0) {
      faults.add(new Fault(
          beginMillis, endMillis, Fault.Kind.WALL_CLOCK, List.of(SimCluster.owner(oneOf(staying))), 1_000 * upTo(512)));
    } else if (random.nextInt(4) > 0) {
      add(beginMillis, endMillis, oneOf(List.of(Fault.Kind.KILL, Fault.Kind.ISOLATE, Fault.Kind.PAUSE)), oneOf(staying));
    }
  }

  /// A whole join passes while one coordinator keeps the old view. False if the join needs every node as a source.
  private boolean joinUnnoticed(long millis) {
    Deployment deployment = scenario.options().deployment();
    NodeAddress address = new NodeAddress("unused", 1);
    Layout first = Layout.initial(scenario.config(),
        new ClusterView(1, staying.stream().map(id -> deployment.siteOf(id).member(id, address)).toList()));
    int[][] next;
    try {
      next = Placement.join(
          first.ring().table(), first.view().members(), deployment.siteOf(0).member(nextId, address), first.replication());
    } catch (IllegalArgumentException tooFewPartitions) {
      return false;
    }
    List<Integer> bystanders = staying.stream().filter(id -> id > 0 && IntStream.range(0, next.length).allMatch(
        partition -> first.ring().rankOf(partition, id) < 0
            || Arrays.equals(next[partition], first.ring().preferences(partition)))).toList();
    if (!bystanders.isEmpty()) {
      add(millis, millis + 1, Fault.Kind.JOIN, 0);
      nextId++;
      deafen(oneOf(bystanders), millis);
    }
    return !bystanders.isEmpty();
  }

  /// A node hears no other for a while, but its requests get through.
  private void deafen(int deafId, long millis) {
    IntStream.range(0, nextId).filter(id -> id != deafId)
        .forEach(id -> add(millis, millis + UNNOTICED_MILLIS, Fault.Kind.CLOG, id, deafId));
  }

  /// Stays within the guarantee: fewer than W disks are lost, and a majority of the members always survives.
  private void change(long millis) {
    int choice = random.nextInt(3);
    if (choice == 0 && losses + 1 < scenario.writeQuorum() && staying.size() - 1 > losses + 1) {
      Fault.Kind kind = oneOf(List.of(Fault.Kind.REPLACE, Fault.Kind.REMOVE, Fault.Kind.LOSE_DISK));
      add(millis - upTo(1_024), millis, kind, staying.remove(/* index */ random.nextInt(staying.size())));
      losses++;
      nextId += kind == Fault.Kind.REMOVE ? 0 : 1;
    } else if (choice == 1 && staying.size() - 1 > losses) {
      add(millis, millis + 1, Fault.Kind.LEAVE, staying.remove(/* index */ random.nextInt(staying.size())));
    } else {
      add(millis, millis + 1, Fault.Kind.JOIN, oneOf(staying));
      nextId++;
    }
  }

  private void disturb(long millis) {
    long soon = millis + upTo(512);
    int victim = random.nextInt(3) == 0 ? nextId - 1 : random.nextInt(nextId);
    Fault.Kind stop = scenario.durability() == Durability.SYNCED && random.nextBoolean()
        ? Fault.Kind.POWER_CUT
        : Fault.Kind.KILL;
    switch (random.nextInt(10)) {
      case 0 -> add(soon, soon + upTo(2_048), stop, victim);
      case 1, 2 -> {
        // A receiver that stalls keeps its transfer open until the stop.
        add(millis, soon + 1, Fault.Kind.STALL, nextId - 1);
        (random.nextInt(4) == 0 ? IntStream.range(0, nextId) : IntStream.of(victim))
            .forEach(id -> add(soon, soon + upTo(2_048), stop, id));
      }
      case 3 -> {
        add(millis, soon + upTo(256), Fault.Kind.STALL, victim);
        add(soon, soon + 1, Fault.Kind.ABORT, oneOf(staying));
      }
      // Writes of the old epoch are parked when the change begins.
      case 4 -> IntStream.range(0, scenario.nodes())
          .forEach(id -> add(millis - 200, soon + 300, Fault.Kind.STALL, id));
      // An old owner has missed writes when it is copied.
      case 5 -> add(millis - 1_000, millis, stop, oneOf(staying));
      case 6 -> deafen(oneOf(staying), millis);
      default -> {
        Fault.Kind kind = random.nextInt(3) == 0 ? Fault.Kind.PARTITION : oneOf(FaultDraw.MIXED);
        long beginMillis = random.nextBoolean() ? soon : millis - upTo(1_024);
        faults.addAll(FaultDraw.fault(random, scenario, kind, beginMillis, soon + 16 * upTo(512)));
      }
    }
  }

  /// At least 1, with each order of magnitude about equally likely; `limit` is a power of two.
  private long upTo(int limit) {
    return 1L + random.nextInt(limit >> random.nextInt(Integer.numberOfTrailingZeros(limit) - 1));
  }

  private <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private void add(long beginMillis, long endMillis, Fault.Kind kind, int... ids) {
    faults.add(new Fault(beginMillis, endMillis, kind, IntStream.of(ids).mapToObj(SimCluster::owner).toList(), 0));
  }
}
