package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.rumbench.harness.command.AdviseOutput.output;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The node counts of `advise`, and what its answer says that they rest on.
class NodeCountTest {
  private static final String SMALL_VALUES = "advise --value-bytes 300 --reads 70% ";
  private static final String README =
      SMALL_VALUES + "--total-data 200GB --total-rate 20000 --memory 16GiB --device gp3";
  private static final String LEVELED = " --set engines=leveled";

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertThat(found.find()).as("%s in %s", pattern, text).isTrue();
    return found.group(1);
  }

  private static int nodes(String answer, String design) {
    return Integer.parseInt(find("(?m)^" + design + " +([0-9,]+) ", answer).replace(",", ""));
  }

  private static double load(String answer, String design) {
    return Double.parseDouble(find("(?s)throughput, op/s.*?\n" + design + " +([0-9,]+) ", answer).replace(",", ""));
  }

  /// Follows the advice on the volume, and returns the count that it promised.
  private static int provisioned(String question, String answer) {
    int promised = Integer.parseInt(find("per volume, \\S+ would need \\D*([0-9]+) nodes", answer));
    String again = output(0, question + " " + find("sustain that[^:]*: add (.*)", answer));

    assertThat(nodes(again, find("per volume, (\\S+)", answer))).isEqualTo(promised);
    return promised;
  }

  @Test
  @Tag("deep")
  void theAnswerToTheReadmeFitsOneScreenAndSaysWhatItRestsOn() {
    String answer = output(0, README);

    assertThat(answer).startsWith("Advice: leveled on 8 nodes.")
        .contains("op/s per node", "cache hits", "The volume's IOPS set this count", "direct reads")
        .contains("per volume, leveled would need 3 nodes")
        .contains("with uniform keys, leveled would need 14 nodes", "does not predict the p99 of a full-size node")
        .containsPattern("--set device.readIops=([0-9]+) --set device.writeIops=\\1\n")
        .doesNotContain("at least", "Refilling", "quorums do not", "The row of");
    assertThat(provisioned(README, answer)).isEqualTo(3);
    assertThat(AdviseOutput.wrapped(0, README + " --disk 500GB").lines()
        .mapToInt(line -> 1 + line.length() / 120).sum()).isLessThanOrEqualTo(30);
  }

  @Test
  @Tag("deep")
  void aFasterVolumeCanFavourAnotherDesignAndNeedMoreBandwidth() {
    String question = "advise --value-bytes 2KB --reads 90% --total-data 1TB --total-rate 50000 --memory 64GiB "
        + "--disk 1900GB --device gp3";
    String answer = output(0, question);
    String large =
        "advise --value-bytes 100KB --total-data 1TB --total-rate 2000 --memory 16GiB --device gp3" + LEVELED;
    String ofBytes = output(0, large);

    assertThat(provisioned(question, answer)).isLessThanOrEqualTo(6);
    assertThat(answer).contains("and their CPU serves 50,000 op/s");
    assertThat(ofBytes).contains("The volume's bandwidth sets this count", "--set device.writeBytesPerSecond=");
    assertThat(Long.parseLong(find("readIops=([0-9]+)", ofBytes)) << 18).as("gp3 allows 256 KiB/s for each IOPS")
        .isGreaterThanOrEqualTo(Long.parseLong(find("readBytesPerSecond=([0-9]+)", ofBytes)));
    assertThat(provisioned(large, ofBytes)).isLessThan(nodes(ofBytes, "leveled"));
  }

  @Test
  @Tag("deep")
  void aVolumeThatIsTooSmallForItsIopsGetsItsSize() {
    String question = "advise --value-bytes 1000 --total-data 20GB --total-rate 60000 --memory 1GiB --device gp3";

    assertThat(output(0, question + " --disk 40GB"))
        .containsPattern("With 32,000 IOPS, [0-9]+ MB/s and a size of at least 64 GiB per volume");
    assertThat(output(0, question + " --disk 200GB" + LEVELED)).contains("per volume").doesNotContain("a size of");
  }

  @Test
  @Tag("deep")
  void designsAreEqualIfTheDataFitInMemory() {
    String answer = output(0,
        "advise --value-bytes 1000 --reads 90% --total-data 5GB --total-rate 100000 --memory 32GiB --device gp3");

    assertThat(answer.lines().findFirst().orElseThrow()).contains("size-tiered", "bitcask", "equal to it");
    assertThat(Math.abs(nodes(answer, "bitcask") - nodes(answer, "size-tiered"))).isLessThanOrEqualTo(1);
  }

  /// WiscKey, whose forecast is the second lowest, has the highest simulated load.
  @Test
  void theLoadsOfCachedDataTieWithinAWiderError() {
    assertThat(output(0, "advise --plan --value-bytes 10000 --reads 90% --data 200MB --memory 512MiB --device gp3"))
        .contains("The throughputs of leveled, size-tiered, bitcask and wisckey are equal within the error");
  }

  /// The expected values are those of a simulated node of this size.
  @Test
  void aCacheThatHoldsTheDataMissesOnlyNewPages() {
    String question = "advise --plan --value-bytes 1000 --reads 90% --device gp3 "
        + "--set engines=size-tiered,bitcask --set engine.size-tiered.memtableBytes=512k "
        + "--set engine.size-tiered.logReserveBytes=512k --set engine.size-tiered.minTableBytes=128k "
        + "--set engine.bitcask.segmentBytes=1m";
    String answer = output(0, question + " --data 30MB --memory 192MiB");
    String smaller = output(0, question + " --data 5MB --memory 32MiB");

    assertThat(load(answer, "size-tiered")).isCloseTo(57_700, withinPercentage(25));
    assertThat(load(answer, "bitcask")).isCloseTo(59_800, withinPercentage(25));
    assertThat(List.of(answer, smaller))
        .allMatch(each -> each.contains("The throughputs of size-tiered and bitcask are equal within the error"));
  }

  @Test
  void aReadOnlyServiceInMemoryNeedsNoNodesForItsColdStart() {
    String question = "advise --workload c --total-data 5GB --total-rate 20000 --memory 32GiB --device gp3";

    assertThat(output(0, question + LEVELED)).startsWith("Advice: leveled on 3 nodes.").contains("100.0 %")
        .contains("The disks are less than 1 % busy").doesNotContain("./rumbench");
  }

  @Test
  @Tag("deep")
  void onAFastDiskTheCpuMayDecideAndNoCheckIsPrinted() {
    List<String> questions = List.of(
        SMALL_VALUES + "--total-data 200GB --total-rate 1000000 --memory 64GiB --disk 2TB",
        SMALL_VALUES + "--total-data 200GB --total-rate 200000 --memory 16GiB" + LEVELED,
        "advise --value-bytes 2KB --reads 90% --total-data 1TB --total-rate 50000 --memory 64GiB --disk 1900GB");
    for (String question : questions) {
      assertThat(output(0, question + " --device nvme")).containsPattern("^Advice: \\S+ on at least [0-9]+ nodes")
          .contains("The CPU may decide: a node would serve", "No simulation can check this")
          .doesNotContain("./rumbench", "per volume");
    }
  }

  @Test
  @Tag("deep")
  void aCheckOnAFastDiskSaysThatItsCpuMaySaturate() {
    assertThat(output(0, SMALL_VALUES + "--total-data 200GB --total-rate 9000 --memory 16GiB --device nvme" + LEVELED))
        .contains("a scale model of the survivors", "although its CPU may limit it first", "./rumbench run");
  }

  /// The expected loads are those of a simulated node of this size.
  @Test
  @Tag("deep")
  void largeBlocksCostNodesAndReachTheCheck() {
    String blocks = " --set engine.*.blockBytes=64k";
    String node = SMALL_VALUES + "--plan --data 10MB --memory 2MiB --device gp3" + LEVELED;
    String cluster = output(0, README + LEVELED + blocks);

    assertThat(load(output(0, node), "leveled")).isCloseTo(5_341, withinPercentage(10));
    assertThat(load(output(0, node + blocks), "leveled")).isCloseTo(3_608, withinPercentage(15));
    assertThat(output(0, node + blocks)).containsPattern("leveled +[0-9,]+ +bandwidth");
    assertThat(nodes(cluster, "leveled")).isEqualTo(10);
    assertThat(cluster).contains("--set engine.leveled.blockBytes=64k").doesNotContain("ignore");
  }

  @Test
  @Tag("deep")
  void theCheckLeavesOutOnlyTheSizesThatFollowTheMemory() {
    assertThat(output(0, "advise --value-bytes 4000 --reads 20% --total-data 500GB --total-rate 5000 --memory 16GiB "
        + "--device gp3 --set engines=wisckey --set engine.wisckey.separationThresholdBytes=1m "
        + "--set engine.*.memtableBytes=128m"))
        .contains("--set engine.wisckey.separationThresholdBytes=1m", "It scales memtableBytes with its smaller memory")
        .doesNotContain("memtableBytes=");
  }

  @Test
  @Tag("deep")
  void theFewestNodesWinOverTheLeastSpace() {
    String answer = output(0, "advise --value-bytes 2000 --reads 50% --total-data 50GB --total-rate 50000 "
        + "--memory 16GiB --disk 200GB --device gp3");
    int advised = nodes(answer, find("^Advice: (\\S+)", answer));

    for (String design : List.of("leveled", "size-tiered", "bitcask", "wisckey")) {
      assertThat(advised).as(answer).isLessThanOrEqualTo(nodes(answer, design));
    }
  }

  @Test
  @Tag("deep")
  void defaultOptionsStayUnlessOthersWinByMoreThanTheError() {
    List<String> questions = List.of(README + " --disk 500GB --zipf 0.8",
        "advise --total-data 200GB --total-rate 20000 --memory 16GiB --device gp3",
        "advise --value-bytes 1000 --reads 99% --total-data 400TB --total-rate 1000000 --memory 128GiB --device gp3");
    for (String question : questions) {
      assertThat(output(0, question + LEVELED)).doesNotContain("The row of", "engine.leveled");
    }
    assertThat(output(0, "advise --value-bytes 10000 --reads 0% --total-data 1TB --total-rate 20000 --memory 16GiB "
        + "--device gp3" + LEVELED)).contains("The row of leveled needs --set engine.leveled.");
  }

  @Test
  @Tag("deep")
  void aLongRefillAndQuorumsThatDoNotOverlapAreNamed() {
    String five = README + " --disk 500GB --replicas 5" + LEVELED;
    String stale = output(0, five);
    String majorities = output(0, five + " " + find("For majorities, add (.*)", stale));

    assertThat(stale).contains("The quorums do not overlap");
    assertThat(majorities).doesNotContain("quorums do not");
    assertThat(nodes(majorities, "leveled")).isGreaterThan(nodes(stale, "leveled"));
    assertThat(output(0, "advise --value-bytes 10000 --total-data 100TB --total-rate 1000 --memory 64GiB --device gp3"))
        .containsPattern("Refilling a lost node with its [0-9,]+ GB would take at least 8\\.83 days");
  }

  @Test
  @Tag("deep")
  void bitcaskIsLimitedByItsKeyDirectoryWhereMoreMemoryWouldNotHelp() {
    String question = "advise --value-bytes 300 --total-data 9TB --set engines=bitcask --memory ";

    assertThat(output(0, question + "186GiB")).containsPattern("bitcask +[0-9]+ +key directory");
    assertThat(output(0, question + "32GiB")).containsPattern("bitcask +[0-9]+ +memory");
  }

  @Test
  void anEngineOptionThatNoForecastReadsIsNamed() {
    String question = SMALL_VALUES + "--plan --data 1GB --memory 128MiB --set engines=leveled,bitcask ";

    assertThat(output(0, question + "--set engine.*.l0StopTrigger=100 --set engine.leveled.bloomBitsPerKey=5"))
        .contains("The forecasts ignore engine.*.l0StopTrigger.");
    assertThat(output(0, question + "--set engine.bitcask.mergeDeadFraction=0.3")).doesNotContain("ignore");
    assertThat(output(0, question + "--set engine.leveled.blockCacheBytes=16m"))
        .contains("The forecasts ignore engine.leveled.blockCacheBytes.");
    assertThat(output(0, "advise --plan --value-bytes 4000 --data 1GB --memory 128MiB --set engines=wisckey "
        + "--set engine.wisckey.separationThresholdBytes=1000")).doesNotContain("ignore");
  }

  @Test
  void getsThatAFilterRejectsAreNoCacheHits() {
    assertThat(output(0, "advise --workload c --total-data 20GB --memory 1GiB --set workload.absentShare=1" + LEVELED))
        .contains("reads/get").doesNotContain("cache hits");
  }

  @Test
  @Tag("deep")
  void aTraceOfDiskSpaceDoesNotDecide() {
    assertThat(output(0, "advise --value-bytes 100 --reads 95% --total-data 20GB --total-rate 15000 --memory 32GiB "
        + "--device gp3")).startsWith("Advice: leveled on 3 nodes.");
  }

  @Test
  @Tag("deep")
  void moreSkewNeedsFewerNodes() {
    assertThat(nodes(output(0, README + LEVELED + " --disk 500GB --zipf 0.99"), "leveled")).isBetween(5, 7);
  }

  @Test
  @Tag("deep")
  void bothIopsKeysKeepTheirMeaning() {
    assertThat(nodes(output(0, README + LEVELED + " --set device.readIops=16000"), "leveled")).isEqualTo(3);
    assertThat(nodes(output(0, README + LEVELED + " --set device.writeIops=16000"), "leveled")).isBetween(7, 8);
  }

  @Test
  void aMissingOrMisspelledOptionIsNamed() {
    String question = "advise --plan --data 1GB" + LEVELED;

    assertThat(output(2, question)).contains("--memory").doesNotContain("--total-data").hasLineCount(1);
    assertThat(output(2, question + " --memory 1GiB --p99 10ms")).contains("forecasts no latency").hasLineCount(1);
    assertThat(output(0, question + " --memory 1GiB --compression 3x"))
        .isEqualTo(output(0, question + " --memory 1GiB --compression 3"));
    assertThat(output(2, README.replace("20000", "20k"))).contains("'20k' is not a number such as 20000");
    assertThat(output(2, README.replace("20000", "20,000"))).contains("write it without commas");
  }
}
