package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.rumbench.harness.command.AdviseOutput.column;
import static org.rumbench.harness.command.AdviseOutput.output;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.RunStore;

/// `advise` through the command line: its answers, its refusals, and a real scale model with its check.
@Tag("deep")
class AdviseCommandTest {
  private static final String QUESTION = "advise --plan --headroom 0 --value-bytes 200 --reads 80% --data 500GB --memory ";
  private static final String SMALL_VALUES = "advise --plan --value-bytes 300 --reads 70% ";

  @Test
  void rulesBitcaskOutByMemory() {
    assertThat(output(0, QUESTION + "64GiB")).contains("80 % read, 20 % update", "FORECAST for 500 GB",
        "bitcask is ruled out: its in-memory index takes 63 B for each of 2,242,152,466 keys", "limit of 64 GiB")
        .containsOnlyOnce("is ruled out").doesNotContain("MEASURED", "p99", "Note:");
    assertThat(output(0, QUESTION + "512GiB")).contains("cannot address more than 64 GiB");
  }

  /// Bitcask writes less in the runs at 1 and 10 GB, and WiscKey in the cost models.
  @Test
  void wisckeyDoesNotBeatBitcaskByTheErrorOfItsModel() {
    for (String size : List.of("1GB --memory 128MiB", "10GB --memory 2GiB")) {
      assertThat(output(0, "advise --plan --value-bytes 1000 --reads 0% --data " + size))
          .contains("Lowest write amp.: bitcask and wisckey, with no significant difference.", "wisckey may write more")
          .contains("Advice: no difference between bitcask and wisckey");
    }
  }

  @Test
  void keysAloneKnowPoliciesWithoutACostModelAndSkew() {
    String question = "advise --keys --data 100MB --memory 16MiB --set engines=leveled,unified";
    String zipfian = output(0, question);
    String uniform = output(0, question + " --set workload.distribution=uniform");

    assertThat(zipfian).contains("FORECAST from keys alone", "measured runs");
    for (String design : List.of("leveled", "unified")) {
      assertThat(column(zipfian, design, 0)).isBetween(2.0, 0.95 * column(uniform, design, 0));
    }
  }

  @Test
  void aWriteCostsTheSameAtAnyShareOfReads() {
    String question = "advise --keys --data 20MB --memory 4MiB --value-bytes 200 --reads ";
    String half = output(0, question + "50%");
    String nearlyAll = output(0, question + "99.9%");

    for (String design : List.of("leveled", "size-tiered")) {
      assertThat(column(nearlyAll, design, 0) / column(half, design, 0)).as(design).isBetween(0.95, 1.05);
    }
  }

  @Test
  void keysAloneRefuseWhatTheyDoNotCover() {
    String question = "advise --keys --memory 16MiB --data ";

    assertThat(output(2, question + "1GB --set engines=bitcask")).contains("bitcask is no LSM tree");
    assertThat(output(2, question + "100GB")).contains("memtables, above the limit", "raise memtableBytes");
    assertThat(output(2, question + "5TB")).contains("limit of 2^30");
    assertThat(output(2, question + "10MB --set engines=time-window")).contains("no clock");
    assertThat(output(2, question + "10MB --set workload.ycsb.deleteproportion=0.2")).contains("are deletes");
    assertThat(output(2, question + "1GB --disk 2GB")).contains("--disk has no effect");
    assertThat(output(2, "advise --plan --memory 16MiB --data 1GB --set engines=universal")).contains("add --keys");
  }

  @Test
  void rulesDesignsOutByDiskAndCapability() {
    assertThat(output(0, QUESTION + "64GiB --disk 650GB"))
        .contains("Advice: leveled, the only design that fits", "leveled is within 20 % of a limit");
    assertThat(output(0, "advise --plan --workload e --data 2TB --memory 128GiB --disk 4TB"))
        .doesNotContain("bitcask is within");
    assertThat(output(0, QUESTION + "64GiB --disk 500GB")).contains("Advice: none fits");
    assertThat(output(0, "advise --plan --workload e --data 1GB --memory 1GiB"))
        .contains("bitcask is ruled out: the workload has scans", "not compared");
  }

  @Test
  void needsRoomForTheLargestCompactionHoweverRareWritesAre() {
    String question = QUESTION + "64GiB --disk 1300GB --set engines=size-tiered --set engine.size-tiered.maxDeadShare=1";
    assertThat(output(0, question)).contains("the long run", "size-tiered is ruled out");
    assertThat(output(0, question.replace("80%", "99%"))).contains("size-tiered is ruled out");
    assertThat(output(0, question + " --set workload.overwrites=3 --set workload.ageing=0"))
        .contains("Advice: size-tiered", "The forecasts end after this work");
    assertThat(output(0, "advise --plan --workload e --data 500GB --memory 64GiB --disk 900GB")).contains("size-tiered is ruled out");
    assertThat(output(0, "advise --plan --workload d --data 600GB --memory 64GiB"))
        .contains("The forecasts end after these inserts");
  }

  @Test
  void triesTighterSettingsBeforeItRulesADesignOut() {
    String question = "advise --plan --value-bytes 4000 --reads 10% --data 500GB --memory 64GiB --set engines=bitcask "
        + "--headroom 0";

    assertThat(output(0, question + " --disk 700GB"))
        .contains("Advice: bitcask", "bitcask fits the disk only with --set engine.bitcask.mergeDeadFraction=0.");
    assertThat(output(0, question + " --disk 700GB --set engine.bitcask.mergeDeadFraction=0.5")).contains("none fits");
    assertThat(output(0, question + " --disk 501GB")).contains("even with --set engine.bitcask.mergeDeadFraction=0.1 it");
  }

  @Test
  void ranksNoMemoryThatLeavesOutAnIndexInTheCache() {
    String text = output(0, "advise --plan --value-bytes 4000 --reads 10% --data 500GB --memory 64GiB");

    assertThat(text).contains("Lowest write amp.", "The price of bitcask", "holds WiscKey's key tree")
        .doesNotContain("Lowest memory").doesNotContainPattern("iB\\s+of\\s+wisckey");
  }

  @Test
  void namesThePriceAndWhatTheRateAsksOfTheDrive() {
    String text = output(0, QUESTION + "64GiB --rate 10000 --disk 2TB");
    double writeAmplification = column(text, "leveled", 0);
    String load = text.substring(text.indexOf("read IOPS"));

    assertThat(text).containsPattern("The price of size-tiered: [0-9,]+ GB of disk \\(2.[0-9] times the [0-9]+ GB of leveled");
    assertThat(column(load, "leveled", 0))
        .isCloseTo(8_000 * column(text, "leveled", 1) + 2_000 * backgroundReads(text, "leveled"), withinPercentage(2));
    assertThat(column(load, "leveled", 2)).isCloseTo(2_000 * 223 * writeAmplification * 86_400 / 2e12, withinPercentage(2));
  }

  @Test
  void aDeviceRulesOutWhatCannotServeTheRate() {
    String text = output(0, SMALL_VALUES + "--data 200GB --memory 64GiB --rate 10000 --device gp3");

    assertThat(text).contains("device    cloud: 3,000 IOPS and 131 MB/s")
        .containsPattern("bitcask is ruled out: at 10,000 op/s it needs 3,[0-9]{3} IOPS and [0-9.]+ MB/s; "
            + "limited by IOPS")
        .doesNotContainPattern("Advice: [^.]*bitcask");
  }

  @Test
  void bothFormsAdviseASessionStoreTheSameAndShowTheSameWear(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("session.properties"), """
        recordcount=10000
        fieldcount=1
        fieldlength=2000
        readproportion=0.8
        updateproportion=0.14
        insertproportion=0.03
        deleteproportion=0.03
        requestdistribution=zipfian
        writeallfields=true
        """);
    String question = "advise --workload " + file + " --zipf 0.8 --memory 16GiB --disk 1TB --device nvme "
        + "--set engines=leveled,wisckey ";
    String cluster = output(0, question + "--total-data 400GB --total-rate 30000");
    String node = output(0, question + "--data 400GB --rate 30000 --plan");

    assertThat(List.of(cluster, node)).allSatisfy(text -> assertThat(text).containsOnlyOnce("Advice:")
        .contains("Advice: wisckey", "drive writes per day", "memtable  64 MiB in leveled"));
    assertThat(cluster).contains("choose wisckey: leveled writes 6.", "wisckey is within 20 % of the 700 GB");
    assertThat(node).contains("If wisckey should not fit after all, the next best is leveled.").doesNotContain("equal");
    for (String design : List.of("leveled", "wisckey")) {
      double perDay = 30_000 * 0.17 * 2_023 * column(node, design, 0) * 86_400 / 1e12;
      assertThat(listed(cluster, "Write amplification", design)).isEqualTo(column(node, design, 0));
      assertThat(listed(cluster, "drive writes per day", design)).isCloseTo(perDay, withinPercentage(1));
    }
  }

  private static double listed(String text, String title, String design) {
    String pattern = "(?s).*" + title + ":[^\n]*?" + design + " ([0-9]+[.]?[0-9]+).*";
    return Double.parseDouble(text.replaceFirst(pattern, "$1"));
  }

  @Test
  void anEqualDesignThatWritesMuchLessIsNamedWithItsPrice() {
    String question = "advise --value-bytes 4000 --reads 99% --memory 64GiB --disk 4TB --device gp3 ";
    String remark = "If SSD wear matters, choose bitcask: leveled writes [0-9.]+ times as much. The price of bitcask: ";

    assertThat(output(0, question + "--data 1TB --plan --set engines=leveled,bitcask"))
        .contains("Advice: leveled.").containsPattern(remark + "[0-9,]+ GB of disk \\(1");
    assertThat(output(0, question + "--total-data 1TB --set engines=leveled,bitcask"))
        .contains("Advice: leveled on").containsPattern(remark + "3 nodes, each with up to [0-9,]+ GB of disk");
    assertThat(output(0, question + "--total-data 1TB")).containsOnlyOnce("SSD wear matters").contains("3 nodes, each with");
    assertThat(output(0, question + "--data 1TB --plan --set engines=wisckey,bitcask")).doesNotContain("SSD wear matters");
  }

  @Test
  void aPresetThatSavesManyNodesIsTakenByBothForms() {
    String question = "advise --value-bytes 2000 --reads 80% --zipf 0.8 --memory 16GiB --disk 1TB --device nvme "
        + "--set engines=leveled,wisckey ";

    assertThat(List.of("--total-data 500GB --total-rate 15000", "--data 500GB --rate 15000 --plan"))
        .allSatisfy(form -> assertThat(output(0, question + form))
            .contains("Advice: wisckey", "--set engine.wisckey.collectDeadShare=0.1"));
  }

  @Test
  void withScansBothFormsChooseByDiskSpaceAndSaySo() {
    String question = "advise --workload e --memory 16GiB --disk 1TB --set engines=leveled,wisckey ";

    assertThat(List.of("--total-data 300GB", "--data 300GB --plan"))
        .allSatisfy(form -> assertThat(output(0, question + form))
            .contains("Advice: leveled", "The I/O of scans is not forecast").doesNotContain("SSD wear matters"));
  }

  @Test
  void wearNeedsADiskARateAndWritesButNoDevice() {
    String question = "advise --value-bytes 2000 --memory 16GiB --disk 1TB --set engines=bitcask --reads ";

    assertThat(output(0, question + "80% --total-data 300GB --total-rate 10000")).contains("drive writes per day");
    assertThat(output(0, question + "100% --data 300GB --rate 10000 --plan")).doesNotContain("drive writes per day");
  }

  @Test
  void oneNodeKeepsTheHeadroomOfACluster() {
    String question = SMALL_VALUES + "--data 200GB --memory 16GiB --disk 300GB --set engines=leveled";

    assertThat(output(0, question)).contains("none fits", "lower --headroom", "limit of 210 GB with 30 % free");
    assertThat(output(0, question + " --headroom 10%")).contains("Advice: leveled");
  }

  @Test
  void amongEqualLoadsTheLeastDiskWins() {
    String question = SMALL_VALUES + "--data 200GB --memory 16GiB";

    assertThat(output(0, question)).contains("Advice: size-tiered");
    assertThat(output(0, question + " --device cloud")).contains("Advice: leveled.", "the least disk space decides");
  }

  @Test
  void aDesignThatMissesTheRateWithinTheErrorIsNamedWithTheAdvice() {
    assertThat(output(0, SMALL_VALUES + "--data 200GB --memory 64GiB --device gp3 --rate 11500 "
        + "--headroom 0 --set engines=leveled,size-tiered"))
        .contains("leveled is ruled out", "leveled could fit too, and would be at least equal");
  }

  @Test
  void nodeCountsThatSpaceDecidesHaveAMarginAndACheck() {
    assertThat(output(0, "advise --value-bytes 300 --total-data 20TB --memory 16GiB --disk 500GB "
        + "--set engines=leveled,wisckey --set engine.leveled.levelMultiplier=4"))
        .contains("is equal to it", "CPU and network", "run tail-latency");
  }

  @Test
  void aLooserStepServesARateThatTheDefaultCannot() {
    String question = "advise --plan --value-bytes 10000 --reads 0% --data 500GB --memory 64GiB --device gp3 "
        + "--headroom 0 --set engines=bitcask";
    double load = column(output(0, question).replaceFirst("(?s).*throughput, op/s", ""), "bitcask", 0);

    assertThat(output(0, question + " --rate " + 1.05 * load))
        .contains("Advice: bitcask", "bitcask fits only with --set engine.bitcask.mergeDeadFraction=0.55");
    assertThat(output(0, question + " --rate " + 1.05 * load + " --disk 850GB"))
        .contains("none fits", "limited by bandwidth");
  }

  @Test
  void aFileOfCalibrateGivesTheDeviceAndIgnoredSettingsAreNamed(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("device.args"), """
        --set target=simulated
        --set device=nvme
        --set device.readIops=200000
        --set device.syncMicros=40.000
        """);

    assertThat(output(0, SMALL_VALUES + "--data 1GB --memory 1GiB --set ladder.target=10ms @" + file))
        .contains("nvme: 200,000 IOPS", "The forecasts ignore device.syncMicros and ladder.target.");
  }

  @Test
  void sizesAClusterAndPrintsACheckThatPlans() {
    String text = output(0, SMALL_VALUES + "--total-data 200GB --total-rate 20000 --memory 16GiB --disk 500GB "
        + "--device gp3 --set ladder.target=10ms");
    String check = text.substring(text.indexOf("./rumbench run") + "./rumbench ".length()).strip();

    assertThat(text).contains("FORECAST", "30 % of disk space and I/O free after the loss of one node",
        "leave out CPU, network").containsPattern("leveled +[0-9]+ +IOPS").contains("Advice: leveled on ");
    assertThat(check).contains("tail-latency --value-bytes 300 --reads 0.70 --device gp3", "ladder.target=10ms");
    // The model reads more per get than a real node, and that node's 8,571 op/s would overload it.
    assertThat(check).containsPattern("--data 10463kB --memory 2MiB .*--set rate.base=[45][0-9]{3}$");
    output(0, check.replace("tail-latency", "../../workloads/experiments/tail-latency.yaml") + " --plan");
  }

  @Test
  void aNodeWithLittleMemoryFitsInBothAnswersAndHasASmallCheck() {
    String node = SMALL_VALUES + "--memory 8GiB --disk 4TB --device gp3 --set engines=leveled ";

    assertThat(output(0, node + "--total-data 20TB --total-rate 5000")).contains("fills over 80 % of the memory")
        .containsPattern("--data [0-9]{5}kB");
    assertThat(output(0, node + "--data 1538GB")).contains("leveled fits only with");
  }

  @Test
  void refusesAClusterThatIsHalfDescribed() {
    Map.of("--data 1GB --replicas 3", "write --total-data in place of --data",
        "--data 1GB --total-data 1GB", "--data has no effect with --total-data",
        "--total-data 1GB --total-rate 5", "needs the device of a node",
        "--total-data 1GB --replicas 3 --read-quorum 4", "cluster.readQuorum",
        "--total-data 1GB --headroom 95%", "at most 90%",
        "--data 1GB --device gp2", "must be one of")
        .forEach((arguments, message) ->
            assertThat(output(2, SMALL_VALUES + "--memory 1GiB " + arguments)).contains(message).hasLineCount(1));
  }

  /// The expected values are the ledger's in `published/tight-memory` and its `4kb`.
  @Test
  void wisckeysGcLooksUpKeysOnDiskWhenTheyDoNotFitInMemory() {
    String question = "advise --plan --reads 0% --set engines=wisckey --set workload.overwrites=3 "
        + "--set workload.ageing=0 --device nvme ";
    String small = output(0, question + "--value-bytes 1000 --data 1GB --memory 20MiB");

    assertThat(backgroundReads(small, "wisckey")).isCloseTo(1.53, withinPercentage(25));
    assertThat(small).contains("GC lookups");
    // A simulation of this node in its steady state made 2.6 reads per update.
    assertThat(backgroundReads(output(0, "advise --plan --value-bytes 300 --reads 10% --data 40MB --memory 2MiB"),
        "wisckey")).isCloseTo(2.6, withinPercentage(25));
    assertThat(backgroundReads(output(0, question + "--value-bytes 4000 --data 200MB --memory 4MiB"), "wisckey"))
        .isLessThan(0.3);
  }

  /// The expected values are the ledger's in `production-size` as published with 54d39c80, which had these options.
  @Test
  void backgroundReadsTellWisckeyFromBitcask() {
    String question = "advise --plan --value-bytes 1000 --data 10GB --memory 2GB "
        + "--set engine.wisckey.relocateInCompaction=true --set engine.wisckey.collectDeadFraction=0.8 "
        + "--set engine.wisckey.blockCacheBytes=160k";
    String published = output(0, question + " --set workload.overwrites=3");

    assertThat(backgroundReads(published, "leveled")).isCloseTo(0.0232, withinPercentage(15));
    assertThat(backgroundReads(published, "size-tiered")).isCloseTo(0.0102, withinPercentage(15));
    assertThat(backgroundReads(published, "bitcask")).isCloseTo(0.0080, withinPercentage(15));
    assertThat(backgroundReads(published, "wisckey")).isBetween(0.75 / 2.5, 0.75 * 2.5);
    assertThat(output(0, question + " --reads 5%")).contains("Advice: bitcask, which has the least I/O");
  }

  /// The memory and the disk before it have a unit each.
  private static double backgroundReads(String text, String design) {
    return column(text, design, 9);
  }

  @Test
  void compressionShrinksOnlySstables() {
    String question = "advise --plan --value-bytes 1000 --data 500GB --memory 64GiB";
    String plain = output(0, question);
    String compressed = output(0, question + " --compression 4");

    assertThat(column(compressed, "leveled", 2) / column(plain, "leveled", 2)).isBetween(0.25, 0.33);
    assertThat(List.of("bitcask", "wisckey")).allMatch(design -> column(compressed, design, 2) == column(plain, design, 2));
  }

  @Test
  void saysWhenWisckeySeparatesNoValue() {
    assertThat(output(0, QUESTION.replace("200", "100") + "64GiB")).contains("wisckey separates no value");
  }

  /// Nightly, because it measures a scale model, as `measuresAScaleModelAndComparesItsCheck` does.
  @Test
  @Tag("nightly")
  void aScaleModelOfAFewRecordsCorrectsNothing(@TempDir Path directory) {
    String text = output(0, "advise --data 2TB --memory 32GiB --value-bytes 1000000 --reads 90% --set engines=wisckey "
        + "--set max.seconds=1 --set run.seconds=1 --set run.rate=10 --out " + directory.resolve("advice"));
    String last = text.substring(text.lastIndexOf("FORECAST"));

    assertThat(last).contains("from cost models alone", "too few records");
    assertThat(column(last, "wisckey", 2)).isGreaterThanOrEqualTo(1);
  }

  /// A number in the first row of that design.
  @Test
  void ranksOnlyClearDifferences() {
    String trees = "advise --plan --value-bytes 1000 --data 1TB --memory 64GiB --set engines=leveled,size-tiered";

    assertThat(output(0, trees + " --reads 1")).contains("Advice: no difference between leveled and size-tiered");
    assertThat(output(0, trees + " --reads 0")).contains("Advice: size-tiered, which has the least I/O");
  }

  @Test
  void forecastsAnySizeAndWorkload() {
    for (String size : List.of("1MB --memory 1TiB", "1000000TB --memory 1MiB")) {
      for (String workload : List.of("a --value-bytes 1", "c", "d", "delete",
          "f --set workload.distribution=hotspot --set workload.ycsb.hotspotopnfraction=1")) {
        assertThat(output(0, "advise --plan --data " + size + " --workload " + workload))
            .contains("Advice: ").doesNotContainPattern("NaN|Infinity| -[0-9]");
      }
    }
  }

  @Test
  void refusesBadInputInOneLine() {
    Map.of("64", "--memory is 64, but must be between 1MiB and 64TiB",
        "much", "--memory: 'much' is not a size",
        "1GiB --model-data 1TB", "at most --data",
        "1GiB --trace t", "leave out --workload, --reads",
        "1GiB --set workload.records=5", "use --data",
        "1GiB --set workload.overwrites=0", "must be above 0",
        "1GiB --set engines=universal", "universal has no cost model",
        "1GiB --set engine.leveled.tablePick=oldest", "needs tablePick=least-overlap",
        "1GiB --compression 0.01", "a ratio from 1 to 20",
        "1GiB --check a b", "takes no other option")
        .forEach((arguments, message) -> assertThat(output(2, QUESTION + arguments)).contains(message).hasLineCount(1));
    assertThat(output(2, QUESTION + "1GiB --set engines=lazy --set engine.lazy.design=wisckey"))
        .contains("advise takes no named design").hasLineCount(1);
  }

  @Test
  void measuresAScaleModelAndComparesItsCheck(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("advice");
    String ask = "advise --data 20MB --memory 8MiB --model-data 5MB --set engines=wisckey --set max.seconds=1 "
        + "--set run.seconds=1 --set run.rate=100 --set jvm.compiler=c1 --out " + out;
    String check = "advise --check " + out + " " + out;

    String answer = output(0, ask);

    assertThat(answer).contains("Measuring a scale model with 5 MB", "corrected by the scale model")
        .containsOnlyOnce("FORECAST").containsOnlyOnce("Advice:").containsOnlyOnce("\nmemtable  ");
    assertThat(Files.readString(out.resolve("model.txt"))).contains("[1/1] wisckey");
    assertThat(RumbenchCommand.execute("run", out + "/check.yaml", "--out", out + "/check")).isIn(0, 3);

    assertThat(output(0, check + "/check")).contains("MEASURED with 20 MB").doesNotContain("not measured")
        .containsPattern("wisckey +write amp. +[0-9.]+ +[0-9.]+ +[+-][12]?[0-9] %")
        .containsPattern(String.format(Locale.ROOT, "wisckey +space amp. +[0-9.]+ +%.2f ", Metric.ENGINE_SPACE_MEAN
            .of(RunStore.load(out.resolve("check")).record().cells().getFirst()).orElseThrow()));
    assertThat(output(2, check + "/model")).contains("is not the check of this advice");
    assertThat(output(2, ask)).contains("never overwritten");
    Files.writeString(out.resolve("forecasts.json"), "{\"version\": 1}");
    assertThat(output(2, check + "/check")).contains("is corrupt");
  }
}
