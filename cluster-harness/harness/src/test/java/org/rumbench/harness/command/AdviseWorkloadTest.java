package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.harness.command.AdviseOutput.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `advise` says where it takes a workload otherwise than `run` does.
class AdviseWorkloadTest {
  private static final String BLIND = " --set workload.update=whole-record";
  private static final String NODE = "advise --data 1GB --memory 64MiB --plan --set engines=bitcask --workload ";

  @TempDir private Path directory;

  @Test
  @Tag("deep")
  void aClusterGetsTheAdviceThatBlindUpdatesWouldGive() {
    String question = "advise --workload a --total-data 200GB --total-rate 20000 --memory 16GiB --device gp3";
    String reading = output(0, question);
    String blind = output(0, question + BLIND);

    assertThat(reading).contains("Updates read first, as in YCSB. With blind updates, the advice "
        + "would be " + advice(blind).group(1) + ": add" + BLIND);
    assertThat(advice(reading).group(2)).as("as in the manual").isEqualTo("12");
    assertThat(advice(blind).group(2)).as("as in the manual").isEqualTo("8");
    assertThat(blind).doesNotContain("read first");
  }

  private static MatchResult advice(String answer) {
    return Pattern.compile("Advice: (\\S+ on (\\d+) nodes)").matcher(answer).results().findFirst().orElseThrow();
  }

  @Test
  void oneNodeGetsTheShareOfGetsThatBlindUpdatesWouldLeave() {
    assertThat(output(0, NODE + "a")).contains("Updates read first, as in YCSB. With blind updates, "
        + "50 % of the operations would read instead of 100 %: add" + BLIND);
  }

  @Test
  void updatesThatAreAbsentBlindOrChosenNeedNoRemark() {
    assertThat(output(0, NODE + "c")).doesNotContain("blind");
    assertThat(output(0, NODE + "a" + BLIND)).doesNotContain("blind");
    assertThat(output(0, NODE + "a --set workload.update=read-modify-write")).doesNotContain("blind");
  }

  @Test
  void batchesOfDeletesAreRefusedForWhatTheyAreWhateverTheirSize() throws IOException {
    Path file = Files.writeString(directory.resolve("purge.properties"), """
        recordcount=20000
        fieldcount=1
        fieldlength=1000
        insertorder=ordered
        zeropadding=10
        readproportion=0
        updateproportion=0
        insertproportion=0.999
        deleteproportion=0.001
        deletebatch=1000
        """);
    String question = "advise --workload " + file + " --data 10GB --memory 8GiB";
    String reason = "batches of deletes cannot be forecast; measure them with ./rumbench run tour --workload FILE";

    assertThat(output(2, question)).contains(reason);
    assertThat(output(2, question + " --set workload.ycsb.deletebatch=10")).contains(reason);
    assertThat(output(2, question + " --set workload.ycsb.deletebatch=50000")).contains(reason);
  }
}
