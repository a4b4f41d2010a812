package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Saturation;
import org.rumbench.harness.plan.CommonRate;
import org.rumbench.report.ReportPage;
import org.rumbench.report.TableExport;
import org.rumbench.result.StoredRun;

/// A copy of the suite with a user's workloads, and a named design whose gets are dearer than those of the first.
@Tag("deep")
class OwnSuiteTest {
  private static final String SUITE = """
      answer: {metrics: [engine-write, request-file-reads, max-throughput], distinct: true}
      designs: [leveled, no-bloom]
      settings:
        target: simulated
        device: cloud
        device.directReads: true
        saturation: true
        cpu.taskMicros: 1
        engine.no-bloom: {design: leveled, bloomBitsPerKey: 0}
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        workload: {records: 1500, update: whole-record, ageing: 3, prepared: on}
        workload.ycsb: {fieldcount: 1, fieldlength: 2000}
        memory.budgetMiB: 1
      phases: [{name: run, seconds: 2, commonShare: 0.6}]
      points:
        load: {phases: [], settings: {workload: {spec: a, loadOnly: true}}}
        a: {settings: {workload.spec: a}}
        c: {settings: {workload.spec: c}}
      """;

  @TempDir private static Path directory;
  private static StoredRun stored;
  private static String told;

  @BeforeAll
  static void runTheSuite() throws Exception {
    Path uniform = Files.writeString(directory.resolve("uniform.properties"),
        "readproportion=0.8\nupdateproportion=0.2\nrequestdistribution=uniform\n");
    Path growing = Files.writeString(directory.resolve("growing.properties"),
        "readproportion=0.7\nupdateproportion=0\ninsertproportion=0.3\n");
    SmallRuns runs = new SmallRuns(directory);
    runs.run(SUITE, "sweep.workload=a,c," + uniform + "," + growing);
    stored = runs.last();
    told = runs.told();
  }

  @Test
  void eachWorkloadHasItsOwnRowsUnlessItSharesAnAgeing() {
    ValueTable table = RunAnswer.of(stored.record(), List.of()).table();

    assertThat(table.rowsOf(Metric.ENGINE_WRITE)).map(ValueTable.Row::name)
        .containsExactly("Load", "Updates (a)", "Updates (uniform)", "growing");
    assertThat(table.rowsOf(Metric.REQUEST_DISK_READS)).map(ValueTable.Row::name)
        .containsExactly("a", "c", "uniform", "growing");
    assertThat(table.rows()).map(ValueTable.Row::fullName).doesNotHaveDuplicates();
    assertThat(table.legend("Bold")).contains("writes and space for c (too few writes)");
  }

  @Test
  void theRateSuitsTheSlowestDesignEvenIfItsGetsAreDearer() {
    for (String point : List.of("a", "c", "uniform", "growing")) {
      List<CellSummary> designs =
          CellSummary.of(stored.record()).stream().filter(each -> each.pointName().equals(point)).toList();
      double slowest = designs.stream().mapToDouble(each -> each.median(Saturation.OF_RUN)).min().orElseThrow();

      assertThat(designs).map(each -> CommonRate.ofStudy(each.shown(), CommonRate.BASE).orElseThrow()).as(point)
          .hasSize(2).allSatisfy(base -> assertThat(0.6 * base / slowest).isBetween(0.5, 0.7))
          .containsOnly(CommonRate.ofStudy(designs.getFirst().shown(), CommonRate.BASE).orElseThrow());
    }
    // The ageings give the time of a get, but only the workloads show the rest.
    assertThat(told).containsOnlyOnce("] no-bloom_point=c_r1").contains("[again]");
  }

  @Test
  void exportsDefineTheNamedDesignOfTheFile() throws IOException {
    String definition = "engine.no-bloom.bloomBitsPerKey=0, engine.no-bloom.design=leveled";

    assertThat(TableExport.MARKDOWN.of(stored, List.of())).contains(definition);
    assertThat(ReportPage.figuresWithData(stored, List.of(), null).files().entrySet())
        .filteredOn(file -> file.getKey().endsWith(".txt")).isNotEmpty()
        .allSatisfy(file -> assertThat(file.getValue()).contains(definition));
  }

  @Test
  void treesAloneAlsoShowTheirFilters() {
    ValueTable table = RunAnswer.of(stored.record(), List.of()).table();

    assertThat(table.rowsOf(Metric.FILTERS_PROBED)).map(ValueTable.Row::name)
        .containsExactly("a", "uniform", "growing");
    assertThat(table.values().filter(value -> value.metric().equals(Metric.FILTERS_PROBED)))
        .allSatisfy(value -> assertThat(value.number())
            .matches(value.design().equals("leveled") ? "[0-9.*]+" : "no filters"));
  }
}
