package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `advise` through the command line: its answers, its refusals, and a real scale model with its check.
class AdviseCommandTest {
  private static final String QUESTION = "advise --plan --value-bytes 200 --reads 80% --data 500GB --memory ";

  @Test
  void rulesBitcaskOutByMemory() {
    assertThat(output(0, QUESTION + "64GiB")).contains("80 % read, 20 % update", "FORECAST for 500 GB",
        "bitcask is ruled out: its in-memory index takes 63 B for each of 2,242,152,466 keys", "limit of 64 GiB")
        .containsOnlyOnce("is ruled out").doesNotContain("MEASURED", "p99", "Note:");
    assertThat(output(0, QUESTION + "512GiB")).contains("cannot address more than 64 GiB");
  }

  @Test
  void rulesDesignsOutByDiskAndCapability() {
    assertThat(output(0, QUESTION + "64GiB --disk 650GB"))
        .contains("Advice: leveled, the only design that fits", "leveled is within 20 % of a limit");
    assertThat(output(0, QUESTION + "64GiB --disk 500GB")).contains("Advice: none fits");
    assertThat(output(0, "advise --plan --workload e --data 1GB --memory 1GiB"))
        .contains("bitcask is ruled out: the workload has scans", "not ranked");
  }

  @Test
  void needsRoomForTheLargestCompactionHoweverRareWritesAre() {
    String question = QUESTION + "64GiB --disk 1300GB --set engines=size-tiered";
    assertThat(output(0, question)).contains("the long run", "size-tiered is ruled out");
    assertThat(output(0, question.replace("80%", "99%"))).contains("size-tiered is ruled out");
    assertThat(output(0, question + " --set workload.overwrites=3"))
        .contains("Advice: size-tiered", "The forecasts end after this work");
    assertThat(output(0, "advise --plan --workload d --data 600GB --memory 64GiB"))
        .contains("The forecasts end after these inserts");
  }

  @Test
  void ranksOnlyClearDifferences() {
    String trees = "advise --plan --value-bytes 1000 --data 1TB --memory 64GiB --set engines=leveled,size-tiered";

    assertThat(output(0, trees + " --reads 1")).contains("Advice: no difference between leveled and size-tiered");
    assertThat(output(0, trees + " --reads 0")).contains("Advice: size-tiered, which has the least I/O");
  }

  @Test
  @Tag("deep")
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
    Map.of("64", "--memory is 64, but must be between 1MiB and 1TiB",
        "much", "--memory: 'much' is not a size",
        "1GiB --model-data 1TB", "at most --data",
        "1GiB --trace t", "leave out --workload and --reads",
        "1GiB --set workload.records=5", "use --data",
        "1GiB --set workload.overwrites=0", "must be above 0",
        "1GiB --set engines=universal", "universal has no cost model",
        "1GiB --set engine.leveled.compression=lz4", "needs compression=none",
        "1GiB --check a b", "takes no other option")
        .forEach((arguments, message) -> assertThat(output(2, QUESTION + arguments)).contains(message).hasLineCount(1));
  }

  @Test
  @Tag("deep")
  void measuresAScaleModelAndComparesItsCheck(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("advice");
    String ask = "advise --data 20MB --memory 8MiB --model-data 5MB --set engines=wisckey --set max.seconds=1 "
        + "--set run.seconds=1 --set run.rate=100 --set jvm.compiler=c1 --out " + out;
    String check = "advise --check " + out + " " + out;

    assertThat(output(0, ask)).contains("MEASURED on a scale model with 5 MB", "corrected by the scale model");
    assertThat(RumbenchCommand.execute("run", out + "/check.yaml", "--out", out + "/check")).isIn(0, 3);

    assertThat(output(0, check + "/check")).contains("MEASURED with 20 MB").doesNotContain("not measured")
        .containsPattern("wisckey +write amp. +[0-9.]+ +[0-9.]+ +[+-][12]?[0-9] %");
    assertThat(output(2, check + "/model")).contains("is not the check of this advice");
    assertThat(output(2, ask)).contains("never overwritten");
    Files.writeString(out.resolve("forecasts.json"), "{\"version\": 1}");
    assertThat(output(2, check + "/check")).contains("is corrupt");
  }

  private static String output(int status, String line) {
    StringWriter text = new StringWriter();
    assertThat(RumbenchCommand.execute(new PrintWriter(text, true), line.split(" ", -1))).as("%s: %s", line, text)
        .isEqualTo(status);
    return text.toString().replace("\n  ", " ");
  }
}
