package org.rumbench.harness.plan.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.storage.sim.MemoryMedium;

/// A design's option check rejects exactly what opening the design would reject.
class EngineOptionCheckTest {
  @Test
  void checkAgreesWithOpenForEveryOption() {
    int rejected = 0;
    for (EngineFactory factory : Engines.all()) {
      if (factory.isTestEngine() || factory.isOutside()) {
        continue;
      }
      for (OptionSpec option : factory.options()) {
        for (String text : option.kind() == OptionSpec.Kind.BOOLEAN ? List.of("true") : List.of("-1", "0", "3")) {
          EngineOptions options = EngineOptions.of(factory.options(), Map.of(option.name(), text));
          Environment environment = new SimRuntime(1).environment("engine");
          try (Storage storage = new MemoryMedium().open(environment)) {
            Throwable opening =
                catchThrowable(() -> factory.open(new EngineContext(environment, storage, options, _ -> {})));
            assertThat(String.valueOf(catchThrowable(() -> factory.checkOptions(options))))
                .as("%s %s=%s", factory.name(), option.name(), text).isEqualTo(String.valueOf(opening));
            rejected += opening == null ? 0 : 1;
          }
        }
      }
    }
    assertThat(rejected).isGreaterThan(100);
  }
}
