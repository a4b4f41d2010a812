package org.rumbench.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineListener;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.WriteBatch;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.result.Cell;
import org.rumbench.result.PreparedStart;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Priority;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.storage.Storage;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.PreciseLoop;

/// Runs from prepared stores, on real files.
@Tag("deep")
class PreparedStoresTest {
  static final String EXPERIMENT = """
      designs: [leveled]
      settings:
        target: embedded
        floor: false
        workload: {records: 300, update: whole-record, prepared: on, ageing: 3, distribution: uniform}
        cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
        memory.budgetMiB: 1
        max: {operations: 1000, seconds: 120}
      phases: [max]
      points:
        a: {settings: {workload.spec: a}}
        c: {settings: {workload.spec: c}}
        e: {maxRepeats: 0, settings: {workload.spec: e, workload.ycsb.maxscanlength: 2}}
      """;
  private static final String AGEING = "leveled_point=ageing_r1";
  private static final String A = "leveled_point=a_r1";
  private static final String C = "leveled_point=c_r1";

  @TempDir private Path directory;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream terminal = new PrintStream(output, true, StandardCharsets.UTF_8);
  private final PlantingLauncher launcher = new PlantingLauncher(this::afterCell);
  private BiConsumer<CellRequest, Long> onCellEnded = (_, _) -> {};

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  void twoWorkloadsShareOneStoreAndLeaveAmplificationToItsAgeing(String design) throws Exception {
    assertThat(run(command(), Map.of("engines", design))).as(text()).isZero();

    List<Cell> cells = RunStore.load(out()).record().cells();
    Cell ageing = cells.getFirst();
    assertThat(RunChecks.verify(out())).isEmpty();
    assertThat(Metric.ENGINE_WRITE.of(ageing).orElseThrow()).isGreaterThan(1);
    assertThat(ageing.steadyWindow()).isPresent();
    assertThat(cells.get(1).workload().prepared()).isEqualTo(cells.get(2).workload().prepared())
        .extracting(PreparedStart::ageingCell).isEqualTo(ageing.id());
    for (Cell cell : cells.subList(1, 3)) {
      assertThat(Metric.FILE_READS.of(cell)).isPresent();
      assertThat(Metric.DATA_PER_NODE.of(cell)).isEqualTo(Metric.DATA_PER_NODE.of(ageing));
      assertThat(Metric.core()).filteredOn(metric -> metric.title().matches("(Write|Space) amplification.*"))
          .hasSizeGreaterThan(8).allMatch(metric -> metric.of(cell).isEmpty());
    }
    assertThat(directory.resolve("data")).doesNotExist();
    assertThat(PreparedDirectory.leftIn(directory)).isEmpty();
  }

  /// With R=1 and W=1, staleness alone would fail nothing.
  @ParameterizedTest
  @CsvSource({"true,c", "false,c", "true,e", "false,e"})
  void aRemovedOrStaleRecordFailsTheCellThatReadsIt(boolean isRemoved, String point) throws Exception {
    after(AGEING, request -> damageOneRecord(request, isRemoved));

    int status = run(command(), Map.of("points", point, "cluster.readQuorum", "1", "cluster.writeQuorum", "1"));

    assertThat(status).as(text()).isEqualTo(ExperimentRun.FAILED);
    assertThat(text()).containsPattern("FAILED leveled_point=" + point + ".*record of the prepared store missing or stale");
  }

  @Test
  void aWriteThroughAHardLinkFailsAllCellsOfTheStore() throws Exception {
    after(C, request -> {
      try (Stream<Path> files = Files.list(Path.of(request.data(), "node-0", "engine"))) {
        Path table = files.filter(file -> file.toString().endsWith(".table"))
            .max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
        Files.writeString(table, "x", StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });

    assertThat(run(command(), Map.of())).isEqualTo(ExperimentRun.FAILED);
    assertThat(text()).contains(A + ": its prepared store changed", C + ": its prepared store changed");
    assertThat(RunChecks.verify(out())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aResumeAgesAgainOnlyIfTheStoreWasRemoved(boolean isRemoved) throws Exception {
    ExperimentRun interrupted = command();
    after(A, _ -> interrupted.interrupt());
    assertThat(run(interrupted, Map.of())).isEqualTo(ExperimentRun.INTERRUPTED);

    assertThat(new Leftovers(terminal).tidy(directory, isRemoved)).isOne();
    assertThat(command().resume(out().toString(), null, dataDirectory())).as(text()).isZero();

    assertThat(launcher.ids()).isEqualTo(isRemoved ? List.of(AGEING, A, AGEING, C) : List.of(AGEING, A, C));
    assertThat(RunStore.load(out()).record().cells()).hasSize(3).allMatch(Cell::isComplete);
    assertThat(RunChecks.verify(out())).isEmpty();
    assertThat(new Leftovers(terminal).tidy(directory, false)).isZero();
  }

  @Test
  void aPointerToAnotherDirectoryDeletesNothing() throws IOException {
    Path mine = Files.createDirectory(directory.resolve("mine"));
    Path notes = Files.writeString(directory.resolve(".run.prepared"), mine.toString());

    new Leftovers(terminal).tidy(directory, true);

    assertThat(List.of(mine, notes)).allMatch(Files::exists);
  }

  /// Deletes the first record, or writes its loaded value again.
  private static void damageOneRecord(CellRequest ageing, boolean isRemoved) {
    StoreSetup setup = StoreSetup.of(ageing.design(), ageing.settings(), true);
    WorkloadSpec spec = WorkloadSettings.workload(ageing.settings());
    Entropy entropy = Entropy.of(ageing.settings().longOf("workload.seed"));
    PreciseLoop loop = new PreciseLoop();
    try (SystemRuntime runtime = SystemRuntime.start(1)) {
      Environment environment = runtime.environment("damage", loop, entropy);
      try (Storage storage = setup.storage(Path.of(ageing.data(), "engine"), environment)) {
        OpenJob job = setup.factory()
            .open(new EngineContext(environment, storage.sub("engine"), setup.options(), EngineListener.NONE));
        loop.runUntil(environment.scheduler().submit(job, Priority.OPEN)::isDone);
        KeyValueTarget port = (operation, completion) -> {
          if (operation.keyNumber() == 0) {
            job.engine().write(batch(operation, job.engine().highestVersion() + 1, isRemoved), Durability.BUFFERED,
                _ -> {});
          }
          completion.onCompleted(operation, OperationOutcome.OK);
        };
        Driver driver = new Driver(spec, entropy, port, loop, DriverSettings.defaults(), new LiveBytes(spec.records()));
        loop.run(driver, new DrivenPhase.Load("load", 1), PhaseListener.NONE);
        job.engine().close();
      }
    }
  }

  private static WriteBatch batch(Operation put, long version, boolean isDelete) {
    WriteBatch batch = new WriteBatch();
    UnsafeBuffer value = new UnsafeBuffer(new byte[1 + put.valueLength()]);
    value.putByte(0, StoredValue.header(VersionMode.LAST_WRITE_WINS));
    value.putBytes(1, put.value(), 0, put.valueLength());
    if (isDelete) {
      batch.delete(put.key(), 0, put.keyLength(), version);
    } else {
      batch.put(put.key(), 0, put.keyLength(), version, 0, value, 0, value.capacity());
    }
    return batch;
  }

  private void after(String id, Consumer<CellRequest> action) {
    onCellEnded = (request, attempt) -> {
      if (request.id().equals(id) && attempt == 1) {
        action.accept(request);
      }
    };
  }

  private CellResult afterCell(CellResult result, long attempt) {
    onCellEnded.accept(launcher.started.getLast(), attempt);
    return result;
  }

  private int run(ExperimentRun command, Map<String, String> settings) throws Exception {
    Map<String, String> all = new HashMap<>(settings);
    all.putAll(dataDirectory());
    return command.run(Files.writeString(directory.resolve("small.yaml"), EXPERIMENT).toString(), all, out());
  }

  private Map<String, String> dataDirectory() {
    return Map.of("data.dir", directory.resolve("data").toString());
  }

  private ExperimentRun command() {
    return new ExperimentRun(new Home(directory), "test", terminal, launcher);
  }

  private Path out() {
    return directory.resolve("run");
  }

  private String text() {
    return output.toString(StandardCharsets.UTF_8);
  }
}
