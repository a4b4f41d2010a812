package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.catalogue.RunOption;
import org.rumbench.result.AgedStore;
import org.rumbench.runtime.Seeds;

/// Compares a clone and its ageing with a cluster that aged itself, far from the suite's defaults.
///
/// Nightly, because each seed takes two runs. [ClonedSuiteTest] makes the same comparison at one point.
@Tag("nightly")
class CloneSearchTest {
  private static final Map<String, List<String>> OPTIONS = new TreeMap<>(Map.of(
      "leveled", List.of("bloomBitsPerKey=3", "blockBytes=16k"),
      "size-tiered", List.of("bloomBitsPerKey=3", "blockBytes=16k"),
      "bitcask", List.of("mergeDeadFraction=0.3", "mergeDeadFraction=0.7"),
      "wisckey", List.of("bloomBitsPerKey=3", "blockBytes=16k")));
  private static final double MIN_DATA_MIB = 8;

  @TempDir private Path directory;

  static LongStream seeds() {
    return Seeds.of(10);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void aCloneCountsWhatAClusterDoesThatAgedItself(long seed) throws Exception {
    String settings = drawn(new SplittableRandom(seed)) + " workload.seed=" + seed;
    CellSummary clone = measured(settings);
    // It counts before its latency phase, which can therefore be short.
    CellSummary own = measured(settings + " workload.prepared=off run.seconds=1");
    List<Metric> metrics = List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.DISK_READS);
    String both = metrics.stream()
        .map(each -> "%s %.3f / %.3f".formatted(each.key(), clone.median(each), own.median(each)))
        .collect(Collectors.joining(", ", "seed " + seed + ": " + settings + ": ", ""));
    System.out.println(both);

    assertThat(AgedStore.isPrepared(clone.shown())).isTrue();
    if (AgedStore.writesLikeItsAgeing(clone.shown())) {
      assertThat(clone.median(Metric.ENGINE_WRITE)).as(both)
          .isCloseTo(own.median(Metric.ENGINE_WRITE), withinPercentage(15));
      assertThat(clone.median(Metric.ENGINE_SPACE_MEAN)).as(both)
          .isCloseTo(own.median(Metric.ENGINE_SPACE_MEAN), withinPercentage(5));
    }
    double reads = own.median(Metric.DISK_READS);
    assertThat(clone.median(Metric.DISK_READS)).as(both).isCloseTo(reads, within(Math.max(0.02, 0.1 * reads)));
  }

  private CellSummary measured(String settings) throws Exception {
    return CellSummary.ofWorkloads(new SmallRuns(directory).run("ycsb-suite", settings)).getLast();
  }

  private static String drawn(RandomGenerator random) {
    String design = anyOf(List.copyOf(OPTIONS.keySet()), random);
    double dataOverMemory = 0.25 * Math.pow(40, random.nextDouble());
    long budgetMib = (long) Math.ceil(MIN_DATA_MIB / dataOverMemory);
    int valueBytes = anyOf(List.of(1000, 2000, 4000, 8000), random);
    String reads = anyOf(List.of("100%", "95%", "80%", "50%", "20%"), random);
    Map<String, String> settings = new TreeMap<>(RunOption.READS.settings(reads));
    settings.putAll(RunOption.VALUE_BYTES.settings(Integer.toString(valueBytes)));
    settings.putAll(Map.of("engines", design, "memory.budgetMiB", Long.toString(budgetMib),
        "workload.records", Long.toString(Math.round(dataOverMemory * (budgetMib << 20) / valueBytes)),
        "cluster.readQuorum", Integer.toString(random.nextInt(1, 4)),
        "workload.zipf", anyOf(List.of("-", "0", "0.6", "0.9", "1.2"), random)));
    String option = anyOf(Objects.requireNonNull(OPTIONS.get(design)), random);
    return settings.entrySet().stream().map(Object::toString)
        .collect(Collectors.joining(" ", "", " engine." + design + "." + option));
  }

  private static <T> T anyOf(List<T> choices, RandomGenerator random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
