package org.rumbench.study.scaling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.store.PlannedChange;
import org.rumbench.study.Probe;
import org.rumbench.study.membership.MembershipProbe;
import org.rumbench.workload.DrivenSecond;

/// Feeds the offered load of open-loop phases to the policy and requests its changes. The newest node leaves first.
final class ScalingProbe implements Probe {
  private static final long SECOND_NANOS = 1_000_000_000;

  private final Configuration settings;
  private final ScalingPolicy policy;
  private final MembershipProbe membership;
  private final List<Integer> ids = new ArrayList<>();
  private final Map<String, Double> observations = new TreeMap<>();
  private ScalingPolicy.State state;
  private int nextId;
  /// The size before the latest change.
  private int formerNodes;
  private String phase = "";
  private long phaseSeconds;
  private long backlog;

  ScalingProbe(Configuration settings, ScalingPolicy policy, MembershipProbe membership) {
    this.settings = settings;
    this.policy = policy;
    this.membership = membership;
    while (nextId < settings.intOf("cluster.nodes")) {
      ids.add(nextId++);
    }
    state = ScalingPolicy.State.of(ids.size());
  }

  @Override
  public void beforePhase(String name) {
    phase = name;
    phaseSeconds = settings.text(name + ".arrival").equals("closed") ? 0 : settings.longOf(name + ".seconds");
    backlog = 0;
  }

  @Override
  public void onSecond(DrivenSecond second) {
    if (second.second() >= phaseSeconds || second.lengthNanos() < SECOND_NANOS / 2) {
      return;
    }
    // Arrivals rather than completions: an overloaded cluster must not look idle.
    long pending = second.inFlight() + second.overdue();
    long arrivals = second.outcomes().values().stream().mapToLong(Long::longValue).sum() + pending - backlog;
    backlog = pending;
    double offered = arrivals * 1e9 / second.lengthNanos();
    boolean isChanging = membership.isChanging();
    observe(offered, isChanging ? formerNodes : ids.size());
    if (second.second() + 1 < phaseSeconds) {
      state = policy.next(state, offered, isChanging);
      resize();
    }
  }

  /// A joining node is paid for before it adds capacity.
  private void observe(double offered, int serving) {
    double running = Math.max(serving, ids.size());
    observations.merge(ScalingStudy.SECONDS, 1.0, Double::sum);
    observations.merge(ScalingStudy.NODE_SECONDS.key(), running, Double::sum);
    observations.merge(ScalingStudy.PEAK_NODES.key(), running, Math::max);
    observations.merge(ScalingStudy.PEAK_RATE.key(), offered, Math::max);
    observations.merge(ScalingStudy.SHORTFALL.key(), offered > serving * policy.nodeRate() ? 1.0 : 0.0, Double::sum);
    observations.put(ScalingStudy.FINAL_NODES.key(), (double) ids.size());
    observations.put(ScalingStudy.INITIAL_NODES.key(), settings.doubleOf("cluster.nodes"));
  }

  private void resize() {
    if (state.nodes() == ids.size()) {
      return;
    }
    formerNodes = ids.size();
    if (state.nodes() > formerNodes) {
      ids.add(nextId++);
      membership.submit(new PlannedChange(PlannedChange.Kind.JOIN, PlannedChange.NEXT, 0, phase));
    } else {
      membership.submit(new PlannedChange(PlannedChange.Kind.LEAVE, ids.removeLast(), 0, phase));
    }
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }
}
