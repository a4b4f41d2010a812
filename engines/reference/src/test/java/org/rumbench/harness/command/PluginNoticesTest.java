package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.example.LogLibrary;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.harness.run.PlanText;
import org.rumbench.testkit.kill.OnTheBuildsDisk;

/// What a plan and an answer say of a library that has no compaction and manages its own memory.
class PluginNoticesTest {
  private static final Path TOUR = Path.of("../../workloads/experiments/tour.yaml").toAbsolutePath();
  private static final String LIBRARY = new LogLibrary().name();

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  @BeforeEach
  void writePlugin() throws IOException {
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(directory.resolve("log.jar")))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(LogLibrary.class.getName().getBytes(UTF_8));
    }
  }

  @AfterEach
  void removePlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @Test
  void thePlanNamesThePluginThatTheBudgetDoesNotBind() {
    assertThat(plan(Map.of("engines", "leveled,rocksdb-leveled," + LIBRARY)))
        .contains("memory: 4 MiB per node, cache included; this does not bind " + LIBRARY
            + ", whose memory Rumbench cannot limit");
    assertThat(plan(Map.of("engines", "leveled,rocksdb-leveled")))
        .contains("memory: 4 MiB per node for every design, cache included");
  }

  @Test
  void clientThreadsGetOneNoticeWhichNamesRocksdbIfItRuns() {
    assertThat(plan(Map.of("engines", "leveled,rocksdb-leveled", "threads", "4")))
        .filteredOn(line -> line.contains("write one at a time"))
        .containsExactly("notice: " + RunAnswer.ONE_WRITER);
  }

  @Test
  @Tag("deep")
  void aStoreThatReclaimsNothingIsNotSentToALongerRun() throws Exception {
    Plugins.addFolder(directory);
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Map<String, String> given = Map.of("engines", LIBRARY, "workload.dataBytes", "1MB");
    int status = new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(TOUR.toString(), given, directory.resolve("run"));

    assertThat(status).as("%s", output).isZero();
    assertThat(output.toString(UTF_8).replaceAll("\\s+", " "))
        .contains("Not comparable: " + LIBRARY + " reclaimed no space, so its files grow with the length of the run.")
        .doesNotContain("too short to judge", "workload.overwrites=");
    assertThat(directory.resolve("run/run.json")).content().contains("the store reclaimed no space");
  }

  @Test
  @Tag("deep")
  void aBuiltInDesignThatHasNotCompactedYetIsSentToALongerRun() throws Exception {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    Map<String, String> given = Map.of("engines", "bitcask", "workload.dataBytes", "1MB", "memory.budgetMiB", "256");
    new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(TOUR.toString(), given, directory.resolve("run"));

    assertThat(output.toString(UTF_8).replaceAll("\\s+", " "))
        .contains("workload.overwrites=").doesNotContain("reclaimed no space");
  }

  private List<String> plan(Map<String, String> given) {
    Plugins.addFolder(directory);
    return PlanText.lines(ExperimentPlan.of(ExperimentFile.find(TOUR.toString(), directory), given, Engines.all()));
  }
}
