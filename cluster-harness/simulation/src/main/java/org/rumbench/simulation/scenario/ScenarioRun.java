package org.rumbench.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.rumbench.analysis.history.History;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.Heartbeats;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.antientropy.RepairReport;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.simulation.SimCluster;

/// One run of a [Scenario] with a [FaultSchedule]: load under faults, then some calm seconds, anti-entropy if drawn,
/// every key read from all its replicas, everybody's restart, and the same reads again. [Verdicts] judges the outcome.
///
/// One thread; runs of different seeds share nothing and may go side by side.
public final class ScenarioRun {
  private static final long SECOND = 1_000_000_000L;
  private static final long CALM_NANOS = 6 * SECOND;
  private static final long MOST_CLOCKS_APART_NANOS = 3 * SECOND;
  private static final long LIMIT_NANOS = 60 * SECOND;
  /// Written to all their replicas after the faults, so that no quorum hides a node that takes no writes.
  private static final int FRESH_KEYS = 8;
  private static final long POLL_NANOS = SECOND / 100;
  /// The full load lasts this long after the last fault; a lighter one suffices to check liveness.
  private static final long RECOVERY_NANOS = 3 * SECOND / 2;

  /// What a run came to.
  ///
  /// @param scenario            what was drawn
  /// @param faults              what went wrong
  /// @param traceHash           equal for equal runs
  /// @param virtualNanos        how long it lasted
  /// @param operations          operations that ended
  /// @param notDone             those of them that did not end well
  /// @param coverage            what occurred, and what the checks excused
  /// @param violations          broken promises; none in a good run
  public record Result(
      Scenario scenario,
      FaultSchedule faults,
      long traceHash,
      long virtualNanos,
      int operations,
      int notDone,
      Coverage coverage,
      List<Violation> violations) {
    /// Copies the list.
    public Result {
      violations = List.copyOf(violations);
    }

    /// One line for people; equal for equal runs.
    public String line() {
      return String.format(Locale.ROOT,
          "seed %d trace %016x %s, %d nodes N=%d R=%d W=%d%s, %d faults, %.3f s virtual, %d operations, %d not done, "
              + "%d lost to timestamp order, %s",
          scenario.seed(), traceHash, scenario.design(), scenario.nodes(), scenario.replicas(), scenario.readQuorum(),
          scenario.writeQuorum(), scenario.versionMode().hasSiblings() ? " " + scenario.versionMode().text() : "",
          faults.faults().size(), virtualNanos / 1e9, operations, notDone, coverage.count(Coverage.Event.LOST_TO_SKEW),
          violations.isEmpty() ? "no violations" : violations.size() + " violations");
    }
  }

  private final Scenario scenario;
  private final FaultSchedule faults;
  private final Coverage coverage = new Coverage();
  private final SiblingCheck siblings;
  private final ScenarioNodes nodes;
  private final SimCluster cluster;
  private final ScenarioClients clients;
  private final ScenarioFaults target;
  private final Operator operator;
  private final Purger purger;
  private final Verdicts verdicts;
  private final List<Violation> violations = new ArrayList<>();

  private ScenarioRun(Scenario scenario, FaultSchedule faults, EngineFactory design) {
    this.scenario = scenario;
    this.faults = faults;
    this.siblings =
        new SiblingCheck(scenario.replicas(), scenario.versionMode() == VersionMode.DOTTED_VERSION_VECTORS);
    this.nodes = new ScenarioNodes(scenario, design, coverage);
    this.cluster = nodes.cluster();
    this.clients = new ScenarioClients(scenario, cluster, siblings);
    this.operator = new Operator(nodes, coverage);
    this.target = new ScenarioFaults(scenario, nodes, clients, operator);
    this.purger = new Purger(nodes);
    this.verdicts = new Verdicts(scenario, faults, coverage);
  }

  /// Runs it with `design`, the one that the scenario names.
  public static Result run(Scenario scenario, FaultSchedule faults, EngineFactory design) {
    if (!design.name().equals(scenario.design())) {
      throw new IllegalArgumentException("the scenario is for " + scenario.design() + ", not for " + design.name());
    }
    return new ScenarioRun(scenario, faults, design).run();
  }

  private Result run() {
    long originMillis = cluster.runtime().environment("true-time").clock().wallMillis();
    ClockSkew skew = new ClockSkew(scenario, faults, originMillis, nodes.executions());
    try {
      begin();
      underFaults();
      clients.visitAll(Operation.Kind.PUT, IntStream.range(0, FRESH_KEYS).mapToObj(i -> "fresh-" + i).toList());
      awaitIdle();
      List<String> keys = clients.keys();
      awaitHandoff();
      verdicts.onHandedBack(nodes.copies(keys), cluster.runtime().nanos());
      boolean isFsynced = false;
      if (scenario.options().repair() != null) {
        isFsynced = repair(skew.futureKeys().isEmpty());
        verdicts.onRepaired("anti-entropy", nodes.copies(keys));
      }
      readEverything(keys);
      if (scenario.readRepair() != ReadRepair.NONE) {
        verdicts.onRepaired("read repair", nodes.copies(keys));
      }
      if (scenario.options().deployment().isElastic() && skew.futureKeys().isEmpty()) {
        if (scenario.options().purge() != null) {
          violations.addAll(purger.purgeAtRest(keys));
        }
        joinAtRest();
      }
      restartEverybody(isFsynced || scenario.durability() == Durability.SYNCED);
      verdicts.onRestarted(nodes.copies(keys));
      readEverything(keys);
    } catch (RuntimeException | AssertionError broken) {
      violations.add(new Violation("whole", "the run broke: " + oneLine(broken), List.of()));
    }
    List<Operation> operations = clients.operations();
    violations.addAll(
        verdicts.judge(new History(operations), nodes.executions(), siblings, skew, cluster.layout().fence()));
    violations.addAll(nodes.violations());
    faults.faults().forEach(fault -> coverage.add(fault.kind()));
    coverage.add(Coverage.Event.RETRIES, clients.retries());
    int notDone = (int) operations.stream().filter(operation -> !operation.isDone()).count();
    return new Result(
        scenario, faults, cluster.runtime().trace().value(), cluster.runtime().nanos(), operations.size(), notDone,
        coverage, violations);
  }

  private static String oneLine(Throwable broken) {
    StackTraceElement[] trace = broken.getStackTrace();
    String what = broken.toString().lines().findFirst().orElse("");
    return trace.length == 0 ? what : what + " at " + trace[0];
  }

  private void begin() {
    scenario.owners().forEach(owner -> target.setWallClock(owner, 0));
    cluster.powerOnAll();
    for (int host = 0; host < scenario.load().clients(); host++) {
      clients.start(host);
    }
    awaitEverybody();
    if (scenario.options().heartbeats() == Heartbeats.GOSSIP) {
      cluster.runtime().runFor(2 * SECOND); // Reports from before the nodes had connected still circulate.
    }
    if (scenario.load().operations() > 0) {
      clients.load();
      awaitIdle();
    }
  }

  private void underFaults() {
    long startNanos = cluster.runtime().nanos();
    long faultsNanos = faults.endMillis() * 1_000_000;
    JoinWatch joins = new JoinWatch(nodes);
    nodes.onEpoch(layout -> {
      joins.onEpoch(layout);
      clients.running().stream().limit(1).forEach(ScenarioClient::probe);
    });
    new FaultPlayer(target).begin(faults);
    if (scenario.options().purge() != null) {
      purger.requestFor(faultsNanos + CALM_NANOS);
    }
    SuspicionWatch suspicions = new SuspicionWatch(cluster, faults);
    clients.running().forEach(ScenarioClient::begin);
    cluster.runtime().schedule(
        faultsNanos + RECOVERY_NANOS, "slow down", () -> clients.running().forEach(ScenarioClient::slowDown));
    violations.addAll(suspicions.runFor(faultsNanos + CALM_NANOS, joins::afterEvent));
    clients.running().forEach(ScenarioClient::stop);
    coverage.add(Coverage.Event.PURGES, cluster.layout().fence().purges());
    awaitIdle();
    awaitChanges();
    awaitEverybody();
    // Until then repairs leave the last writes alone, which might still be under way.
    long aheadMillis = Math.min(faults.aheadMillis(), HybridTime.MAX_AHEAD_MILLIS);
    cluster.runtime().runFor((scenario.timeoutMillis() + aheadMillis) * 1_000_000L + MOST_CLOCKS_APART_NANOS);
    verdicts.onLoadEnded(
        operator.impairments(faults, startNanos), joins.handshakes(), startNanos, cluster.runtime().nanos());
  }

  /// Polls, because a condition costs more than most events do.
  private void await(String problem, BooleanSupplier condition) {
    long limitNanos = LIMIT_NANOS + POLL_NANOS * scenario.load().operations() + POLL_NANOS * scenario.load().keys();
    for (long waitedNanos = 0; !condition.getAsBoolean(); waitedNanos += POLL_NANOS) {
      if (waitedNanos >= limitNanos) {
        throw new IllegalStateException(
            problem + " after " + limitNanos / SECOND + " s (" + cluster.layout().describe() + ")");
      }
      cluster.runtime().runFor(POLL_NANOS);
    }
  }

  /// A transfer waits until the new owner accepts every version, so it may take as long as a clock was ahead.
  private void awaitChanges() {
    if (!operator.isSettled() || !purger.isSettled()) {
      cluster.runtime().runFor(faults.aheadMillis() * 1_000_000);
    }
    await("a membership change has not ended", operator::isSettled);
    await("a purge has not ended", purger::isSettled);
    coverage.add(Coverage.Event.FINISHED_CHANGES, cluster.layout().finished());
    coverage.add(Coverage.Event.ABORTED_CHANGES, cluster.layout().aborted());
  }

  /// Returns as soon as all nodes have stored the final view: what was durable before must be durable then.
  private void joinAtRest() {
    operator.onFault(Fault.Kind.JOIN, nodes.running().getFirst().id(), true);
    await("a join at rest has not ended", () -> !cluster.isChanging() && cluster.isWhole());
    cluster.runtime().runFor(POLL_NANOS);
  }

  private void awaitEverybody() {
    cluster.awaitWhole(LIMIT_NANOS);
    await("a client is not connected to every node",
        () -> clients.running().stream().allMatch(ScenarioClient::isConnected));
  }

  private void awaitIdle() {
    await("operations are in flight", () -> clients.running().stream().allMatch(ScenarioClient::isIdle));
  }

  /// A sloppy quorum drops no hint, so one with a version from the future waits until replicas accept it.
  private void awaitHandoff() {
    BooleanSupplier isDone =
        () -> nodes.running().stream().allMatch(node -> node.metrics().hints().waitingBytes() == 0);
    if (scenario.isSloppy() && !isDone.getAsBoolean()) {
      cluster.runtime().runFor(faults.aheadMillis() * 1_000_000);
    }
    await("hints are not replayed", isDone);
  }

  /// Runs two rounds of anti-entropy and returns whether the second was complete. It must be, and must send nothing, if
  /// `isRepairable`.
  private boolean repair(boolean isRepairable) {
    List<RepairReport> rounds = new ArrayList<>();
    nodes.running().forEach(node -> node.antiEntropy().listen(rounds::add));
    for (int wanted : List.of(1, 2)) {
      if (!scenario.options().repairsPeriodically()) {
        cluster.repair();
      }
      await("no round of anti-entropy has ended", () -> rounds.size() >= wanted);
    }
    RepairReport second = rounds.getLast();
    if (isRepairable && (!second.isComplete() || second.records() > 0)) {
      violations.add(new Violation("repair", "the second round of anti-entropy at rest sent " + second.records()
          + " records; failures: " + second.failures(), List.of()));
    }
    return second.isComplete();
  }

  private void readEverything(List<String> keys) {
    clients.visitAll(Operation.Kind.GET, keys);
    awaitIdle();
    // Repairs after the answer are on their way.
    cluster.runtime().runFor(SECOND / 2);
  }

  private void restartEverybody(boolean isDurable) {
    List<Integer> ids = nodes.running().stream().map(Node::id).toList();
    ids.forEach(isDurable ? target::powerCut : target::kill);
    cluster.runtime().runFor(cluster.spec().noticeNanos());
    ids.forEach(cluster::powerOn);
    awaitEverybody();
  }
}
