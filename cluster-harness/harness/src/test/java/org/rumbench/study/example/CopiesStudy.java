package org.rumbench.study.example;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Direction;
import org.rumbench.result.MetricKind;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.study.Probe;
import org.rumbench.study.Study;
import org.rumbench.study.StudyContext;

/// An example study: counts the values that all replicas hold at the end, in cells that set `copies.count`.
public final class CopiesStudy implements Study {
  private static final String SETTING = "copies.count";
  private static final MetricSpec PER_RECORD =
      MetricSpec.of("copies.per-record", "Copies per record", "", Direction.HIGHER, MetricKind.COUNT);

  @Override
  public String name() {
    return "copies";
  }

  @Override
  public List<Setting> settings() {
    return List.of(new Setting(SETTING, Setting.Kind.BOOLEAN, "false", List.of(), "count the copies of all records"));
  }

  @Override
  public List<MetricSpec> metrics() {
    return List.of(PER_RECORD);
  }

  @Override
  public Optional<Probe> open(StudyContext context) {
    if (!context.settings().booleanOf(SETTING)) {
      return Optional.empty();
    }
    Map<String, Double> counts = new HashMap<>();
    return Optional.of(new Probe() {
      @Override
      public void afterSettle(List<NodeSample> nodes) {
        context.target().replicas().eachValue((_, _, _, _, _, _, _) -> counts.merge("values", 1.0, Double::sum));
      }

      @Override
      public Map<String, Double> observations() {
        return counts;
      }
    });
  }

  @Override
  public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
    Double values = observations.get("values");
    return values == null ? List.of() : List.of(new MetricValue(PER_RECORD, values / cell.workload().records()));
  }
}
