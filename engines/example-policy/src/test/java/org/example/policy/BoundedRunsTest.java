package org.example.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.Forecast;
import org.rumbench.testkit.PolicyContract;

/// Inherits the model, crash, fault and corruption tests.
class BoundedRunsTest extends PolicyContract {
  @Override
  public EngineFactory factory() {
    return new BoundedRuns();
  }

  /// The same operations must give the same answers under each of these.
  @Override
  public List<Map<String, String>> optionSets() {
    return List.of(Map.of(), Map.of("maxRuns", "1", "sizeRatio", "1"), Map.of("maxRuns", "6", "tableBytes", "512"));
  }

  @Test
  void moreRunsTradeReadsForWrites() {
    Forecast few = forecast(1);
    Forecast many = forecast(6);
    assertThat(few.filtersPerRead()).isLessThanOrEqualTo(2).isLessThan(many.filtersPerRead());
    assertThat(few.writeAmplification()).isGreaterThan(many.writeAmplification());
  }

  private Forecast forecast(int maxRuns) {
    EngineOptions options = EngineOptions.of(factory().options(), Map.of("maxRuns", Integer.toString(maxRuns)));
    return factory().forecast(options, new DataProfile(100_000, 16, 1_000, 200_000)).orElseThrow();
  }
}
