package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDB;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.Warnings;
import org.rumbench.harness.cell.JvmGuard;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentPoint;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.plan.sizing.DirectReads;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.reference.library.LeveldbFactory;
import org.rumbench.reference.library.LmdbFactory;
import org.rumbench.reference.library.RustExample;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.runtime.Host;
import org.rumbench.testkit.kill.OnTheBuildsDisk;

/// Whole runs with external engines. Times decide nothing.
@Tag("deep")
@Tag(JvmGuard.FORKS)
class ExternalRunsTest {
  private static final String EXPERIMENT = """
      question: What do external engines cost?
      settings:
        target: engine
        workload: {records: 300, overwrites: 1, update: whole-record}
        cluster.timeoutMillis: 20000
        run: {seconds: 1, rate: 50}
        jvm: {heapMiB: 256, gc: serial}
        floor: false
      phases: [run]
      """;

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private List<Cell> run(String name, String more, Map<String, String> given) throws Exception {
    Path file = Files.writeString(directory.resolve(name + ".yaml"), EXPERIMENT + more);
    new ExperimentRun(new Home(directory), "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(file.toString(), given, directory.resolve(name));
    assertThat(RunChecks.verify(directory.resolve(name))).as("%s", output).isEmpty();
    return RunStore.load(directory.resolve(name)).record().cells();
  }

  private static double ratio(Cell one, Cell other) {
    return Metric.ENGINE_WRITE.of(one).orElseThrow() / Metric.ENGINE_WRITE.of(other).orElseThrow();
  }

  @Test
  void everyPointAgainstRocksdbCanBePlannedAndHasAGoal() {
    ExperimentFile file = ExperimentFile.find("engines-vs-rocksdb", Path.of("../../workloads/experiments"));
    for (ExperimentPoint point : file.points()) {
      String points = point.name() + ",paced,put,read-100,two-threads";
      assertThat(ExperimentPlan.of(file, Map.of("points", points), Engines.all()).goals())
          .anyMatch(goal -> point.name().equals(goal.point()) || point.name().equals(goal.againstPoint()));
    }
  }

  /// Nightly, because it runs three engines twice. Other tests here run them bare, and `RocksdbNodesTest` as replicas.
  @Test
  @Tag("nightly")
  void aReplicaWritesWhatTheBareEngineDoesWithoutTheBytesOfOtherNodes() throws Exception {
    String designs = "designs: [rocksdb-leveled, sqlite, native]\n";
    // The load does not pause for compaction, so it must end before RocksDB's first one is due.
    Map<String, String> given = new TreeMap<>(Map.of("workload.records", "300", "workload.overwrites", "10",
        "engine.rocksdb-leveled.memtableBytes", "128k", "engine.native.library", LmdbFactory.build("lmdb", "", "").toString()));
    List<Cell> bare = run("bare", designs, given);
    given.put("target", "embedded");
    List<Cell> replicas = run("replicas", designs, given);
    for (int i = 0; i < 3; i++) {
      assertThat(ratio(replicas.get(i), bare.get(i))).as("%s", output).isBetween(0.95, 1.05);
    }
    assertThat(List.of(Metric.READ_BYTES, Metric.READ_BLOCKS, Metric.MEMORY_PER_KEY))
        .allSatisfy(metric -> assertThat(metric.of(replicas.get(1))).as("%s of SQLite", metric.key()).isEmpty());
    for (Cell lmdb : List.of(bare.getLast(), replicas.getLast())) {
      assertThat(List.of(Metric.READ_BYTES, Metric.READ_BEFORE_WRITE, Metric.FILE_READS, Metric.MEMORY_FIXED,
          Metric.MEMORY_PEAK, Metric.SYNCS_PER_WRITE)).allSatisfy(metric -> assertThat(metric.of(lmdb)).as(metric.key()).isEmpty());
    }
  }

  @Test
  void inTurnsRocksdbHasNoStallTimeBecauseItsClockRunsInTheTurnsOfOthers() throws Exception {
    List<Cell> cells = run("turns", "designs: [leveled, rocksdb-leveled]\n", Map.of("turns", "on"));

    assertThat(cells).map(cell -> Metric.STALL_TIME.of(cell).isPresent()).containsExactly(true, false);
    assertThat(RunStore.load(directory.resolve("turns")).timeline()).isNotEmpty()
        .allMatch(row -> (row.stallMillis() == null) == row.cell().equals(cells.getLast().id()));
  }

  @Test
  void thePlanRefusesALibraryThatDoesNotFit() throws IOException {
    Files.writeString(directory.resolve("x.yaml"), EXPERIMENT);
    String plan = "run ~/x.yaml --plan --set engines=mine --set target=embedded --set engine.mine.library=";
    try (TestNodes commands = new TestNodes(directory)) {
      Map.of(
          LmdbFactory.build("missing", "rumbench_sync", "other_sync"), "libmissing.so does not export rumbench_sync",
          LmdbFactory.build("later", "return RUMBENCH_ABI;", "return 2;"), "liblater.so has ABI version 2",
          LmdbFactory.build("uncounted", "rumbench_has_inline_io", "other"), "export rumbench_counters or",
          LmdbFactory.withoutIterators(), "export rumbench_entries or rumbench_seek",
          directory.resolve("x.yaml"), "cannot be loaded")
          .forEach((library, reason) -> commands.thread(plan + library).expectOneLine(2, reason));
      commands.thread(plan + "x --set engine.../x.library=x").expectOneLine(2, "unknown key");
      commands.thread(plan + "x --set engine.rocksdb.library=my.jar").expectOneLine(2, "unknown key");
      commands.thread(plan + "x --set engine.Mine.library=x").expectOneLine(2, "lower-case letters");
    }
  }

  @Test
  void librariesRunUnderTheirOwnNamesWithinTheirOwnCapabilities() throws Exception {
    Map<String, String> given = new TreeMap<>(Map.of("memory.budgetMiB", "1",
        "engine.lmdb.library", LmdbFactory.withoutIterators().toString(),
        "engine.hash-log.library", RustExample.build().toString()));

    List<Cell> cells = run("named", "designs: [lmdb, hash-log]\n", given);

    assertThat(cells).extracting(Cell::design).containsExactly("lmdb", "hash-log");
    assertThat(cells).allMatch(Cell::isComplete).noneMatch(cell -> cell.hasMark(MarkKind.OVER_BUDGET));
    assertThat(cells).noneMatch(cell -> cell.hasMark(MarkKind.UNREPORTED_BACKLOG));
    assertThat(Metric.MEMORY_PEAK.of(cells.getFirst())).isEmpty();
    assertThat(Metric.FILE_READS.of(cells.getLast())).hasValue(1);
    assertThat(output.toString(UTF_8)).contains("lmdb: does not export rumbench_open_with");
    given.put("workload.spec", "e");
    assertThatThrownBy(() -> run("scans", "designs: [hash-log]\n", given)).hasMessageContaining("has no ordered scan");
  }

  @Test
  void aLibraryThatMayHideABacklogRunsWithAWarningOnWritesAndSpace() throws Exception {
    List<Cell> cells = run("backlog", "designs: [hiding, leveldb, lmdb]\n", Map.of(
        "engine.hiding.library", LeveldbFactory.withoutPending().toString(),
        "engine.leveldb.library", LeveldbFactory.build().toString(),
        "engine.lmdb.library", LmdbFactory.build("lmdb", "", "").toString()));

    assertThat(cells).allMatch(Cell::isComplete);
    assertThat(cells).map(cell -> cell.hasMark(MarkKind.UNREPORTED_BACKLOG)).containsExactly(true, false, false);
    assertThat(List.of(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN, Metric.READ_P99))
        .filteredOn(metric -> Warnings.on(cells.getFirst(), metric).contains(MarkKind.UNREPORTED_BACKLOG))
        .containsExactly(Metric.ENGINE_WRITE, Metric.ENGINE_SPACE_MEAN);
    assertThat(Warnings.failsGate(MarkKind.UNREPORTED_BACKLOG)).isTrue();
    assertThat(output.toString(UTF_8)).containsIgnoringWhitespaces("hiding did not export rumbench_pending");
  }

  @Test
  void writesThroughAMappingAreLeftEmptyAndHolesAreNoSpace() throws Exception {
    Cell cell = run("mapped", "designs: [native]\n", Map.of("engine.native.options", "writemap",
        "engine.native.library", LmdbFactory.build("lmdb", "", "").toString())).getFirst();

    assertThat(cell.isComplete()).isTrue();
    assertThat(cell.marks()).anyMatch(mark -> mark.reason().contains("writes through a memory mapping"));
    assertThat(List.of(Metric.ENGINE_WRITE, Metric.ENGINE_WRITE_BURST, Metric.ENGINE_WRITE_LOAD))
        .allSatisfy(metric -> assertThat(metric.of(cell)).as(metric.key()).isEmpty());
    // The file is 256 GiB long.
    assertThat(Metric.ENGINE_SPACE.of(cell).orElseThrow()).isBetween(1.0, 30.0);
  }

  @Test
  void directReadsThatALibraryIgnoresGetAWarning() throws Exception {
    Host.assume(DirectReads.temporaryParent().isPresent(), "direct I/O");
    Path ignoring = LmdbFactory.build("ignoring", "int rumbench_open(const char *directory, const char *options,",
        "int rumbench_open_with(const char *directory, const char *options, const rumbench_settings *ignored,");

    List<Cell> cells = run("direct", "designs: [ignoring, hash-log]\n", Map.of("storage", "direct-reads",
        "memory.budgetMiB", "1", "workload.records", "3000", "workload.spec", "c", "run.rate", "12000",
        "engine.ignoring.library", ignoring.toString(), "engine.hash-log.library", RustExample.build().toString()));

    assertThat(cells).extracting(cell -> cell.hasMark(MarkKind.CACHED_READS)).containsExactly(true, false);
  }

  @Test
  void aBadLibraryFailsItsCellInOneLineAndARerunLoadsNone() throws Exception {
    List<Path> libraries = List.of(LmdbFactory.droppingOverwrites(),
        LmdbFactory.build("exiting", "if (store->env) mdb_env_close(store->env);", "exit(0);"),
        LmdbFactory.build("crashing", "int code = mdb_txn_begin(store->env, NULL, 0, &txn);", "int code = *(volatile int *) 8;"),
        LmdbFactory.build("lmdb", "", ""));
    List<Cell> cells = run("bad", "designs: [native]\nsweep:\n  engine.native.library: " + libraries + "\n", Map.of());
    assertThat(cells).extracting(Cell::isComplete).containsExactly(false, false, false, true);
    assertThat(cells.subList(0, 3)).extracting(cell -> cell.marks().stream()
            .filter(mark -> mark.kind() == MarkKind.FAILED).findFirst().orElseThrow().reason())
        .allSatisfy(reason -> assertThat(reason).hasLineCount(1)).satisfiesExactly(
            reason -> assertThat(reason).contains("values that an acknowledged write had replaced"),
            reason -> assertThat(reason).contains("probably a call of exit in libexiting.so"),
            reason -> assertThat(reason).contains("native code crashed in", "libcrashing.so"));
    assertThat(output.toString(UTF_8)).doesNotContain("\tat ");
    try (TestNodes commands = new TestNodes(directory)) {
      commands.thread("rerun ~/bad").expectOneLine(2, "never taken from a record");
    }
  }

  @Test
  void theNamedJarIsTheOneThatRunsAlsoInNodeProcesses() throws Exception {
    Path bundled = Path.of(RocksDB.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path jar = Files.copy(bundled, directory.resolve("my-rocksdb.jar"));
    Cell cell = run("own", "designs: [rocksdb-leveled]\n", Map.of("engine.rocksdb-leveled.library", jar.toString(),
        "target", "processes", "run.seconds", "2", "faults", "kill node=2 at=0.5 for=0.5")).getFirst();
    assertThat(cell.isComplete()).as("%s", output).isTrue();
    assertThat(Objects.requireNonNull(Objects.requireNonNull(cell.faults()).agreement()).keys()).isEqualTo(300);
    assertThat(directory.resolve("own/" + cell.id() + ".settings.txt")).content().contains("# library my-rocksdb.jar sha256:");
  }

  @Test
  void aResumedRunRefusesAChangedOptionsFile() throws Exception {
    Path file = Files.copy(Path.of("src/test/resources/options/db_bench-7.8.3"), directory.resolve("OPTIONS-000007"));
    String key = "engine.rocksdb-leveled.optionsFile";
    assertThat(run("first", "designs: [rocksdb-leveled]\n", Map.of(key, file.toString()))).allMatch(Cell::isComplete);
    Files.writeString(file, Files.readString(file).replace("write_buffer_size=67108864", "write_buffer_size=65536"));
    try (TestNodes commands = new TestNodes(directory)) {
      assertThat(commands.thread("run --resume ~/first --set run.repeats=2 --set " + key + "=" + file).expect(2))
          .contains("engines.files");
    }
  }

  @Test
  void aJoiningNodeDoesNotTakeTheLibraryOfItsSeed() {
    List<String> ports = TestNodes.freePorts(4);
    try (TestNodes nodes = new TestNodes(directory)) {
      List<TestNodes.Started> founders = nodes.cluster(ports.subList(0, 3),
          " --engine lmdb --set engine.lmdb.library=" + LmdbFactory.build("lmdb", "", ""));
      nodes.thread("node ~/n3 --listen " + ports.get(3) + " --join " + ports.getFirst()).expectOneLine(2, "give yours with --set");
      founders.forEach(TestNodes.Started::stop);
      nodes.thread("node ~/n0 --engine lmdb --set engine.lmdb.options=nordahead").awaitServing().stop();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "--set target=simulated | cannot be simulated",
      "--set target=embedded | set target=processes"})
  void whatCannotWorkIsRefusedInThePlan(String arguments, String reason) {
    try (TestNodes commands = new TestNodes(directory)) {
      assertThat(commands.thread("run ../../workloads/experiments/node-loss.yaml --set engines=rocksdb-leveled --out ~/refused "
          + arguments).expect(2)).contains(reason);
    }
  }
}
