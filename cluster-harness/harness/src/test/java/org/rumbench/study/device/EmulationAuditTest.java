package org.rumbench.study.device;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.machine.EmulatedDisks.Counter;

class EmulationAuditTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @CsvSource({"100,1,100,", "100,50,100,page cache", "50,0,100,bytes read", "100,0,50,bytes written"})
  void findsTheBytesThatTheDiskDidNotSee(long directMib, long cachedMib, long acceptedMib, @Nullable String words) {
    EmulationAudit audit = new EmulationAudit(Map.of(Counter.READ_BYTES, directMib * MIB,
        Counter.CACHED_READ_BYTES, cachedMib * MIB, Counter.ACCEPTED_BYTES, acceptedMib * MIB), 100 * MIB, 100 * MIB);

    assertThat(audit.bypass().orElse("none")).contains(Objects.requireNonNullElse(words, "none"));
  }

  @ParameterizedTest
  @CsvSource({"1,100,5,false", "5,100,5,true", "1,300,5,true", "1,100,20,true"})
  void aHostIsSlowIfItSetsTheTailOrTheMean(long lateWaits, long excessNanos, long stallNanos, boolean isSlow) {
    EmulationAudit audit = new EmulationAudit(Map.of(Counter.WAITS, 1_000L, Counter.LATE_WAITS, lateWaits,
        Counter.MODELLED_NANOS, 1_000L, Counter.EXCESS_NANOS, excessNanos, Counter.STALL_NANOS, stallNanos), 0, 0);

    assertThat(audit.slowHost(1_000).isPresent()).isEqualTo(isSlow);
  }
}
