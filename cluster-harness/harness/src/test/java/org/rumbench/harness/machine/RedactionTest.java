package org.rumbench.harness.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.runtime.Seeds;
import org.rumbench.runtime.system.JvmFlags;
import org.rumbench.workload.system.WorkloadFiles;

class RedactionTest {
  @Test
  void keepsWhatDescribesTheMeasurement() {
    String options = String.join(" ", JvmFlags.REQUIRED) + " -Xmx1g -XX:+UseZGC -XX:TieredStopAtLevel=1 -Dchecks=false"
        + " -XX:CompilationMode=default -XX:AllocatePrefetchDistance=-1 -Djdk.nio.maxCachedBufferSize=4096";
    assertThat(Redaction.jvmOptions(options)).isEqualTo(options);
    for (String workload : WorkloadFiles.builtIn()) {
      WorkloadFiles.read(workload).forEach(
          (name, value) -> assertThat(Redaction.setting("workload.ycsb." + name, value)).isEqualTo(value));
    }
    assertThat(Redaction.commandLine("run --set 'pw=a'\\''b c' --set pw=d --set pwx=1", "pw"))
        .isEqualTo("run --set pw=REDACTED --set pw=REDACTED --set pwx=1");
  }

  static LongStream seeds() {
    return Seeds.of(20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noPartOfAnOptionValueSurvives(long seed) {
    Random random = new Random(seed);
    List<String> pieces = List.of("secret", " ", "\n", "=", ":", " -Dsecret", "1234", ",");
    for (String name : List.of("-Dx=", "-javaagent:", "-agentlib:", "-XX:OnError=")) {
      String quote = random.nextBoolean() ? "'" : "\"";
      String value = random.ints(8, 0, pieces.size()).mapToObj(pieces::get).collect(Collectors.joining());
      String option = (random.nextBoolean() ? name + quote : quote + name) + "secret" + value + quote;
      assertThat(Redaction.jvmOptions("-ea " + option + " -Xmx1g")).isEqualTo("-ea " + name + "REDACTED -Xmx1g");
    }
  }
}
