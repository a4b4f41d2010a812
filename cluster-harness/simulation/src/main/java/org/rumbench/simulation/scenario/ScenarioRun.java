package org.rumbench.simulation.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.history.Copy;
import org.rumbench.analysis.history.ExpiryCheck;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.ReadRepair;
import org.rumbench.cluster.replica.ReplicaSpec;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineListener;
import org.rumbench.simulation.LinkModel;
import org.rumbench.simulation.SimCluster;
import org.rumbench.simulation.SimulatedSmoke;

/// One run of a [Scenario] with a [FaultSchedule]: load under faults, then some calm seconds, every key read from all
/// its replicas, and everybody's restart. Nothing is judged while it runs; [Verdicts] does that with what it leaves.
///
/// One thread; runs of different seeds share nothing and may go side by side.
public final class ScenarioRun {
  private static final long SECOND = 1_000_000_000L;
  private static final long CALM_NANOS = 6 * SECOND;
  private static final long MOST_CLOCKS_APART_NANOS = 3 * SECOND;
  private static final long LIMIT_NANOS = 30 * SECOND;

  /// What a run came to.
  ///
  /// @param scenario            what was drawn
  /// @param faults              what went wrong
  /// @param traceHash           equal for equal runs
  /// @param virtualNanos        how long it lasted
  /// @param operations          operations that ended
  /// @param notDone             those of them that did not end well
  /// @param overwrittenByClocks acknowledged writes that an older write beat because of a clock
  /// @param violations          broken promises; none in a good run
  public record Result(
      Scenario scenario,
      FaultSchedule faults,
      long traceHash,
      long virtualNanos,
      int operations,
      int notDone,
      int overwrittenByClocks,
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
          faults.faults().size(), virtualNanos / 1e9, operations, notDone, overwrittenByClocks,
          violations.isEmpty() ? "no violations" : violations.size() + " violations");
    }
  }

  private final Scenario scenario;
  private final FaultSchedule faults;
  private final SimCluster cluster;
  private final List<String> keys;
  private final List<ScenarioClient> clients = new ArrayList<>();
  private final List<Operation> operations = new ArrayList<>();
  private final SiblingCheck siblings;
  private final List<ExpiryCheck.Execution> executions = new ArrayList<>();
  private final @Nullable WatchedEngine[] engines;
  private final List<Violation> violations = new ArrayList<>();

  private ScenarioRun(Scenario scenario, FaultSchedule faults, EngineFactory design) {
    this.scenario = scenario;
    this.faults = faults;
    this.siblings =
        new SiblingCheck(scenario.replicas(), scenario.versionMode() == VersionMode.DOTTED_VERSION_VECTORS);
    this.engines = new @Nullable WatchedEngine[scenario.nodes()];
    this.keys = IntStream.range(0, scenario.load().keys())
        .mapToObj(i -> String.format(Locale.ROOT, "key-%03d", i)).toList();
    ReplicaSpec replica =
        new ReplicaSpec(design, SimulatedSmoke.scaledDown(design), scenario.durability(), EngineListener.NONE);
    SimCluster.Spec spec = SimCluster.Spec.of(scenario.seed(), scenario.nodes(), scenario.config(), replica);
    SimCluster.Spec linked = scenario.isLossy() ? spec.withLink(LinkModel.lossy()) : spec;
    this.cluster = SimCluster.withReplicas(linked, id -> new ReplicaSpec(
        watched(id, design), replica.options(), replica.durability(), replica.listener()));
  }

  /// Runs it with `design`, the one that the scenario names.
  public static Result run(Scenario scenario, FaultSchedule faults, EngineFactory design) {
    if (!design.name().equals(scenario.design())) {
      throw new IllegalArgumentException("the scenario is for " + scenario.design() + ", not for " + design.name());
    }
    return new ScenarioRun(scenario, faults, design).run();
  }

  private EngineFactory watched(int id, EngineFactory design) {
    return new WatchedFactory(
        design,
        (key, version, nanos) -> executions.add(new ExpiryCheck.Execution(id, key, version, nanos)),
        engine -> engines[id] = engine);
  }

  private Result run() {
    Verdicts verdicts = new Verdicts(scenario, faults);
    try {
      begin();
      long startNanos = cluster.runtime().nanos();
      underFaults();
      verdicts.onLoadEnded(startNanos, cluster.runtime().nanos());
      awaitHandoff();
      verdicts.onHandedBack(copies(), cluster.runtime().nanos());
      readEverything();
      if (scenario.readRepair() != ReadRepair.NONE) {
        verdicts.onRepaired(copies());
      }
      restartEverybody();
      readEverything();
    } catch (RuntimeException | AssertionError broken) {
      violations.add(new Violation("whole", "the run broke: " + oneLine(broken), List.of()));
    }
    Verdicts.Judgement judgement = scenario.versionMode().hasSiblings()
        ? verdicts.judge(operations, siblings)
        : verdicts.judge(operations, executions);
    violations.addAll(judgement.violations());
    int notDone = (int) operations.stream().filter(operation -> !operation.isDone()).count();
    return new Result(
        scenario, faults, cluster.runtime().trace().value(), cluster.runtime().nanos(), operations.size(), notDone,
        judgement.overwrittenByClocks(), violations);
  }

  private static String oneLine(Throwable broken) {
    StackTraceElement[] trace = broken.getStackTrace();
    String what = broken.toString().lines().findFirst().orElse("");
    return trace.length == 0 ? what : what + " at " + trace[0];
  }

  private void begin() {
    for (String owner : scenario.owners()) {
      Scenario.WallClock clock = scenario.clockOf(owner);
      cluster.runtime().setWallClock(owner, clock.offsetMillis(), clock.driftPartsPerMillion());
    }
    cluster.powerOnAll();
    for (int id = 0; id < scenario.load().clients(); id++) {
      clients.add(new ScenarioClient(id, cluster, scenario, keys, operations::add, siblings));
    }
    awaitEverybody();
  }

  private void awaitEverybody() {
    cluster.awaitWhole(LIMIT_NANOS);
    if (!cluster.runtime().runUntil(() -> clients.stream().allMatch(ScenarioClient::isConnected), LIMIT_NANOS)) {
      throw new IllegalStateException("a client is not connected to every node after " + LIMIT_NANOS / SECOND + " s");
    }
  }

  private void underFaults() {
    new FaultPlayer(cluster, scenario).begin(faults);
    SuspicionWatch suspicions = new SuspicionWatch(cluster, faults);
    clients.forEach(ScenarioClient::begin);
    List<Violation> groundless = suspicions.runFor(faults.endMillis() * 1_000_000 + CALM_NANOS);
    clients.forEach(ScenarioClient::stop);
    violations.addAll(groundless);
    awaitIdle();
    awaitEverybody();
    // Until then repairs leave the last writes alone, which might still be under way.
    cluster.runtime().runFor(
        (scenario.timeoutMillis() + faults.mostAheadMillis()) * 1_000_000L + MOST_CLOCKS_APART_NANOS);
  }

  private void awaitIdle() {
    if (!cluster.runtime().runUntil(() -> clients.stream().allMatch(ScenarioClient::isIdle), LIMIT_NANOS)) {
      throw new IllegalStateException("operations are in flight after " + LIMIT_NANOS / SECOND + " s");
    }
  }

  private void awaitHandoff() {
    if (!cluster.runtime().runUntil(() -> IntStream.range(0, scenario.nodes()).mapToObj(cluster::node)
        .allMatch(node -> node == null || node.metrics().hints().waitingBytes() == 0), LIMIT_NANOS)) {
      throw new IllegalStateException("hints are not replayed after " + LIMIT_NANOS / SECOND + " s");
    }
  }

  private void readEverything() {
    clients.getFirst().readAll(new ArrayDeque<>(keys));
    awaitIdle();
    // Repairs after the answer are on their way.
    cluster.runtime().runFor(SECOND / 2);
  }

  private List<Copy> copies() {
    List<Copy> copies = new ArrayList<>();
    for (int id = 0; id < engines.length; id++) {
      WatchedEngine engine = engines[id];
      for (String key : keys) {
        Copy copy = engine == null ? null : engine.copy(id, key);
        if (copy != null) {
          copies.add(copy);
        }
      }
    }
    return copies;
  }

  private void restartEverybody() {
    for (int id = 0; id < scenario.nodes(); id++) {
      if (scenario.durability() == Durability.SYNCED) {
        cluster.powerCut(id);
      } else {
        cluster.kill(id);
      }
    }
    cluster.runtime().runFor(cluster.spec().noticeNanos());
    cluster.powerOnAll();
    awaitEverybody();
  }
}
