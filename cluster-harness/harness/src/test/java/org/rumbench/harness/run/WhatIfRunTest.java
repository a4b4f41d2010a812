package org.rumbench.harness.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.GoalRow;
import org.rumbench.analysis.whatif.VariantRow;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;

/// Runs `--what-if` on small simulated stores.
@Tag("deep")
class WhatIfRunTest {
  private static final String ONE_NODE = """
      settings:
        target: simulated
        cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
        memory.budgetMiB: 1
        workload: {spec: a, records: 2500, update: whole-record, distribution: uniform, overwrites: 2}
        whatIf: true
      """;

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

  @TempDir
  private Path directory;

  @AfterEach
  void forgetPlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  private ExperimentRun command() {
    ExperimentRun command = new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, UTF_8));
    command.setBrief(true);
    return command;
  }

  private RunRecord run(String yaml, Map<String, String> given) throws IOException, InterruptedException {
    Path file = Files.writeString(directory.resolve("x.yaml"), ONE_NODE + yaml);
    assertThat(command().run(file.toString(), given, directory.resolve("run"))).as(terminal::toString).isZero();
    return RunStore.load(directory.resolve("run")).record();
  }

  @Test
  void theHarmfulDefaultOfAPluginIsNamedFirst() throws IOException, InterruptedException {
    Path jar = directory.resolve("plugin.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(FilterlessEngine.class.getName().getBytes(UTF_8));
    }
    Plugins.add(jar.toString());

    RunRecord run = run("""
        designs: [filterless]
        phases: [{name: run, arrival: uniform, rate: 100, seconds: 1}]
        timings: false
        """, Map.of("workload.absentShare", "0.5"));

    assertThat(run.cells()).as("without the variants that change nothing or cannot run").hasSize(3);
    assertThat(terminal.toString(UTF_8))
        .contains("notice: the variant 'flat tree' of filterless is skipped: ")
        .contains("\n\nTry 'with a <filter>': it lowers read amplification by ")
        .containsPattern("\ndefault .*\nwith a <filter> +better at no cost")
        .contains("with a <filter>: --set engine.filterless.bloomBitsPerKey=10\n");
    assertThat(directory.resolve("run/report.html")).content()
        .contains("with a &lt;filter&gt;", "--set engine.filterless.bloomBitsPerKey=10").doesNotContain("<filter>");
  }

  @Test
  void moreSortedRunsAreThePriceOfFewerWrites() throws IOException, InterruptedException {
    RunRecord run = run("""
        designs: [leveled]
        phases: [{name: run, arrival: uniform, rate: 100, seconds: 1}]
        timings: false
        variants:
          late:
            engine.leveled: {l0CompactionTrigger: 8, l0CompactionBytes: 1g, l0SlowdownTrigger: 16, l0StopTrigger: 24}
        """, Map.of("workload.records", "8000"));

    VariantRow row = WhatIf.of(run).orElseThrow().tables().getFirst().rows().getFirst();
    assertThat(row.verdict(Metric.FILTERS_PROBED).orElseThrow().isWorse()).isTrue();
    assertThat(row.standing()).isEqualTo(VariantRow.Standing.TRADE_OFF);
  }

  @Test
  void anotherSeedIsNeverMarked() throws IOException, InterruptedException {
    RunRecord run = run("""
        designs: [size-tiered, wisckey]
        phases: [{name: run, arrival: uniform, rate: 100, seconds: 1}]
        timings: false
        variants: {seed 2: {workload.seed: 2}, seed 3: {workload.seed: 3}}
        """, Map.of());

    WhatIf answer = WhatIf.of(run).orElseThrow();
    assertThat(run.cells()).extracting(cell -> cell.workload().seed())
        .containsExactlyInAnyOrder(1L, 1L, 2L, 2L, 3L, 3L);
    assertThat(answer.tables().stream().flatMap(table -> table.rows().stream())).hasSize(4)
        .allMatch(row -> row.gains().isEmpty() && !answer.isNotable(row));
    assertThat(answer.rankings()).isNotEmpty();
  }

  @Test
  void aVariantHasTheRatesOfItsDefaultAlsoWhenResumedOrRerun() throws IOException, InterruptedException {
    RunRecord run = run("""
        designs: [leveled]
        phases: [max, {name: run, commonShare: 0.1, seconds: 1}, {name: own, rateShare: 0.2, seconds: 1}]
        variants: {slow: {engine.leveled.blockBytes: 128k}}
        goals: [{name: few writes, figure: engine-write, of: value, atMost: 100}]
        """, Map.of("device", "single-queue", "workload.overwrites", "0", "max.operations", "1000",
            "run.arrival", "uniform", "own.arrival", "uniform"));
    Path stored = directory.resolve("run");

    assertThat(GoalRow.of(run)).as("judged on the default only").hasSize(1);
    assertThat(command().resume(stored.toString(), null, Map.of("run.repeats", "2"))).isZero();
    assertThat(command().rerun(stored, null, Map.of(), directory.resolve("again"))).as(terminal::toString).isZero();

    for (Path each : new Path[] {stored, directory.resolve("again")}) {
      RunRecord record = RunStore.load(each).record();
      for (int repeat = 1; repeat <= 2; repeat++) {
        Cell base = record.cell("leveled_r" + repeat);
        Cell variant = record.cell("leveled_what-if=slow_r" + repeat);
        assertThat(offered(variant, "run")).isEqualTo(offered(base, "run"));
        assertThat(offered(variant, "own")).isEqualTo(offered(base, "own"));
        assertThat(variant.closedLoop().orElseThrow().achievedOperationsPerSecond())
            .isLessThan(0.8 * base.closedLoop().orElseThrow().achievedOperationsPerSecond());
      }
    }
  }

  private static long offered(Cell cell, String phase) {
    return cell.phase(phase).orElseThrow().offeredOperations();
  }
}
