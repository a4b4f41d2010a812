package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.analysis.text.Names;
import org.rumbench.harness.cell.KeptExpiredData;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.StudyPlan;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.sizing.ExpiringValues;
import org.rumbench.harness.plan.store.StoreKeys;

/// What the plan says of values that expire during a cell. Each text is empty where none does.
final class ExpiryText {
  private ExpiryText() {}

  /// The settings that free them, for the `designs` of the run.
  static String freeing(PlannedCell cell, List<String> designs) {
    Configuration settings = cell.configuration();
    if (!expire(cell)) {
      return "";
    }
    List<String> clauses = new ArrayList<>();
    List<String> dropping =
        designs.stream().filter(design -> "true".equals(settings.texts().get(ExpiringValues.dropKey(design)))).toList();
    if (!dropping.isEmpty()) {
      clauses.add(Names.list(dropping) + (dropping.size() == 1 ? " has " : " have ") + ExpiringValues.DROP_OPTION);
    }
    if (!settings.target().isBare() && StoreKeys.PURGE_INTERVAL.isOn(settings)) {
      clauses.add("the cluster purges every " + StoreKeys.PURGE_INTERVAL.in(settings) + " s, with a grace period of "
          + StoreKeys.PURGE_GRACE.in(settings) + " s");
    }
    return String.join("; ", clauses);
  }

  /// The notice for a cell in which nothing frees them.
  static String notice(PlannedCell cell) {
    Configuration settings = cell.configuration();
    if (!expire(cell) || StudyPlan.needing(StudyPlan.Need.PURGE, settings).isPresent()) {
      return "";
    }
    return KeptExpiredData.cause(cell.design(), settings)
        .map(cause -> "expired values stay on disk, so space gets no verdict: " + cause).orElse("");
  }

  private static boolean expire(PlannedCell cell) {
    return ExpiringValues.ttlSeconds(cell.configuration(), cell.phases()).isPresent();
  }
}
