package org.rumbench.harness.targets;

import java.util.List;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.Settings;

/// Makes the planner refuse the settings that our cluster would refuse at start-up.
public final class ClusterPlanning implements PlanExtension {
  @Override
  public List<Setting> settings() {
    return List.of();
  }

  @Override
  public void check(Configuration settings, List<PhasePlan> phases) {
    if (Settings.isExternal(settings) || settings.text(Settings.TARGET).equals("engine")) {
      return;
    }
    try {
      ClusterTarget.config(settings);
    } catch (IllegalArgumentException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }
}
