package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.example.LogLibrary;
import org.example.OwnStorageFactory;
import org.example.SlotLibrary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.machine.Machine;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Directories;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;
import org.rumbench.testkit.kill.OnTheBuildsDisk;

/// The bytes of plugins in whole runs, and their recovery under `crash`.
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

  private static final String TEST_CLASS_PATH = "surefire.test.class.path";

  private final String classPath = System.getProperty("java.class.path");
  private final String testClassPath = System.getProperty(TEST_CLASS_PATH, classPath);
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  @AfterEach
  void removePlugins() {
    System.setProperty("java.class.path", classPath);
    System.setProperty(TEST_CLASS_PATH, testClassPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  private void addPlugins() throws IOException {
    Path jar = directory.resolve("plugins.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      for (Class<?> design : List.of(LogLibrary.class, SlotLibrary.class, OwnStorageFactory.class)) {
        out.write((design.getName() + "\n").getBytes(UTF_8));
      }
    }
    Plugins.add(jar.toString());
    // The JVMs of `crash` prefer the test runner's class path.
    System.setProperty(TEST_CLASS_PATH, testClassPath + File.pathSeparator + jar);
  }

  private RunRecord run(String more) throws Exception {
    return run(more, Map.of());
  }

  private RunRecord run(String more, Map<String, String> given) throws Exception {
    addPlugins();
    Path file = Files.writeString(directory.resolve("plugin.yaml"), EXPERIMENT + more);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(file.toString(), given, directory.resolve("run"));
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
    Host.assume(countsPages(cells.getFirst()), "I/O counters for written pages");
    assertThat(cells).flatMap(Cell::marks).noneMatch(mark -> mark.kind() == MarkKind.UNCOUNTED_WRITES);
  }

  private static boolean countsPages(Cell cell) {
    return cell.marks().stream().noneMatch(mark -> mark.reason().contains("the kernel counts no pages"));
  }

  private static String warnings(RunRecord run) {
    return String.join(" ", Warning.lines(RunAnswer.of(run, List.of()).warnings()));
  }

  /// Nightly, because it counts the pages of several runs. The other tests here also run libraries as plugins.
  @Test
  @Tag("nightly")
  void aLibraryThatUpdatesPartsOfPagesIsNotRankedInWrites() throws Exception {
    RunRecord run = run("""
        designs: [slot-library]
        points:
          parts: {settings: {workload.distribution: uniform}}
          replicas: {settings: {target: embedded, workload.records: 2000}}
          without-warm-up: {settings: {workload.overwrites: 0, run.rate: 400}}
          synced: {settings: {durability: synced}}
          pages: {settings: {engine.slot-library.options: slotBytes=4096}}
        """);
    Host.assume(countsPages(run.cells().getFirst()), "I/O counters for written pages");

    assertThat(CellSummary.of(run)).map(each -> Placing.isRanked(Metric.ENGINE_WRITE, each))
        .containsExactly(false, false, false, false, true);
    assertThat(run.cells().subList(0, 3))
        .allSatisfy(cell -> assertThat(cell.marks()).anyMatch(mark -> mark.reason().contains("updates in place")));
    assertThat(warnings(run))
        .containsPattern("slot-library may have written more than was counted: it dirtied [2-4]\\.\\d bytes");
  }

  @Test
  void onAnInMemoryFileSystemALibraryIsNotRankedInWrites() throws Exception {
    Path sharedMemory = Path.of("/dev/shm");
    assumeThat(Files.isWritable(sharedMemory) && Machine.isInMemory(sharedMemory)).isTrue();
    Path data = Files.createTempDirectory(sharedMemory, "rumbench-test-");
    try {
      RunRecord run = run("designs: [log-library]", Map.of("data.dir", data.toString()));

      assertThat(Placing.isRanked(Metric.ENGINE_WRITE, CellSummary.of(run).getFirst())).isFalse();
      assertThat(warnings(run)).contains("its count could not be checked", "set data.dir to a disk");
    } finally {
      Directories.delete(data);
    }
  }

  @Test
  void theTemporaryDataOfDesignsThatMayUpdateInPlaceNeedADisk() throws IOException {
    addPlugins();
    ExperimentPlan plan = ExperimentPlan.of(ExperimentFile.find("tour", Path.of("../../workloads/experiments")),
        Map.of("engines", "slot-library,sqlite,mvstore,rocksdb-leveled,leveled"), Engines.all());

    assertThat(plan.cells()).map(DirectReads::needsTemporaryParent).containsExactly(true, true, true, false, false);
  }

  @Test
  void aLibraryGetsTheWholeBudgetThatKeysHaveRaised() throws IOException {
    addPlugins();
    Configuration settings = ExperimentPlan.of(ExperimentFile.find("tour", Path.of("../../workloads/experiments")),
        Map.of("engines", "slot-library,sqlite,bitcask", "workload.ycsb.fieldcount", "1", "workload.dataBytes", "20MB"),
        Engines.all()).base();

    assertThat(settings.longOf("memory.sizesMiB")).isEqualTo(4);
    assertThat(List.of("engine.slot-library.budgetBytes", "engine.sqlite.cacheBytes"))
        .allMatch(key -> settings.longOf(key) > (settings.longOf("memory.budgetMiB") - 2) << 20);
  }

  @Test
  void theFirstExceptionOfAFewFailedGetsIsOnTheFirstScreen() throws Exception {
    RunRecord run = run("designs: [log-library]\nsweep: {engine.log-library.options: [failingGet=100]}");

    assertThat(warnings(run))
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
    assertThat(warnings(run))
        .contains("own-storage wrote bytes that were not counted: its directory holds", "extend JavaLibrary");
  }

  @Test
  void crashPassesALibraryUnlessItKeepsAcknowledgedPutsInItsHeap() throws IOException {
    addPlugins();
    try (TestNodes commands = new TestNodes(directory)) {
      assertThat(commands.thread("crash --engine log-library --seeds 2").expect(0)).contains("seed 2, replica");
      assertThat(commands.thread("crash --engine log-library --set options=buffered=true").expect(1))
          .contains("after kill -9", "no prefix of at least");
    }
  }
}
