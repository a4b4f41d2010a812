package org.rumbench.cluster.purge;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.PurgeConfig;
import org.rumbench.cluster.antientropy.AntiEntropy;
import org.rumbench.cluster.change.ChangeHost;
import org.rumbench.cluster.detector.FailureDetector;
import org.rumbench.cluster.membership.Member;
import org.rumbench.cluster.message.MembershipMessage;
import org.rumbench.cluster.message.MembershipMessage.Kind;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.Fence;
import org.rumbench.runtime.Completion;

/// Moves the purge fence, in two epochs of the view: one closes it, and one purges after a complete repair that began
/// when every member had closed. Any other epoch in between voids that repair.
///
/// Any member may close; the one with the lowest id leads the repair. Only the fence is stored, so after a restart the
/// members are polled and repaired again.
public final class Purges {
  private static final String SIBLINGS = "only last-write-wins can purge; with siblings a deletion stays for ever";
  private static final long TICK_MILLIS = FailureDetector.HEARTBEAT_NANOS / 1_000_000;
  /// Heartbeats for which a request waits while the fence is held back: 10 s.
  private static final int PATIENCE_TICKS = 40;
  private static final int MAX_BACKOFF_SHIFT = 8;

  private record Request(int purges, Completion done) {}

  private final PurgeConfig config;
  private final ChangeHost host;
  private final Topology topology;
  private final PurgeMember member;
  private final AntiEntropy antiEntropy;
  private final Runnable propose;
  private final List<Request> requests = new ArrayList<>();
  /// The latest report of each member in this epoch.
  private final Map<Integer, PurgeReport> reports = new TreeMap<>();
  private int epoch;
  private long idleTicks;
  private int heldTicks;
  private int retryTicks;
  private int failedRepairs;
  private String repairFailure = "";
  private boolean isRepairing;
  private boolean isRepaired;
  private boolean isStopped;

  /// `propose` starts a vote on [#proposal].
  public Purges(
      PurgeConfig config, ChangeHost host, Topology topology, PurgeMember member, AntiEntropy antiEntropy,
      Runnable propose) {
    this.config = config;
    this.host = host;
    this.topology = topology;
    this.member = member;
    this.antiEntropy = antiEntropy;
    this.propose = propose;
    topology.onChange(this::onView);
  }

  private void onView() {
    if (topology.epoch() != epoch) {
      epoch = topology.epoch();
      reports.clear();
      idleTicks = fence().epoch() == epoch ? 0 : idleTicks;
      heldTicks = 0;
      retryTicks = 0;
      failedRepairs = 0;
      repairFailure = "";
      isRepaired = false;
      member.onEpoch();
    }
  }

  /// Asks for a purge. Done when every engine has the new fence. Fails with one line if the fence is held back for
  /// 10 s; a purge that has closed still finishes later.
  public Completion request() {
    Completion done = new Completion();
    requests.add(new Request(fence().purges() + (fence().isClosing() ? 2 : 1), done));
    if (topology.layout().versionMode().hasSiblings()) {
      fail(SIBLINGS);
    } else if (isStopped || epoch == 0) {
      fail("node " + host.localId() + " is not a running member; ask another node");
    } else {
      reports.clear();
      poll();
    }
    return done;
  }

  private Fence fence() {
    return topology.layout().fence();
  }

  private boolean isLeader() {
    return topology.view().members().getFirst().id() == host.localId();
  }

  private boolean wantsToClose() {
    boolean isDue = config.intervalMillis() > 0 && idleTicks * TICK_MILLIS >= config.intervalMillis() && isLeader()
        && !topology.layout().versionMode().hasSiblings();
    return isDue || (!requests.isEmpty() && requests.getLast().purges > fence().purges());
  }

  private boolean isBusy() {
    return fence().isClosing() || !requests.isEmpty() || wantsToClose();
  }

  private void poll() {
    if (isBusy() && absence().isEmpty()) {
      topology.layout().activeIds().forEach(id -> host.send(id, MembershipMessage.of(Kind.PURGE_POLL, epoch)));
    } else {
      reports.clear();
    }
  }

  /// Goes on without waiting for the next heartbeat: a view is durable, or a barrier may have been passed.
  public void advance() {
    member.applyFence();
    poll();
  }

  /// Called with each heartbeat.
  public void tick() {
    idleTicks++;
    retryTicks = Math.max(0, retryTicks - 1);
    heldTicks = requests.isEmpty() || holdUp().isEmpty() ? 0 : heldTicks + 1;
    if (heldTicks > PATIENCE_TICKS) {
      fail("the purge fence is held back: " + holdUp());
    }
    advance();
  }

  /// Takes a poll or a report.
  public void onMessage(int from, MembershipMessage message) {
    if (message.kind == Kind.PURGE_POLL) {
      host.send(from, MembershipMessage.of(Kind.PURGE_REPORT, epoch).with(member.report(repairFailure).encode()));
      return;
    }
    PurgeReport report = PurgeReport.decode(message.payload);
    if (report == null || message.epoch != epoch) {
      return;
    }
    reports.put(from, report);
    if (!obstacle().isEmpty()) {
      return;
    }
    int applied = reports.values().stream().mapToInt(PurgeReport::appliedPurges).min().orElse(0);
    while (!requests.isEmpty() && requests.getFirst().purges <= applied) {
      requests.removeFirst().done.complete();
    }
    if (!fence().isClosing()) {
      propose.run();
    } else if (isLeader() && !isRepairing && !isRepaired && retryTicks == 0 && cleaning().isEmpty()) {
      repair();
    }
  }

  private void repair() {
    int closedEpoch = epoch;
    isRepairing = true;
    repairFailure = "";
    antiEntropy.repair(report -> onRepaired(closedEpoch, report.failures()));
  }

  private void onRepaired(int closedEpoch, List<String> failures) {
    isRepairing = false;
    if (isStopped || closedEpoch != epoch) {
      return;
    }
    if (failures.isEmpty()) {
      isRepaired = true;
      propose.run();
    } else {
      repairFailure = "the repair failed: " + failures.getFirst();
      retryTicks = 4 << Math.min(failedRepairs++, MAX_BACKOFF_SHIFT);
    }
  }

  /// The epoch with which this node would move the fence; null if there is none.
  public @Nullable Layout proposal() {
    if (isRepaired) {
      return topology.layout().withFence(fence().purge(epoch + 1));
    }
    if (fence().isClosing() || !wantsToClose() || !obstacle().isEmpty()) {
      return null;
    }
    long slowestMillis = reports.values().stream().mapToLong(PurgeReport::wallMillis).min().orElseThrow();
    long newest = reports.values().stream().mapToLong(PurgeReport::newestVersion).max().orElseThrow();
    return topology.layout().withFence(fence().close(slowestMillis - config.graceMillis(), newest));
  }

  private String absence() {
    Layout layout = topology.layout();
    return layout.isChanging()
        ? "a membership change is in progress"
        : describe(id -> layout.isGone(id) ? "is lost" : host.reaches(id) ? "" : "is unreachable");
  }

  /// Empty only if every member has reported in this epoch, and none has an obstacle.
  private String obstacle() {
    String absence = absence();
    return !absence.isEmpty() ? absence : describe(id -> {
      PurgeReport report = reports.get(id);
      return report == null ? "has not reported yet" : report.obstacle();
    });
  }

  private String cleaning() {
    return describe(id -> {
      PurgeReport report = reports.get(id);
      return report != null && report.hasLeftovers() ? "is discarding moved partitions" : "";
    });
  }

  private String describe(IntFunction<String> predicate) {
    return topology.view().members().stream().map(Member::id).filter(id -> !predicate.apply(id).isEmpty())
        .map(id -> "node " + id + " " + predicate.apply(id)).collect(Collectors.joining(", "));
  }

  private String holdUp() {
    return Stream.concat(Stream.of(obstacle()), reports.values().stream().map(PurgeReport::repairFailure))
        .filter(line -> !line.isEmpty()).findFirst().orElse("");
  }

  /// One line on the fence and on who holds it back.
  public String status() {
    if (topology.layout().versionMode().hasSiblings()) {
      return "purge fence: none; " + SIBLINGS;
    }
    String line = "purge fence: " + (fence().purges() == 0
        ? "nothing purged yet"
        : "purge " + fence().purges() + " reached " + Instant.ofEpochMilli(fence().expiredMillis()));
    String holdUp = isBusy() ? holdUp() : absence();
    if (!holdUp.isEmpty()) {
      return line + "; held back: " + holdUp;
    } else if (fence().isClosing()) {
      return line + "; closed, " + (cleaning().isEmpty() ? "repairing" : cleaning());
    }
    return config.intervalMillis() == 0 ? line + "; moves on request" : line;
  }

  /// The node stops.
  public void stop() {
    isStopped = true;
    fail("node " + host.localId() + " stopped before the purge had finished");
  }

  private void fail(String line) {
    List<Request> failed = List.copyOf(requests);
    requests.clear();
    heldTicks = 0;
    failed.forEach(request -> request.done.fail(new IllegalStateException(line)));
  }
}
