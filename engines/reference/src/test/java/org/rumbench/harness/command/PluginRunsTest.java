package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.example.LogLibrary;
import org.example.OwnStorageFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.Metric;
import org.rumbench.analysis.RunAnswer;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Plugins;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.testkit.kill.OnTheBuildsDisk;

/// The bytes of plugins, in whole runs.
@Tag("deep")
@Tag(JvmGuard.FORKS)
class PluginRunsTest {
  private static final String EXPERIMENT = """
      question: What does a plugin cost?
      settings:
        target: engine
        workload: {records: 400, overwrites: 1, update: whole-record}
        cluster.timeoutMillis: 20000
        jvm: {heapMiB: 256, gc: serial, compiler: c1, warmUpSeconds: 0}
        floor: false
      phases: [{name: run, seconds: 1, rate: 50}]
      """;

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  @AfterEach
  void removePlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  private RunRecord run(String more) throws Exception {
    Path jar = directory.resolve("plugins.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write((LogLibrary.class.getName() + "\n" + OwnStorageFactory.class.getName()).getBytes(UTF_8));
    }
    Plugins.add(jar.toString());
    Path file = Files.writeString(directory.resolve("plugin.yaml"), EXPERIMENT + more);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(file.toString(), Map.of(), directory.resolve("run"));
    assertThat(RunChecks.verify(directory.resolve("run"))).as("%s", output).isEmpty();
    RunRecord run = RunStore.load(directory.resolve("run")).record();
    assertThat(run.cells().stream().allMatch(Cell::isComplete)).as("%s", output).isTrue();
    return run;
  }

  @Test
  void aLibrarysOwnThreadsAreCountedAndTheSocketsOfItsClusterAreNot() throws Exception {
    List<Cell> cells = run("designs: [log-library]\nsweep: {target: [engine, embedded, processes]}").cells();

    assertThat(cells).map(cell -> Metric.ENGINE_WRITE.of(cell).orElseThrow()).hasSize(3)
        .allSatisfy(writes -> assertThat(writes).as("a replica skips overtaken writes").isBetween(1.9, 2.1));
    assertThat(cells).noneMatch(cell -> Metric.FILE_READS.of(cell).isPresent());
  }

  @Test
  void theFirstExceptionOfAFewFailedGetsIsOnTheFirstScreen() throws Exception {
    RunRecord run = run("designs: [log-library]\nsweep: {engine.log-library.options: [failingGet=100]}");

    assertThat(String.join(" ", RunAnswer.of(run, List.of()).warnings()))
        .contains("2 of its operations failed", "java.io.IOException: first loss at org.example.LogLibrary.get");
  }

  @Test
  void aPluginThatBypassesTheLedgerHasNoCostsAndAnHonestOneHasAll() throws Exception {
    RunRecord run = run("""
        designs: [own-storage]
        points:
          inside: {settings: {engine.own-storage.bypass: db}}
          outside: {settings: {engine.own-storage.bypass: "%s"}}
          honest: {settings: {target: embedded}}
        """.formatted(directory.resolve("elsewhere").toAbsolutePath()));

    for (Metric cost : List.of(Metric.ENGINE_WRITE, Metric.FILE_READS, Metric.ENGINE_SPACE_MEAN, Metric.MEMORY_PEAK)) {
      assertThat(run.cells()).as(cost.key()).map(cell -> cost.of(cell).isPresent()).containsExactly(false, false, true);
    }
    assertThat(String.join(" ", RunAnswer.of(run, List.of()).warnings()))
        .contains("Not counted for own-storage: its directory holds", "extend JavaLibrary");
  }

  @Test
  void crashRefusesALibraryWithTheReason() {
    assertThatThrownBy(() -> new ConformanceRun(new LogLibrary(), Map.of(), new PrintWriter(new StringWriter())))
        .hasMessageContaining("atomic batches");
  }
}
