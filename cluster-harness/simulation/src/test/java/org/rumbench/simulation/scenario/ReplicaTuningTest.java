package org.rumbench.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.ServiceLoader;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.ReadPolicy;
import org.rumbench.engine.EngineFactory;

class ReplicaTuningTest {
  @ParameterizedTest
  @EnumSource(names = {"ANY", "STRONG", "MEMBERSHIP"})
  void seedsDrawEveryReadPolicyTheJitterAndSeveralReadLanes(ScenarioKind kind) {
    List<EngineFactory> designs = ServiceLoader.load(EngineFactory.class).stream().map(ServiceLoader.Provider::get)
        .filter(design -> design.name().equals("leveled")).toList();
    List<ClusterConfig> configs =
        LongStream.rangeClosed(1, 200).mapToObj(seed -> kind.draw(seed, designs).config()).toList();

    assertThat(configs).map(config -> config.reads().policy().kind()).contains(ReadPolicy.Kind.values());
    assertThat(configs).anyMatch(config -> config.reads().policy().retryMicros() > 0)
        .anyMatch(config -> config.jitter().percent() > 0)
        .anyMatch(config -> config.threads().storageThreads() > 2);
  }
}
