package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

/// Goal: all cells of a run come from one version of its inputs. Method: a file is replaced between two cells.
@Tag("deep")
class ChangedInputsTest {
  private static final String EXPERIMENT = """
      question: What does a request cost?
      designs: [leveled]
      repeats: 3
      settings:
        target: simulated
        floor: false
        workload.records: 200
        max.operations: 200
        jvm.heapMiB: 128
      phases: [max]
      """;
  private static final String SECOND_CELL = "[2/3]";

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  @TempDir private Path directory;
  private Path experiment = Path.of("");
  private Path jar = Path.of("");
  private Path out = Path.of("");

  @BeforeEach
  void buildThePlugin() throws IOException {
    experiment = Files.writeString(directory.resolve("requests.yaml"), EXPERIMENT);
    out = directory.resolve("out");
    jar = directory.resolve("policy.jar");
    build("first");
  }

  @AfterEach
  void forgetThePlugin() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  @Test
  void aJarThatIsReplacedBetweenTwoRepeatsEndsTheRunAndItsResume() throws Exception {
    String first = Plugins.digest(jar);
    Watched terminal = new Watched(SECOND_CELL, () -> build("other"));

    assertThat(run(terminal, Map.of())).isEqualTo(ExperimentRun.FAILED);

    assertThat(terminal.text()).contains("FAILED before the end: " + jar + ": changed during the run");
    assertThat(cells()).containsExactly("leveled_r1");
    assertThat(RunStore.load(out).record().provenance().configuration().get(Plugins.FILES)).endsWith(first);
    assertThatThrownBy(this::resume).isInstanceOf(UserException.class).hasMessageContaining("policy.jar");
    build("first");
    assertThat(resume()).isZero();
    assertThat(cells()).hasSize(3);
  }

  /// As after `mvn clean package`, the jar is missing when the next cell is due, and returns while the run waits.
  @Test
  void aRebuildWithEqualBytesIsNoChange() throws Exception {
    Thread running = Thread.currentThread();
    Watched terminal = new Watched(SECOND_CELL, () -> {
      Path rebuilt = Files.copy(jar, directory.resolve("rebuilt"));
      Files.delete(jar);
      Thread.ofPlatform().daemon().start(() -> {
        while (!(LockSupport.getBlocker(running) instanceof InputFiles) && Files.exists(rebuilt)) {
          Thread.onSpinWait();
        }
        var _ = rebuilt.toFile().renameTo(jar.toFile());
      });
    });

    assertThat(run(terminal, Map.of())).as(terminal::text).isZero();
    assertThat(terminal.text()).contains(SECOND_CELL);
    assertThat(cells()).hasSize(3);
  }

  @Test
  void aCellIsDroppedIfItsJarChangesWhileItRuns() throws Exception {
    Watched terminal = new Watched("      load", () -> build("other"));

    assertThat(run(terminal, Map.of())).isEqualTo(ExperimentRun.FAILED);

    assertThat(cells()).isEmpty();
    try (Stream<Path> files = Files.list(out)) {
      assertThat(files).noneMatch(file -> file.toString().contains("leveled_r1"));
    }
  }

  /// A few cells are queued ahead of the terminal, and the others start after the change.
  @Test
  @Tag(JvmGuard.FORKS)
  void cellsThatRunSideBySideEndToo() throws Exception {
    int repeats = 3 * Runtime.getRuntime().availableProcessors() + 2;
    Watched terminal = new Watched("[2/", () -> build("other"));

    assertThat(run(terminal, Map.of("run.repeats", Integer.toString(repeats)))).isEqualTo(ExperimentRun.FAILED);

    assertThat(terminal.text()).contains(jar + ": changed during the run").doesNotContain("runs again alone");
    assertThat(cells()).contains("leveled_r1").doesNotContain("leveled_r" + repeats);
  }

  private int run(Watched terminal, Map<String, String> given) throws IOException, InterruptedException {
    Plugins.add(jar.toString());
    return new ExperimentRun(new Home(directory), "a test", terminal.stream()).run(experiment.toString(), given, out);
  }

  private int resume() throws IOException, InterruptedException {
    PrintStream quiet = new Watched("", () -> {}).stream();
    return new ExperimentRun(new Home(directory), "a test", quiet).resume(out.toString(), null, Map.of());
  }

  private List<String> cells() throws IOException {
    assertThat(RunChecks.verify(out)).isEmpty();
    return RunStore.load(out).record().cells().stream().filter(Cell::isComplete).map(Cell::id).toList();
  }

  /// Overwrites the jar in place. Versions of equal length give jars of equal size.
  private void build(String version) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar))) {
      ZipEntry services = new ZipEntry("META-INF/services/" + EngineFactory.class.getName());
      services.setTime(0);
      zip.setLevel(Deflater.NO_COMPRESSION);
      zip.putNextEntry(services);
      zip.write((PluggedEngine.class.getName() + " # " + version).getBytes(StandardCharsets.UTF_8));
    }
  }
}
