package org.rumbench.harness.plan.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.plan.method.PlannedCell;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.harness.plan.workload.RecordingTarget.Issued;
import org.rumbench.harness.run.PlanText;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// What a driver issues is what was asked for, and what the plan says.
@Tag("deep")
class IssuedWorkloadTest {
  private static final String EXPERIMENT =
      Plans.leveled("settings: {target: engine, workload.update: whole-record}, phases: [max, run]");
  private static final int DATA_BYTES = 100_000;
  private static final String SKEW = """
      recordcount=10000
      operationcount=1000000
      readproportion=0.95
      updateproportion=0
      insertproportion=0.05
      requestdistribution=zipfian
      fieldcount=5
      fieldlength=34
      """;

  @TempDir private Path directory;

  @Test
  void generatedWorkloadsRunAsPlanned() throws IOException {
    long seed = Seeds.one(1);
    SplittableRandom random = new SplittableRandom(seed);
    for (int trial = 0; trial < 16; trial++) {
      int keyBytes = random.nextInt(8, 25);
      boolean isOrdered = random.nextBoolean();
      boolean hasDeletes = random.nextBoolean();
      int maxScan = random.nextInt(2, 20);
      int minScan = random.nextBoolean() ? maxScan : 1;
      int scanPercent = random.nextInt(20, 90);
      String properties = """
          readproportion=%d
          updateproportion=6
          deleteproportion=%d
          fieldcount=4
          fieldlength=%d
          fieldlengthdistribution=%s
          insertorder=%s
          scanlengthdistribution=%s
          maxscanlength=%d
          """.formatted(random.nextInt(4), hasDeletes ? 3 : 0, random.nextInt(30, 60),
          List.of("constant", "uniform", "zipfian").get(random.nextInt(3)), isOrdered ? "ordered" : "hashed",
          minScan == maxScan ? "constant" : "uniform", maxScan);
      ExperimentPlan plan = plan(properties, "workload.dataBytes=" + DATA_BYTES, "workload.keyBytes=" + keyBytes,
          "run.mix=scan=" + scanPercent + " read=" + (100 - scanPercent));
      WorkloadSpec spec = WorkloadSettings.workload(plan.base());
      RecordingTarget target = new RecordingTarget(spec, seed + trial);
      String context = "seed " + seed + ", trial " + trial;

      List<String> keys = target.load().stream().map(Issued::key).toList();
      assertThat(keys).as(context).allMatch(key -> key.length() == keyBytes);
      assertThat(Set.copyOf(keys)).as(context).hasSize((int) spec.records());
      assertThat(keys.equals(keys.stream().sorted().toList())).as("key order, " + context).isEqualTo(isOrdered);
      assertThat(target.liveBytes()).as("loaded bytes, " + context).isCloseTo(DATA_BYTES, withinPercentage(6));

      List<Issued> issued = runPhases(plan.cells().getFirst(), target, context);
      assertThat(target.liveBytes() / DATA_BYTES).as("live bytes, " + context)
          .isCloseTo(hasDeletes ? 2 / 3.0 : 1, within(0.1));
      assertThat(liveShareOfLateDeletes(issued)).as("deletes, " + context).isGreaterThan(0.55);
      assertThat(issued.stream().filter(each -> each.type() == OperationType.SCAN).map(Issued::scanLength).distinct())
          .as("scan lengths, " + context)
          .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(minScan, maxScan).boxed().toList());
      assertThat(PlanText.lines(plan)).contains("scans: of length " + (minScan == 1 ? "1 to " : "") + maxScan,
          "keys: " + keyBytes + " bytes, loaded in " + (isOrdered ? "key" : "random") + " order")
          .anyMatch(line -> line.endsWith("(" + (100 - scanPercent) + " % read, " + scanPercent + " % scan)"));
    }
  }

  private static List<Issued> runPhases(PlannedCell cell, RecordingTarget target, String context) {
    WorkloadSpec spec = WorkloadSettings.workload(cell.configuration());
    List<Issued> all = new ArrayList<>();
    for (MeasuredPhase phase : cell.measured()) {
      OperationMix mix = phase.ownMix().orElse(spec.mix());
      List<Issued> issued = target.run(mix, 10 * spec.records());
      for (OperationType type : OperationType.values()) {
        assertThat(issued.stream().filter(each -> each.type() == type).count() / (double) issued.size())
            .as("share of " + type + ", " + context).isCloseTo(mix.shareOf(type), within(0.04));
      }
      all.addAll(issued);
    }
    return all;
  }

  private static double liveShareOfLateDeletes(List<Issued> issued) {
    List<Issued> deletes = issued.stream().filter(each -> each.type() == OperationType.DELETE).toList();
    return deletes.stream().skip(deletes.size() / 2).mapToInt(each -> each.wasLive() ? 1 : 0).average().orElse(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "deleteorder=oldest"})
  void deletesWithoutInsertsHoldTheLiveData(String order) throws IOException {
    WorkloadSpec spec = WorkloadSettings.workload(plan("""
        recordcount=8000
        fieldcount=1
        fieldlength=1000
        readproportion=0.4
        updateproportion=0.4
        deleteproportion=0.2
        requestdistribution=zipfian
        """ + order).base());
    RecordingTarget target = new RecordingTarget(spec, 1);
    target.load();

    assertThat(liveShareOfLateDeletes(target.run(spec.mix(), 150_000))).isGreaterThan(0.6);
    assertThat(target.liveBytes()).isCloseTo(5.4e6, withinPercentage(5));
  }

  @Test
  void aQueueThatHasRunEmptyStillDeletesWhatIsInserted() throws IOException {
    WorkloadSpec spec = WorkloadSettings.workload(plan(
        "recordcount=200\nreadproportion=0\nupdateproportion=0\ninsertproportion=2\ndeleteproportion=3").base());
    RecordingTarget target = new RecordingTarget(spec, 1);
    target.load();

    assertThat(liveShareOfLateDeletes(target.run(spec.mix(), 10_000))).isCloseTo(2 / 3.0, within(0.05));
    assertThat(target.liveBytes()).isLessThan(30_000);
  }

  @ParameterizedTest
  @CsvSource({"zipfianconstant=0.73, floor=false, 0.73", "zipfian_const=0.8, workload.distribution=zipfian, 0.8",
    "zipfian_const=0.8, workload.zipf=1, 1"})
  void theExponentReachesTheKeys(String property, String setting, double exponent) throws IOException {
    WorkloadSpec spec = WorkloadSettings.workload(
        plan("recordcount=100\nfieldcount=1\nrequestdistribution=zipfian\n" + property, setting).base());
    Map<String, Long> counts = new RecordingTarget(spec, 1).run(spec.mix(), 40_000).stream()
        .collect(Collectors.groupingBy(Issued::key, Collectors.counting()));

    double total = IntStream.rangeClosed(1, 100).mapToDouble(rank -> Math.pow(rank, -exponent)).sum();
    assertThat(Collections.max(counts.values()) / 40_000.0).isCloseTo(1 / total, withinPercentage(5));
  }

  @ParameterizedTest
  @CsvSource({"0.99, 1000000, 0", "0.99, 0, 0", "1.2, 100000, 0", "0.8, 100000, 4000"})
  void insertsLeaveTheSkewAsGiven(double exponent, int operationCount, int insertStart) throws IOException {
    ExperimentPlan plan = plan(SKEW.replace("1000000", operationCount + "\ninsertstart=" + insertStart),
        "workload.zipf=" + exponent);
    WorkloadSpec spec = WorkloadSettings.workload(plan.base());
    RecordingTarget target = new RecordingTarget(spec, 1);
    Set<String> loaded = target.load().stream().map(Issued::key).collect(Collectors.toSet());
    List<Issued> issued = target.run(spec.mix(), 40_000);

    double weight = IntStream.rangeClosed(1, loaded.size()).mapToDouble(rank -> Math.pow(rank, -exponent)).sum();
    double loadedWeight = weight;
    int records = loaded.size();
    double hottest = 0;
    double ofInserted = 0;
    for (Issued each : issued) {
      if (each.type() == OperationType.INSERT) {
        weight += Math.pow(++records, -exponent);
      } else {
        hottest += 1 / weight;
        ofInserted += 1 - loadedWeight / weight;
      }
    }
    List<Issued> reads = issued.stream().filter(each -> each.type() == OperationType.READ).toList();
    assertThat(reads).allMatch(Issued::wasLive);
    Map<String, Long> counts = reads.stream().collect(Collectors.groupingBy(Issued::key, Collectors.counting()));
    assertThat((double) Collections.max(counts.values())).isCloseTo(hottest, within(4 * Math.sqrt(hottest)));
    assertThat((double) reads.stream().filter(each -> !loaded.contains(each.key())).count())
        .isCloseTo(ofInserted, within(4 * Math.sqrt(ofInserted)));
  }

  @Test
  void theOperationCountIsNamedWhereItShapesYcsbsOwnKeys() throws IOException {
    assertThat(PlanText.lines(plan(SKEW))).contains("notice: operationcount only reserves ranks of the key "
        + "distribution for inserts, as in YCSB; use run.operations to end a phase");
    assertThat(PlanText.lines(plan(SKEW, "workload.zipf=0.99")))
        .contains("notice: operationcount has no effect here; use run.operations for operationcount");
  }

  /// Random bytes and the lengths of fields have a few zeros too.
  @ParameterizedTest
  @CsvSource({"5, 34, constant, 0.8, 2.13", "10, 100, constant, 0.9, 6.25", "1, 12, constant, 0.5, 1",
    "1, 100, uniform, 0.8, 3.32", "1, 400, zipfian, 0.9, 5.29", "10, 100, constant, 0.8, ", "1, 900, uniform, 0.5, "})
  void valuesCompressAsGivenOrAsThePlanSays(
      int fields, int length, String lengths, double given, @Nullable String ratio) throws IOException {
    ExperimentPlan plan = plan("recordcount=3000\nfieldcount=%d\nfieldlength=%d\nfieldlengthdistribution=%s"
        .formatted(fields, length, lengths), "workload.valueCompressibility=" + given);
    WorkloadSpec spec = WorkloadSettings.workload(plan.base());
    RecordingTarget target = new RecordingTarget(spec, 1);
    target.load();

    assertThat(target.zeroShare()).isCloseTo(spec.reachedCompressibility(), within(0.025));
    assertThat(reachedRatios(plan)).isEqualTo(Stream.ofNullable(ratio).toList());
    assertThat(ratio == null ? given : 1 - 1 / Double.parseDouble(ratio)).isCloseTo(target.zeroShare(), within(0.025));
  }

  @Test
  void theValuesOfATraceCompressAsThePlanSays() throws IOException {
    Path trace = TestTraces.write(directory.resolve("trace"), 0, 0);
    ExperimentPlan plan = plan("recordcount=1", "workload.trace=" + trace, "workload.valueCompressibility=0.95");

    // Of 39,950 bytes, each of the 250 small values keeps up to 16, and the large one 1,000.
    assertThat(reachedRatios(plan)).containsExactly("8.21");
  }

  private static List<String> reachedRatios(ExperimentPlan plan) {
    return plan.notices().stream().filter(notice -> notice.startsWith("the values compress by"))
        .map(notice -> notice.replaceFirst(".* only ([0-9.]+): .*", "$1")).toList();
  }

  private ExperimentPlan plan(String properties, String... settings) throws IOException {
    Path file = Files.writeString(directory.resolve("asked.properties"), properties);
    return new Plans(directory)
        .of(EXPERIMENT, Stream.concat(Stream.of("workload.spec=" + file), Stream.of(settings)).toArray(String[]::new));
  }
}
