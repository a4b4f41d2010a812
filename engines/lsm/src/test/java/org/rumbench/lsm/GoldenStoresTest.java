package org.rumbench.lsm;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.engine.EngineFactory;
import org.rumbench.lsm.twocomponent.TwoComponentFactory;
import org.rumbench.testkit.GoldenContract;

/// The golden stores of the designs whose contracts run only in the deep tier.
@ParameterizedClass
@MethodSource("designs")
record GoldenStoresTest(EngineFactory factory) implements GoldenContract {
  static Stream<EngineFactory> designs() {
    return Stream.of(new LazyLeveledFactory(), new TimeWindowFactory(), new UnifiedFactory(), new UniversalFactory(),
        new TwoComponentFactory());
  }
}
