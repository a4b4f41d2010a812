package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.GoldenRun;
import org.rumbench.result.MetricSpec;
import org.rumbench.result.MetricValue;
import org.rumbench.result.Outage;
import org.rumbench.result.RunStore;
import org.rumbench.result.Split;
import org.rumbench.study.Studies;
import org.rumbench.study.Study;
import org.rumbench.study.example.CopiesStudy;
import org.rumbench.study.example.RestartStudy;

/// A study's metrics reach every output. The example study is installed by a jar that holds only its service line.
@Tag("deep")
class StudyOutputsTest {
  private static final String EXPERIMENT = """
      name: copies
      question: How many copies are there?
      designs: [bitcask]
      settings:
        target: simulated
        workload: {records: 200, overwrites: 0}
        run: {seconds: 1, rate: 100}
        jvm.heapMiB: 256
        copies.count: true
      phases: [run]
      figures: [copies.per-record]
      goals: [{name: replicated, metric: copies.per-record, of: value, atLeast: 4}]
      """;

  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final String classPath = System.getProperty("java.class.path");
  @TempDir private Path directory;

  @AfterEach
  void uninstallPlugins() {
    Thread.currentThread().setContextClassLoader(loader);
    System.setProperty("java.class.path", classPath);
  }

  /// Fails on every cell.
  public static final class BrokenStudy implements Study {
    @Override
    public String name() {
      return "broken";
    }

    @Override
    public List<MetricSpec> metrics() {
      return List.of();
    }

    @Override
    public List<MetricValue> derive(Cell cell, Map<String, Double> observations) {
      throw new IllegalStateException("a bug");
    }
  }

  private Path serviceJar(Class<? extends Study> study) throws IOException {
    Path jar = directory.resolve("study.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + Study.class.getName()));
      out.write(study.getName().getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }

  @Test
  void aBrokenStudyCostsNoOtherResult() throws IOException {
    Plugins.add(serviceJar(BrokenStudy.class).toString());
    Path run = GoldenRun.unpack("node-loss", directory);
    assertThat(command(0, "results", "show", run, "--details")).containsPattern("Nodes still down at phase end +0");
    assertThat(command(0, "compare", run, run)).contains("no change");
  }

  @Test
  void oneServiceLineIsEnough() throws IOException, InterruptedException {
    Path jar = serviceJar(CopiesStudy.class);
    Path file = Files.writeString(directory.resolve("copies.yaml"), EXPERIMENT);
    Path run = directory.resolve("run");
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    assertThat(new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8))
        .run(file.toString(), Map.of(Plugins.PATH, jar.toString()), run)).isZero();

    assertThat(terminal.toString(StandardCharsets.UTF_8)).containsPattern("Copies per record +3\n")
        .containsPattern("replicated +bitcask .* 3\\.000 .* missed");
    assertThat(csv(run, "copies.per-record")).containsExactly("3");
    assertThat(command(0, "metrics", "--all")).containsPattern("copies.per-record +higher +median");
    assertThat(command(0, "verify", run)).contains(run.toString());

    Path fewer = Files.createDirectory(directory.resolve("fewer"));
    Files.copy(run.resolve(RunStore.TIMELINE_FILE), fewer.resolve(RunStore.TIMELINE_FILE));
    Files.writeString(fewer.resolve(RunStore.RECORD_FILE),
        Files.readString(run.resolve(RunStore.RECORD_FILE)).replace("\"value\" : 3.0", "\"value\" : 2.0"));
    assertThat(Studies.verify(RunStore.load(fewer).record())).singleElement().asString()
        .contains("copies.per-record: is 2.0, but its study derives 3.0");

    // A colleague without the study sees the same.
    uninstallPlugins();
    assertThat(command(0, "metrics", "--all")).doesNotContain("copies.per-record");
    assertThat(command(1, "compare", run, fewer)).containsPattern("Copies per record.*REGRESSION");
    assertThat(command(0, "results", "show", run, "--details")).containsPattern("Copies per record +3\n");
    String report = Files.readString(run.resolve(RunStore.REPORT_FILE));
    assertThat(report).contains("Copies per record<td>3", "Copies per record</text>");
    assertThat(command(0, "report", run)).contains(RunStore.REPORT_FILE);
    assertThat(Files.readString(run.resolve(RunStore.REPORT_FILE))).isEqualTo(report);
  }

  @Test
  void aStudyDeclaresItsBoundsScopeAndNeeds() throws IOException, InterruptedException {
    Plugins.add(serviceJar(RestartStudy.class).toString());
    String file = Files.writeString(directory.resolve("restart.yaml"), """
        designs: [bitcask]
        settings:
          {workload: {records: 200, overwrites: 0}, run: {seconds: 3, rate: 100}, jvm.heapMiB: 256, floor: false}
        phases: [run]
        """).toString();
    ByteArrayOutputStream terminal = new ByteArrayOutputStream();
    ExperimentRun run = new ExperimentRun(new Home(directory), "run", new PrintStream(terminal, true, StandardCharsets.UTF_8));

    assertThatThrownBy(() -> run.printPlan(file, Map.of("restart.downMillis", "1001")))
        .hasMessageContaining("above the limit of 1,000");
    assertThatThrownBy(() -> run.printPlan(file, Map.of("restart.downMillis", "5", "target", "engine")))
        .hasMessage("restart.downMillis needs target=embedded or target=simulated");
    run.printPlan(file, Map.of("restart.node", "1"));
    // An embedded cluster can inject faults only if it was planned to.
    assertThat(run.run(file, Map.of("restart.downMillis", "200", "restart.node", "2"), directory.resolve("run")))
        .as("%s", terminal).isIn(0, 3);

    assertThat(terminal.toString(StandardCharsets.UTF_8)).containsPattern("Restarts +1\\*?\n")
        .contains("restart.node has no effect: restart.downMillis is 0", "restart: node 2 is down for 200 ms");
  }

  @Test
  void noCodeOutsideAStudyNamesItsKeys() throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    for (String module : List.of(".", "../cassandra", "../../reports", "../../results/analysis", "../../results/model",
        "../../workloads/ycsb")) {
      try (Stream<Path> files = Files.walk(Path.of(module, "src/main/java"))) {
        for (Path source : files.filter(Files::isRegularFile).toList()) {
          texts.put(source, Files.readString(source));
        }
      }
    }
    for (Study study : Studies.all()) {
      String own = study.getClass().getPackageName().replace('.', '/');
      for (Key<?> key : study.keys()) {
        String name = key.name().contains(".") ? key.name() : '"' + key.name() + '"';
        assertThat(texts.keySet().stream().filter(source -> !Objects.requireNonNull(source.getParent()).endsWith(own)
            && texts.getOrDefault(source, "").contains(name))).as("files that name %s", key).isEmpty();
      }
    }
  }

  @Test
  void storedOutagesShowTheirMetrics() throws IOException {
    Path run = GoldenRun.unpack("node-loss", directory);
    String header = Files.readAllLines(run.resolve(RunStore.SUMMARY_FILE)).getFirst();
    Outage outage = Objects.requireNonNull(RunStore.load(run).record().cells().getFirst().faults()).outages().getFirst();
    String recovery = Units.number(Objects.requireNonNull(outage.recoverySeconds()));

    assertThat(command(0, "results", "show", run, "--details")).containsPattern("Recovery time, s +" + recovery)
        .containsPattern("Keys with diverged replicas +0").contains(outage.fault());
    assertThat(command(0, "results", "show", run, "--all")).containsPattern("outage.recovery-time, s +" + recovery);
    assertThat(command(0, "report", run)).contains(RunStore.REPORT_FILE);
    assertThat(Files.readString(run.resolve(RunStore.SUMMARY_FILE))).startsWith(header + ",");
    assertThat(csv(run, "outage.diverged-keys")).containsOnly("0");
  }

  @Test
  void storedPartitionsShowTheirMetrics() throws IOException {
    Path run = GoldenRun.unpack("cap-partition", directory);
    String lost = RunStore.load(run).record().cells().stream()
        .map(cell -> Optional.ofNullable(cell.faults()).map(FaultOutcome::split).map(Split::conflicts).orElseThrow())
        .map(conflicts -> " +" + conflicts.lostWrites()).collect(Collectors.joining());

    assertThat(lost).containsPattern("[1-9]");
    assertThat(command(0, "results", "show", run, "--details")).containsPattern("Lost writes" + lost + "\n");
  }

  private static List<String> csv(Path run, String key) throws IOException {
    List<String> lines = Files.readAllLines(run.resolve(RunStore.SUMMARY_FILE));
    int column = List.of(lines.getFirst().split(",", -1)).indexOf(key);
    return lines.stream().skip(1).map(line -> line.split(",", -1)[column]).toList();
  }

  private static String command(int status, Object... arguments) {
    PrintStream standard = System.out;
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    System.setOut(new PrintStream(text, true, StandardCharsets.UTF_8));
    try {
      int found = RumbenchCommand.execute(new PrintWriter(text, true, StandardCharsets.UTF_8),
          Stream.of(arguments).map(Object::toString).toArray(String[]::new));
      assertThat(found).as(text.toString(StandardCharsets.UTF_8)).isEqualTo(status);
      return text.toString(StandardCharsets.UTF_8);
    } finally {
      System.setOut(standard);
    }
  }
}
