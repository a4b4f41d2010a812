package org.rumbench.harness.plan.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.harness.plan.planner.Plans.leveled;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.planner.Plans;
import org.rumbench.runtime.Seeds;

/// Aliases, units and values of the wrong shape in experiment files.
@Tag("deep")
class ExperimentReaderTest {
  /// Every field. Each `KEY: VALUE` has its own line.
  private static final String FULL = """
      name: n
      question: q 🙂
      description: d
      designs: [leveled, bitcask]
      repeats: 1
      figures: [engine-write]
      against:
        leveled: bitcask
      settings:
        cluster.nodes: 4
      aliases:
        size:
          workload.records: "{}"
      phases:
        - max
        - name: run
          arrival: uniform
          seconds: 5
          inFlight: 9
          rate: 100
          rateShare: 0.5
          commonShare: 0
      points:
        p:
          designs: [leveled]
          phases: [run]
          settings:
            size: 10
      faults:
        - kind: kill
          node: 1
          at: 1
          for: 1
      goals:
        - name: g
          metric: read-p999
          of: ratio
          designs: [leveled]
          point: p
          phase: run
          operation: READS
          againstDesign: bitcask
          atLeast: 1
          atMost: 2
      """;

  private final Plans plans;

  ExperimentReaderTest(@TempDir Path directory) {
    plans = new Plans(directory);
  }

  @Test
  void wrongShapeOfAnyFieldNamesFileLineAndField() throws IOException {
    assertThat(plans.of(FULL).cells()).hasSize(1);
    List<String> lines = FULL.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String[] parts = lines.get(i).split(": ", -1);
      if (parts.length == 1) {
        continue;
      }
      for (String shape : List.of("[[3]]", "{a: [1]}", parts[1].startsWith("[") ? "3" : "[3]")) {
        List<String> changed = new ArrayList<>(lines);
        changed.set(i, parts[0] + ": " + shape);
        assertThatThrownBy(() -> plans.of(String.join("\n", changed))).as(changed.get(i))
            .isInstanceOf(UserException.class)
            .hasMessageContainingAll("x.yaml line " + (i + 1) + ": ", parts[0].replace('-', ' ').strip(), "must be");
      }
    }
    for (String field : List.of("against", "settings", "aliases", "phases", "points", "faults", "goals", "sweep")) {
      plans.assertRefused(leveled(field + ": 3"), "x.yaml line 2: " + field + " must be a");
      plans.assertRefused(leveled(field + ": [[3]]"), "x.yaml line 2: " + field);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      phases: [max, {name: run, rate: [1, 2]}] | phases[1].rate must be a single value; a list belongs under sweep
      settings: {run.seconds: 500ms} | run.seconds is '500ms', but must be a whole number (in s)
      settings: {run.seconds: 2GiB} | run.seconds is '2GiB'
      settings: {run.seconds: "1\\n2"} | run.seconds is '1 2'
      settings: {run.seconds: {}} | settings.run.seconds must be a single value
      settings: {engine.leveled.memtableBytes: big} | engine.leveled.memtableBytes is 'big'
      settings: {engine.leveled.flushPeriodMillis: 5m} | engine.leveled.flushPeriodMillis is '5m'
      settings: {workload.ycsb.fieldcount: many} | workload a: fieldcount is
      settings: {workload.valueCompressibility: 2} | workload
      settings: *none | alias *none has no anchor
      settings: &s {a: *s} | nested more than 32 levels
      settings: &s {<<: *s} | nested more than 32 levels
      settings: {<<: 3} | settings: << takes a map
      """)
  void badValueNamesItsLine(String fields, String message) {
    plans.assertRefused(leveled(fields), "x.yaml line 2: " + message);
  }

  @Test
  void aliasesAndMergeKeysResolve() throws IOException {
    ExperimentPlan plan = plans.of("""
        designs: &all [leveled]
        points:
          small: {settings: &small {workload.spec: &a c, workload.records: 1000}}
          large: {settings: {workload.spec: *a, workload.records: 9000}, designs: *all}
          before: {settings: {<<: *small, workload.records: 5}}
          after: {settings: {workload.records: 6, <<: [*small, {workload.spec: b}]}}
        """);

    assertThat(Plans.values(plan, "workload.spec")).containsOnly("c");
    assertThat(Plans.values(plan, "workload.records")).containsExactly("1000", "9000", "5", "6");
  }

  @Test
  void expansionIsBounded() {
    StringBuilder yaml = new StringBuilder("a0: &a0 [x]\n");
    for (int i = 1; i < 20; i++) {
      yaml.append("a" + i + ": &a" + i + " [" + ("*a" + (i - 1) + ", ").repeat(9) + "]\n");
    }

    plans.assertRefused(yaml.toString(), "over the limit of 100,000 values");
    plans.assertRefused("name: " + "[".repeat(500) + "]".repeat(500), "nested more than 32");
    plans.assertRefused("name: a\n---\nname: b", "line 3: a second YAML document");
  }

  @ParameterizedTest
  @CsvSource({"run.seconds, 2min, 120", "max.extraSeconds, 0.5 h, 1800", "cluster.timeoutMillis, 1.5s, 1500",
      "cluster.hintMinutes, 2h, 120", "jvm.heapMiB, 2GiB, 2048", "cluster.maxRecordBytes, 20kB, 20000",
      "engine.leveled.memtableBytes, 4MiB, 4194304", "engine.leveled.memtableBytes, 4m, 4m", "run.rate, 50/s, 50",
      "engine.leveled.flushPeriodMillis, 2s, 2000", "workload.ycsb.fieldlength, 0.5KiB, 512",
      "cluster.level, LOCAL_QUORUM, local-quorum", "cluster.jitterPercent, 10%, 10",
      "cluster.speculativePercentile, 99p, 99", "cluster.speculativePercentile, p99.9, 99.9",
      "cluster.speculativePercentile, 95%, 95", "cluster.speculativePercentile, 95PERCENTILE, 95"})
  void unitsWorkInEveryPlace(String key, String text, String stored) throws IOException {
    for (ExperimentPlan plan : List.of(plans.of(leveled("settings: {" + key + ": " + text + "}")),
        plans.of(leveled("sweep: {" + key + ": [" + text + "]}")), plans.of(leveled(""), key + "=" + text))) {
      assertThat(Plans.values(plan, key)).containsExactly(stored);
    }
  }

  @Test
  void theLastPartOfAKeyLeadsToTheKey() {
    plans.assertRefused(leveled(""), "did you mean engine.*.memtableBytes?", "memtableBytes=1m");
    plans.assertRefused(leveled(""), "did you mean cluster.readPolicy?", "readPolicy=fastest");
  }

  @Test
  void phasesAndFaultsTakeUnits() throws IOException {
    ExperimentPlan plan =
        plans.of(leveled("phases: [{name: max, seconds: 2min}], faults: [{kind: kill, node: 1, at: 1min, for: 500ms}]"));

    assertThat(Plans.values(plan, "max.seconds")).containsExactly("120");
    assertThat(Plans.values(plan, "faults")).containsExactly("kill node=1 at=60 for=0.5");
  }

  @Test
  void damagedFileIsPlannedOrRefusedInOneLine() throws IOException {
    List<String> noise = List.of("", "[", "]", "{}", "&a ", "*a", "<<: ", "? ", "- ", "\n", "\t", "\"", "!x ", "|\n",
        "~", "-1", "1e99", "99999999999", ": ", "\u0001", ".", "\n---\n");
    for (long seed : Seeds.of(2_000).toArray()) {
      SplittableRandom random = new SplittableRandom(seed);
      StringBuilder yaml = new StringBuilder(FULL.replace("🙂", ""));
      for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
        int at = random.nextInt(yaml.length());
        at = random.nextBoolean() ? at : yaml.indexOf(": ", at) + 2;
        yaml.replace(at, at + random.nextInt(3), noise.get(random.nextInt(noise.size())));
      }
      try {
        assertThat(plans.of(yaml.toString()).cells()).as("seed %d", seed).isNotEmpty();
      } catch (RuntimeException e) {
        assertThat(e).as("seed %d", seed).isInstanceOf(UserException.class).hasMessageNotContaining("\n");
      }
    }
  }
}
