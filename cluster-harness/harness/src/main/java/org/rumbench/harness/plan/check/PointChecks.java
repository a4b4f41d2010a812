package org.rumbench.harness.plan.check;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.StudyPlan.Need;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.method.PlannedPoint;
import org.rumbench.harness.plan.sizing.ClientThreadSettings;
import org.rumbench.harness.plan.sizing.JvmMemory;
import org.rumbench.harness.plan.sizing.RecordLimit;
import org.rumbench.harness.plan.store.PlannedFaults;
import org.rumbench.harness.plan.store.StoreSettings;
import org.rumbench.harness.plan.workload.PhaseWork;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.workload.WorkloadSpec;

/// Refuses a point that cannot run, before any cell starts.
public final class PointChecks {
  private final List<EngineFactory> factories;
  private final Map<String, String> baselines;

  public PointChecks(List<EngineFactory> factories, Map<String, String> baselines) {
    this.factories = factories;
    this.baselines = baselines;
  }

  public void check(PlannedPoint point) {
    Configuration settings = point.configuration();
    StoreSettings.checkNodeLimit(settings);
    StoreSettings.check(settings);
    TraceSettings.check(settings, point.phases());
    if (!settings.target().isBare()) {
      checkCluster(settings, point.workload());
    }
    Share.check(settings);
    ClientThreadSettings.check(settings);
    factories.stream().filter(each -> point.designs().contains(each.name()))
        .forEach(each -> StoreSettings.options(each, settings));
    JvmMemory.check(
        settings, point.phases(), factories.stream().filter(each -> point.designs().contains(each.name())).toList());
    PlannedFaults.of(settings, point.phases());
    CommonRate.check(settings, point.phases());
    checkPhases(point);
    PhaseWork.check(settings, point.phases());
    Stream.of(Need.FAULT_INJECTION, Need.MEMBERSHIP_CHANGES, Need.REPAIR, Need.PURGE)
        .flatMap(need -> StudyPlan.needing(need, settings).stream())
        .forEach(key -> settings.target().require(TargetKind::controlsNodes, key.name()));
    PlanExtension.ALL.forEach(extension -> extension.check(settings, point.phases()));
  }

  private static void checkCluster(Configuration settings, WorkloadSpec workload) {
    settings.target().require(kind -> workload.ttlMillis() == 0 || !kind.isExternal(), "workload.ycsb.ttlseconds");
    if (workload.ttlMillis() > 0 && !settings.text("version.mode").equals("last-write-wins")) {
      throw new UserException("workload.ycsb.ttlseconds needs version.mode=last-write-wins: siblings cannot expire");
    }
    RecordLimit.check(settings, workload);
    settings.target().require(kind -> settings.longOf("data.limitMiB") == 0 || !kind.hasVirtualTime(), "data.limitMiB");
  }

  private void checkPhases(PlannedPoint point) {
    Configuration settings = point.configuration();
    boolean hasThroughput = false;
    for (PhasePlan phase : point.phases()) {
      String name = phase.name();
      if (settings.booleanOf(name + PhasePlan.REOPEN)) {
        settings.target().require(TargetKind::isBare, name + PhasePlan.REOPEN);
      }
      double peak = settings.doubleOf(name + PhasePlan.PEAK);
      if (peak < 1 || peak > 1000) {
        throw new UserException(name + PhasePlan.PEAK + " is " + peak + ", but must be 1 to 1000");
      }
      if (phase.isClosed(settings)) {
        hasThroughput = true;
      } else if (settings.doubleOf(name + ".rate") == 0 && !CommonRate.applies(settings, phase)
          && !phase.isRecorded(settings) && (!hasThroughput || settings.doubleOf(name + ".rateShare") == 0)) {
        throw new UserException("phase " + name + " is an open loop without a rate; set " + name + ".rate, or "
            + (hasThroughput ? name + ".rateShare above 0" : "put a closed loop such as max before it"));
      }
      if (phase.isAtRateOfReference(settings)) {
        checkBaselines(point.designs());
      }
    }
  }

  private void checkBaselines(List<String> designs) {
    for (String design : designs) {
      String baseline = baselines.get(design);
      if (baseline != null && !designs.contains(baseline)) {
        throw new UserException("the rate of " + design + " comes from " + baseline
            + ", which is not measured in this run; add it to the designs");
      }
    }
  }
}
