package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.example.PlantedLibrary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.testkit.kill.OnTheBuildsDisk;

/// Whole runs with 16 threads.
@Tag("deep")
class ThreadRunsTest {
  private static final String EXPERIMENT = """
      designs: [planted]
      settings:
        target: engine
        threads: 16
        workload: {spec: c, records: 500, overwrites: 0, update: whole-record}
        cluster.timeoutMillis: 20000
        floor: false
        turns: "off"
      phases: [{name: max, seconds: 1}]
      """;

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  @AfterEach
  void removePlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
    PlantedLibrary.FIRST_GETS.set(new CountDownLatch(0));
  }

  private RunRecord run(int status, Map<String, String> given) throws Exception {
    Path jar = directory.resolve("plugins.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(PlantedLibrary.class.getName().getBytes(UTF_8));
    }
    Plugins.add(jar.toString());
    PlantedLibrary.MOST_GETS.set(0);
    Path file = Files.writeString(directory.resolve("threads.yaml"), EXPERIMENT);
    int actual = new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(file.toString(), given, directory.resolve("run"));
    assertThat(actual).as("%s", output).isEqualTo(status);
    assertThat(RunChecks.verify(directory.resolve("run"))).isEmpty();
    return RunStore.load(directory.resolve("run")).record();
  }

  /// A get of the cluster asks two replicas, and a hot key must not confine them to one lane. There is no third
  /// replica, because a coordinator would ask it too after a stall.
  @ParameterizedTest
  @CsvSource({"engine, 16", "embedded, 32"})
  void aPluginSeesTheConcurrentGets(String target, int gets) throws Exception {
    PlantedLibrary.FIRST_GETS.set(new CountDownLatch(gets));
    Map<String, String> given = new TreeMap<>(
        Map.of("target", target, "max.operations", "800", "max.seconds", "60", "engine.planted.options", "fault=slow"));
    if (target.equals("embedded")) {
      given.putAll(Map.of("cluster.nodes", "2", "cluster.replicas", "2"));
    }

    run(0, given);

    assertThat(PlantedLibrary.MOST_GETS.get()).isEqualTo(gets);
    assertThat(output.toString(UTF_8)).doesNotContain("cluster.storageThreads");
  }

  @Test
  void tooFewReadLanesAreNamed() throws Exception {
    RunRecord run = run(0, Map.of("target", "embedded", "cluster.storageThreads", "2", "max.seconds", "2",
        "engine.planted.options", "fault=slow"));

    assertThat(RunAnswer.of(run, List.of()).warnings())
        .anyMatch(warning -> warning.remedy().text().endsWith("--set cluster.storageThreads=17"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"engine", "embedded"})
  void aStaleCacheFailsTheRun(String target) throws Exception {
    run(1, Map.of("target", target, "workload.spec", "a", "max.operations", "5000", "max.seconds", "60",
        "engine.planted.options", "fault=stale"));

    assertThat(output.toString(UTF_8)).contains("values that an acknowledged write had replaced");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "d"})
  void theMainDesignsAndRocksdbPass(String workload) throws Exception {
    RunRecord run = run(0, Map.of("engines", "leveled,size-tiered,bitcask,wisckey,rocksdb-leveled",
        "workload.spec", workload, "memory.budgetMiB", "2", "max.operations", "20000", "max.seconds", "60"));

    assertThat(run.cells()).hasSize(5)
        .allMatch(cell -> cell.isComplete() && cell.phase("max").orElseThrow().okOperations() == 20_000);
    assertThat(RunAnswer.of(run, List.of()).details()).contains(RunAnswer.ONE_WRITER);
  }
}
