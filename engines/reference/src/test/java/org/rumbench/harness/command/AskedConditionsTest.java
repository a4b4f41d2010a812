package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.analysis.metric.Headlines;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.planner.AdHocExperiment;
import org.rumbench.harness.run.ExperimentRun;
import org.rumbench.result.Cell;
import org.rumbench.result.Phase;
import org.rumbench.result.PointValues;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.testkit.kill.OnTheBuildsDisk;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

/// Real runs under the conditions that were asked for, as an engine sees them.
@Tag("deep")
class AskedConditionsTest {
  private static final Home HOME = new Home(Path.of("../..").toAbsolutePath().normalize());
  private static final String SHORT = " max.seconds=1 run.seconds=1 floor=false jvm.jitWarmUpSeconds=0 "
      + "jvm.warmUpSeconds=0 run.replaceSeconds=0 turns=off cluster.timeoutMillis=20000";

  private final String classPath = System.getProperty("java.class.path");
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @TempDir(factory = OnTheBuildsDisk.class)
  private Path directory;

  private void addWitness() throws IOException {
    Path jar = directory.resolve("plugins.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(WitnessLibrary.class.getName().getBytes(UTF_8));
    }
    Plugins.add(jar.toString());
    Stream.of(WitnessLibrary.GETS, WitnessLibrary.PUTS, WitnessLibrary.VALUE_BYTES, WitnessLibrary.RECORDS)
        .forEach(count -> count.set(0));
  }

  @AfterEach
  void removePlugins() {
    System.setProperty("java.class.path", classPath);
    Thread.currentThread().setContextClassLoader(loader);
  }

  private RunRecord run(String experiment, String arguments) throws IOException, InterruptedException {
    addWitness();
    Map<String, String> given = new TreeMap<>();
    Stream.of(arguments.split(" ", -1)).map(each -> each.split("=", 2)).forEach(each -> given.put(each[0], each[1]));
    int status = new ExperimentRun(HOME, "./rumbench run", new PrintStream(output, true, UTF_8))
        .run(experiment, given, directory.resolve("run"));
    assertThat(status).as("%s", output).isZero();
    return RunStore.load(directory.resolve("run")).record();
  }

  private static List<Double> values(RunRecord run, Metric metric) {
    return run.cells().stream().map(cell -> metric.of(cell).orElseThrow()).toList();
  }

  /// 8,000 operations on 3,000 preloaded records of 1,000 B, a tenth of them puts.
  private Path trace() throws IOException {
    Path file = directory.resolve("reads.trace");
    SplittableRandom random = new SplittableRandom(1);
    try (OutputStream out = Files.newOutputStream(file)) {
      var writer = new TraceWriter(out, "csv", 0);
      int[] keys = new int[3_000];
      for (int i = 0; i < keys.length; i++) {
        keys[i] = writer.key(Integer.toString(1_000 + i).getBytes(UTF_8), 4);
        writer.preload(keys[i], 1_000);
      }
      for (int i = 0; i < 8_000; i++) {
        boolean isPut = i % 10 == 0;
        int key = keys[i < keys.length ? i : random.nextInt(keys.length)];
        writer.append(0, isPut ? TraceOperation.PUT : TraceOperation.GET, key, isPut ? 1_000 : 0, 0);
      }
      writer.finish(1, Map.of(), Map.of());
    }
    return file;
  }

  @Test
  void oneThreadSharesNoFsync() throws IOException, InterruptedException {
    RunRecord run = run("quickstart", "engines=witness threads=1 durability=synced target=engine workload.records=1000 "
        + "workload.ycsb.fieldcount=1 workload.ycsb.fieldlength=128" + SHORT);

    assertThat(values(run, Metric.ENGINE_WRITE).getFirst())
        .isCloseTo(2 + WitnessLibrary.PAGE_BYTES / 151.0, withinPercentage(2));
  }

  @Test
  void anExternalReplicaGetsEveryCountedWriteOfAHotKey() throws IOException, InterruptedException {
    RunRecord run = run("quickstart", "engines=witness workload.zipf=1.2 workload.records=2000 storage=channel "
        + "workload.ycsb.readproportion=0 workload.ycsb.updateproportion=1 run.rate=100" + SHORT);

    assertThat(values(run, Metric.ENGINE_WRITE).getFirst()).isCloseTo(2, within(0.08));
  }

  @Test
  void anEngineSeesTheRecordsAndTheMixOfAWorkloadFile() throws IOException, InterruptedException {
    Path file = Files.writeString(
        directory.resolve("plain"), "recordcount=2000\nreadproportion=0.7\nupdateproportion=0.3\n");
    Path experiment = Files.writeString(directory.resolve("x.yaml"), """
        designs: [witness]
        settings:
          target: engine
          floor: false
          workload: {update: whole-record, overwrites: 0}
          workload.ycsb: {fieldcount: 1, fieldlength: 10000, insertproportion: 0.15}
        phases: [{name: max, seconds: 60}]
        points: {short: {settings: {max.overwrites: 3}}}
        """);
    RunRecord run = run(experiment.toString(), "workload.spec=" + file);

    assertThat(WitnessLibrary.RECORDS.get()).isCloseTo(2_000, within(1L));
    assertThat(WitnessLibrary.VALUE_BYTES.get() / WitnessLibrary.PUTS.get()).isBetween(1_000L, 1_100L);
    assertThat(WitnessLibrary.PUTS.get()).isCloseTo(2_000 + 6_000, withinPercentage(3));
    assertThat(WitnessLibrary.GETS.get()).isCloseTo(14_000, withinPercentage(3));
    assertThat(run.provenance().points()).singleElement().extracting(PointValues::settings)
        .satisfies(settings -> assertThat(settings).containsEntry("max.operations", "20000"));
  }

  /// Without a budget, Bitcask has no cache and reads a file for every get.
  @Test
  void aTraceComparesDesignsAtEqualMemory() throws IOException, InterruptedException {
    RunRecord run = run(AdHocExperiment.NAME, "engines=bitcask target=engine workload.trace=" + trace());

    assertThat(values(run, Metric.FILE_READS).getFirst()).isLessThan(0.3);
    assertThat(Headlines.of(run).getFirst().of(run.cells().getFirst())).as("the throughput of the phase run")
        .hasValue(run.cells().getFirst().closedLoop().orElseThrow().achievedOperationsPerSecond());
  }

  @Test
  void aWhatIfOnATraceReplaysAllOfItInEveryVariant() throws IOException, InterruptedException {
    RunRecord run = run("your-rocksdb", "whatIf=true jvm.shared=false workload.trace=" + trace());

    assertThat(run.cells()).hasSizeGreaterThan(2).map(Cell::closedLoop)
        .allSatisfy(phase -> assertThat(phase.map(Phase::okOperations)).contains(8_000L));
    assertThat(output.toString(UTF_8)).doesNotContain("lowers peak memory", "operations of the trace");
  }
}
