package org.rumbench.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PhaseTest {
  private static final List<String> READ = List.of("READ");

  @SuppressWarnings("NullAway.Init") // before each test
  private Phase any;
  private long samples = 10_000;

  @BeforeEach
  void invent(@TempDir Path directory) throws IOException {
    any = RunFixture.write(new RunStore(directory), RunFixture.Plan.small()).record().cells().getFirst()
        .phase(Phase.RUN).orElseThrow();
  }

  /// An open loop at 1,000 op/s: of 10,000 operations so many reads fail, and so many answers come in time.
  private Phase phase(long failed, @Nullable Long inTime) {
    return new Phase(any.name(), "poisson", 0, 12, 1_000.0, 10_000 / 12.0, 10_000,
        List.of(new OperationCount("READ", 10_000 - failed, 0, 0, failed, 0, 0, 0)),
        List.of(new LatencySummary("READ", LatencyKind.RESPONSE, samples, 1, 1, 1, 1, 1, 1, 1, "")),
        any.background(), 0,
        null, inTime, null, null);
  }

  /// Failures are longer than any answer: a design must not get a short tail by them.
  @Test
  void aPercentileThatIsAFailureIsLeftOut() {
    assertThat(phase(10, null).response(READ, 0.999)).isPresent();
    assertThat(phase(11, null).response(READ, 0.999)).isEmpty();
    assertThat(phase(11, null).response(READ, 0.99)).isPresent();
  }

  /// The last answer came two seconds after the others.
  @Test
  void oneLateAnswerDoesNotLowerTheRate() {
    assertThat(phase(0, 9_999L).answeredOperationsPerSecond()).isEqualTo(999.9);
    assertThat(phase(0, null).answeredOperationsPerSecond()).as("of an older run").isEqualTo(10_000 / 12.0);
  }

  @Test
  void aPercentileNeedsTenSamplesBeyondIt() {
    samples = 9_999;
    assertThat(phase(0, null).response(READ, 0.999)).isEmpty();
    assertThat(phase(0, null).response(READ, 0.99)).isPresent();
    samples = 1;
    assertThat(phase(0, null).response(READ, 0.5)).isEmpty();
    assertThat(phase(0, null).response(READ, 0)).as("the maximum").isPresent();
  }
}
