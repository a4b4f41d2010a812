package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// The first paragraph of a simulated sweep says what the swept parameter did.
@Tag("deep")
class SweepAnswerTest {
  private static final String ON_DISK = " --engines leveled --data 4MB --set target=simulated --device gp3"
      + " --set floor=false --set workload.overwrites=0.5 --set workload.preconditioning=0 --set workload.ageing=0";
  private static final String LADDER = "tail-latency --engines leveled --nodes 1 --set workload.overwrites=0.5"
      + " --set workload.preconditioning=1 --set ladder.overwrites=0.5 --set ladder.steps=common --set points=default";
  private static final String RATES = "from [0-9,*]+ to [0-9,*]+ op/s";

  @TempDir private Path directory;

  private RunAnswer answer(int status, String options) throws IOException {
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(status, Path.of("../.."), ("run " + options + " --out " + out).split(" ", -1));
    StoredRun run = RunStore.load(out);
    return RunAnswer.of(run.record(), Studies.views(run));
  }

  @Test
  void threadsRaiseTheThroughputAndLeaveTheAmplification() throws IOException {
    RunAnswer answer =
        answer(0, "--workload a --nodes 1 --sweep threads=1,4,16 --rate 500 --set max.seconds=3 --seconds 4" + ON_DISK);

    assertThat(answer.sentence())
        .containsPattern("^Going from threads 1 to 16 raises modelled throughput " + RATES)
        .containsPattern("no significant change in [^.]*writes");
  }

  @Test
  void aLargerReadQuorumLowersTheThroughput() throws IOException {
    RunAnswer answer = answer(0,
        "--workload c --sweep read-quorum=1,2,3 --threads 16 --set max.seconds=2 --rate 500 --seconds 1" + ON_DISK);

    assertThat(answer.sentence())
        .containsPattern("lowers modelled throughput " + RATES);
  }

  @Test
  void aSweptRateIsComparedUntilItIsNotSustained() throws IOException {
    RunAnswer answer = answer(3,
        "--workload a --nodes 1 --sweep rate=1000,4000,16000,32000 --set max.seconds=1 --seconds 3" + ON_DISK);

    assertThat(answer.sentence()).containsPattern("read p99")
        .contains("The offered rate is not sustained with rate 16,000 and 32,000.");
    assertThat(answer.warnings()).noneMatch(warning -> warning.summary().contains("rates differ"));
  }

  @Test
  void aCrossedSweepBlamesTheKeyThatOverloads() throws IOException {
    RunAnswer answer = answer(3, "--workload c --nodes 1 --threads 1 --sweep rate=300,55000 --set max.seconds=1"
        + " --seconds 1 --sweep engine.leveled.blockBytes=4k,8k,16k" + ON_DISK.replace("4MB", "2MB"));

    assertThat(answer.sentence()).contains("The offered rate is not sustained with rate 55,000.")
        .doesNotContain("no metric can be compared");
  }

  @Test
  void theStudyOfDevicesHidesNoMetric() throws IOException {
    RunAnswer answer = answer(0, "--workload c --nodes 1 --sweep device.readIops=1000,3000 --set max.seconds=3"
        + " --rate 500 --seconds 4 --memory 1MiB" + ON_DISK.replace("leveled", "leveled,size-tiered"));

    assertThat(answer.study()).isNotNull();
    assertThat(answer.sentence())
        .containsPattern("^Going from read iops 1,000 to 3,000 raises modelled throughput[*.;]");
  }

  /// Only a phase of three overwrites gives the saturation throughput an interval. That is long, so this is nightly;
  /// the sweep of IOPS covers the same path.
  @Test
  @Tag("nightly")
  void largeBlocksLowerTheLoadAtBothNamedPoints() throws IOException {
    RunAnswer answer = answer(0, LADDER.replace(" --set points=default", "")
        + " --value-bytes 300 --reads 70% --data 3MB --memory 1MiB --set gauge.seconds=4 --seconds 40"
        + " --sweep engine.*.blockBytes=4k,64k");

    assertThat(answer.sentence()).containsPattern("^Going from block bytes 4k to 64k lowers modelled saturation "
        + "throughput(?!\\*? (by|with) )");
  }

  @Test
  void theLoadThatFillsTheDiskFollowsItsIops() throws IOException {
    RunAnswer answer = answer(0,
        LADDER + " --value-bytes 4000 --reads 80% --data 10MB --sweep device.readIops=3000,6000,12000");

    assertThat(answer.sentence()).containsPattern(
        "^Going from read iops 3,000 to 12,000 raises modelled saturation throughput " + RATES);
  }

  @Test
  void aPointThatSustainsNoRateHasItsReason() throws IOException {
    RunAnswer answer = answer(0, LADDER + " --data 15MB --sweep engine.*.compactionBytesPerSecond=0,4MB/s");

    assertThat(answer.sentence())
        .startsWith("The offered rate is not sustained with compaction bytes per second 4MB/s.");
    assertThat(answer.details()).containsPattern("4MB/s\\) sustains no rate: backlog grows at [0-9,]+ op/s");
  }
}
