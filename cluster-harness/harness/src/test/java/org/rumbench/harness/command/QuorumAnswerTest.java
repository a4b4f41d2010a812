package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// A simulated sweep over the replication factor, a quorum or a level says what the whole cluster pays.
@Tag("deep")
class QuorumAnswerTest {
  private static final String SHORT = " --engines bitcask --set target=simulated --device nvme --threads 1"
      + " --set max.seconds=1 --rate 500 --seconds 1";
  private static final String SHORTER = SHORT + " --set workload.overwrites=1";

  @TempDir private Path directory;

  private StoredRun run(String options) throws IOException {
    Path out = directory.resolve("run");
    PublishedRunTest.assertStatus(0, Path.of("../.."), ("run " + options + " --out " + out).split(" ", -1));
    return RunStore.load(out);
  }

  private static RunAnswer answer(StoredRun run) {
    RunAnswer answer = RunAnswer.of(run.record(), Studies.views(run));
    FindingAssert.agreeWithTable(answer);
    return answer;
  }

  private static List<Double> values(StoredRun run, Metric metric) {
    return CellSummary.of(run.record()).stream().map(each -> each.median(metric)).toList();
  }

  private static void assertValues(StoredRun run, Metric metric, double... expected) {
    List<Double> values = values(run, metric);
    assertThat(values).hasSize(expected.length);
    for (int point = 0; point < expected.length; point++) {
      assertThat(values.get(point)).as("%s of %s", metric, values).isCloseTo(expected[point], withinPercentage(2));
    }
  }

  @Test
  void threeReplicasWriteAndStoreThreeTimesAsMuch() throws IOException {
    StoredRun run = run("--reads 20% --data 6MB --sweep replicas=1,3" + SHORT);

    for (Metric metric : List.of(Metric.CLUSTER_WRITE, Metric.CLUSTER_SPACE_MEAN)) {
      double ofOne = values(run, metric).getFirst();
      assertValues(run, metric, ofOne, 3 * ofOne);
    }
    assertThat(answer(run).sentence())
        .startsWith("Going from replicas 1 to 3 raises cluster write amplification from ")
        .contains("It raises cluster space amplification from ")
        .doesNotContain("no significant change");
    assertThat(Files.readString(directory.resolve("run/report.html")))
        .contains("raises cluster write amplification", "file bytes of all replicas per byte written");
  }

  @Test
  void aGetReadsAFileOnEachReplicaOfItsQuorum() throws IOException {
    StoredRun run = run("--reads 20% --data 2MB --memory 1MiB --sweep read-quorum=1,2,3" + SHORTER);

    double ofOne = values(run, Metric.FILE_READS).getFirst();
    assertThat(ofOne).isCloseTo(1, withinPercentage(2));
    assertValues(run, Metric.CLUSTER_FILE_READS, 1, 2, 3);
    List<Double> ofDisks = values(run, Metric.CLUSTER_DISK_READS);
    assertThat(answer(run).sentences().getFirst().replace("*", ""))
        .isEqualTo("Going from read-quorum 1 to 3 raises cluster disk reads from %s to %s per client get.",
            Units.number(ofDisks.getFirst()), Units.number(ofDisks.getLast()));
  }

  /// Each node holds more with more replicas, which lowers its own space amplification.
  @Test
  void fixedRecordsOnFiveNodesNeedMoreDiskWithMoreReplicas() throws IOException {
    StoredRun run = run("--reads 20% --nodes 5 --set workload.records=3000 --sweep cluster.replicas=1,5" + SHORTER);

    List<Double> ofReplica = values(run, Metric.ENGINE_SPACE_MEAN);
    assertValues(run, Metric.CLUSTER_SPACE_MEAN, ofReplica.getFirst(), 5 * ofReplica.getLast());
    assertThat(answer(run).sentence())
        .contains("raises cluster write amplification", "raises cluster space amplification");
  }

  /// Two thirds of these gets find nothing, and an update of one field makes a get too.
  @Test
  void namedPointsAreComparedAndEveryGetCounts() throws IOException {
    Path file = Files.writeString(directory.resolve("quorums.yaml"), """
        question: What does R cost?
        designs: [leveled, bitcask]
        settings:
          target: simulated
          workload: {spec: a, records: 500, overwrites: 1, absentShare: 0.66}
          run: {seconds: 1, rate: 500}
        phases: [run]
        points:
          r1: {settings: {cluster.level: one}}
          r3: {settings: {cluster.readQuorum: 3}}
        """);
    StoredRun run = run(file.toString());

    List<Double> ofReplica = values(run, Metric.FILE_READS);
    assertValues(run, Metric.CLUSTER_FILE_READS,
        ofReplica.get(0), ofReplica.get(1), 3 * ofReplica.get(2), 3 * ofReplica.get(3));
    assertThat(answer(run).sentence()).startsWith("Going from r1 to r3 raises the cluster's reads per get");
  }

  @Test
  void consistencyCostHasStaleReadsAndThePriceOfAvoidingThem() throws IOException {
    StoredRun run = run("consistency-cost");

    RunAnswer answer = answer(run);
    assertThat(answer.sentences()).satisfiesExactly(
        stale -> assertThat(stale)
            .matches("Modelled stale reads: [0-9.]+ % with level one, and none at any other point."),
        reads -> assertThat(reads).startsWith("Against level one, avoiding them raises modelled read p50 by a factor")
            .contains("(level quorum)").doesNotContain("read-one"),
        writes -> assertThat(writes).contains("update p50", "(level read-one)").doesNotContain("write-one"));
    assertThat(answer.warnings()).isEmpty();
    assertThat(run.record().experiment().goals()).isNull();
    assertValues(run, Metric.CLUSTER_FILE_READS, 1, 1, 3, 2, 3, 2);
  }
}
