package org.rumbench.microbench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;
import org.rumbench.analysis.micro.MicroComparison;
import org.rumbench.harness.command.RumbenchCommand;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.result.RunStore;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// All tests that run JMH are in this class, since JMH allows one run at a time on a machine.
class MainTest {
  private static final String IN_THIS_JVM = " -f 0 -wi 0 -i 1 -r 20ms";

  /// Runs `micro` with its results in `out`, and returns what it printed.
  private static String micro(int status, Path out, String line, String... more) {
    String[] arguments = Stream.of(line.split(" ", -1), more, new String[] {"--out", out.toString()})
        .flatMap(Stream::of).toArray(String[]::new);
    return printed(status, () -> Main.run(arguments));
  }

  /// Also forgets the plugins that the command loaded.
  private static String printed(int status, IntSupplier command) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    String classPath = System.getProperty("java.class.path");
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (PrintStream both = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
      System.setOut(both);
      System.setErr(both);
      int actual = command.getAsInt();
      String text = bytes.toString(StandardCharsets.UTF_8);
      assertThat(actual).as(text).isEqualTo(status);
      return text;
    } finally {
      System.setOut(out);
      System.setErr(err);
      System.setProperty("java.class.path", classPath);
      Thread.currentThread().setContextClassLoader(loader);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      -p design=levelled                   | unknown engine 'levelled'; known:
      --engines leveled,levelled           | unknown engine 'levelled'; known:
      EngineBenchmark -p valuebytes=4000   | has the parameter valuebytes; they have design, records, valueBytes
      EngineBenchmark -psize=1             | has the parameter size
      Ledger --records=5                   | has the parameter records; they have none
      --records 0                          | records is '0'
      EngineBenchmark -p records=1e6       | records is '1e6'
      --value-bytes 4                      | valueBytes is '4'
      --value-bytes large                  | 'large' is not a size
      --engines                            | --engines needs a value
      EngineBenchmark.scan --engine bitcask | bitcask has no ordered scans
      --set bloomBits=0                    | unknown key engine.*.bloomBits
      --set durability=synced              | unknown key
      --set cluster.nodes=1                | micro takes only engine options
      --engines bitcask --set levelMultiplier=4 | no selected design has this option
      --engines leveled --set levelMultiplier=1 | levelMultiplier
      Ledger --set levelMultiplier=4       | only to the forks of EngineBenchmark
      BareRead -t 2                        | runs on one thread
      --plugins missing.jar                | missing.jar does not exist
      NoSuchBenchmark                      | no benchmark matches NoSuchBenchmark
      *put                                 | is not a regular expression
      """)
  void aMistakeGetsOneLineBeforeAnythingRuns(String line, String message, @TempDir Path directory) {
    assertThat(micro(2, directory.resolve("out"), line)).hasLineCount(1).contains(message);
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"-l, EngineBenchmark.scan", "-lp, valueBytes", "-lp, size-tiered", "-lrf, json", "--help, --engines"})
  void aListingListsAndRunsNothing(String option, String shown, @TempDir Path directory) {
    assertThat(micro(0, directory.resolve("out"), option)).contains(shown).doesNotContain("# Run progress");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  @Tag("deep")
  void anEngineOptionReachesTheForkAndItsResultCanBeCompared(@TempDir Path directory) throws IOException {
    String line = "EngineBenchmark.absent --engines leveled --records 100 -f 1 -wi 0 -i 1 -r 20ms";
    micro(0, directory.resolve("base"), line);
    String text = micro(0, directory.resolve("set"), line + " --set bloomBitsPerKey=0");

    assertThat(text).contains("options leveled.bloomBitsPerKey=0");
    assertThat(directory.resolve("set").resolve(JmhLog.FILE)).content(StandardCharsets.UTF_8)
        .containsPattern("# VM options: .*-Drumbench.engine.leveled.bloomBitsPerKey=");
    assertThat(MicroComparison.of(MicroRun.load(directory.resolve("base")), MicroRun.load(directory.resolve("set")))
        .isOfOneExperiment()).isTrue();
  }

  @Test
  void aForkOpensItsDesignWithTheOptionsOfItsFlags() {
    String property = "rumbench.engine.leveled.levelMultiplier";
    assertThat(DesignOptions.flags(DesignOptions.parse(List.of("levelMultiplier=1000")), List.of("leveled", "bitcask")))
        .containsExactly("-D" + property + "=1000");
    System.setProperty(property, "1");
    try {
      assertThatThrownBy(new EngineBenchmark()::open).hasMessageContaining("levelMultiplier");
    } finally {
      System.clearProperty(property);
    }
  }

  @Test
  void ourOptionsAreParametersAndSelectTheEnginesUnlessAPatternIsGiven() throws CommandLineOptionException {
    assertThat(MicroArguments.parse("--engines", "leveled,bitcask", "--value-bytes=100,4KiB").forJmh())
        .containsExactly("EngineBenchmark", "-p", "design=leveled,bitcask", "-p", "valueBytes=100,4096");
    assertThat(MicroArguments.parse("Bare", "--records", "7").forJmh()).containsExactly("Bare", "-p", "records=7");
    assertThat(MicroArguments.parse("-p", "design=leveled").forJmh()).containsExactly("-p", "design=leveled");
  }

  @Test
  void explicitForksAndIterationsWinOverQuick() throws CommandLineOptionException {
    Options options = Main.options(new CommandLineOptions("-f", "2", "-i", "5", "-w", "2s"), true, null);
    assertThat(options.getForkCount().get()).isEqualTo(2);
    assertThat(options.getMeasurementIterations().get()).isEqualTo(5);
    assertThat(options.getWarmupTime().get()).isEqualTo(TimeValue.seconds(2));
    assertThat(options.getWarmupIterations().get()).isEqualTo(2);
  }

  @Test
  @Tag("deep")
  void theParametersAreWhatIsLoaded(@TempDir Path directory) throws IOException {
    micro(0, directory.resolve("out"),
        "EngineBenchmark.present -p design=watched -p records=123 -p valueBytes=4000" + IN_THIS_JVM,
        "--plugins", WatchedDesign.jar(directory));
    assertThat(WatchedDesign.writes).hasValue(123);
    assertThat(WatchedDesign.valueBytes).containsExactly(4000L);
  }

  @Test
  @Tag("deep")
  void whatChangesAScoreIsRecordedAndShown(@TempDir Path directory) {
    assertThat(micro(0, directory.resolve("out"), "EngineBenchmark.present --engines leveled --records 100 -opi 50"
        + IN_THIS_JVM)).contains("operations per invocation 50", "without forks");
  }

  @Test
  @Tag("deep")
  void eachBenchmarkHasOneLineAndOneRowThatNameItsBatch(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("out");
    String text = micro(0, out, "EngineBenchmark.present --engines leveled --records 100 -bs 100 -bm avgt,thrpt"
        + " -f 0 -wi 0 -i 3 -r 20ms");

    String name = "EngineBenchmark.present design=leveled records=100 valueBytes=100, batch of 100: ";
    assertThat(text.lines().filter(line -> !line.startsWith("rumbench: ")).takeWhile(line -> !line.isEmpty()))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("[1/2] " + name).containsPattern("[0-9] ops/.s$"),
            line -> assertThat(line).startsWith("[2/2] " + name).containsPattern("[0-9] .s/op$"));
    assertThat(text).contains("Get, batch of 100, mode=avgt: ");
    assertThat(out.resolve(JmhLog.FILE)).content(StandardCharsets.UTF_8)
        .contains("# JMH version", "Iteration   3", "# Run complete");
    List<String> rows = Files.readAllLines(out.resolve(RunStore.SUMMARY_FILE));
    assertThat(rows).hasSize(3).first().asString()
        .startsWith("benchmark,design,records,valueBytes,mode,score,error,unit,forks,").contains(",batch-size,");
    MicroResult result = MicroRun.load(out).results().getLast();
    String[] fields = rows.getLast().split(",", -1);
    assertThat(fields).startsWith("EngineBenchmark.present", "leveled", "100", "100", "avgt");
    assertThat(Double.parseDouble(fields[5])).isEqualTo(result.score());
    assertThat(Double.valueOf(fields[6])).isEqualTo(result.error());
    assertThat(rows.getLast()).contains("," + result.unit() + ",0,", "without forks");
  }

  @Test
  void theLogHasNoSecretOfTheJvmOptions(@TempDir Path directory) throws IOException {
    Path file = directory.resolve(JmhLog.FILE);
    try (PrintStream log = new PrintStream(new JmhLog(file, null), true, StandardCharsets.UTF_8)) {
      log.print("# VM options: -Xmx1g -Da=");
      log.print("secret\n# VM options: <none>\nNOTE: Picked up JDK_JAVA_OPTIONS: -Db=secret\n± $1");
    }
    assertThat(Files.readAllLines(file)).containsExactly("# VM options: -Xmx1g -Da=REDACTED", "# VM options: <none>",
        "NOTE: Picked up JDK_JAVA_OPTIONS: -Db=REDACTED", "± $1");
  }

  @Test
  @Tag("deep")
  void threadsShareOneStoreAndWriteOneAtATime(@TempDir Path directory) throws IOException {
    micro(0, directory.resolve("out"), "EngineBenchmark.put --engines watched --records 100 -t 2" + IN_THIS_JVM,
        "--plugins", WatchedDesign.jar(directory));
    assertThat(WatchedDesign.stores).hasValue(1);
    assertThat(WatchedDesign.writes).hasValueGreaterThan(100);
    assertThat(WatchedDesign.maxConcurrentWrites).hasValue(1);
  }

  @Test
  @Tag("deep")
  void oneCommandMeasuresFourOperationsAndSkipsAScanThatADesignLacks(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("out");
    Path csv = directory.resolve("jmh.csv");
    Path log = directory.resolve("jmh.txt");
    assertThat(micro(0, out, "--engines leveled,bitcask --value-bytes 1kB --records 100" + IN_THIS_JVM,
        "-rff", csv.toString(), "-o", log.toString()))
        .contains("records 100 · valueBytes 1000", "Absent get: ", "Get: ", "Put: ", "bitcask has no ordered scans");
    MicroRun run = MicroRun.load(out);
    assertThat(run.results()).hasSize(7).allMatch(result -> result.others().containsKey("gc.alloc.rate.norm, B/op"));
    assertThat(run.allowsComparison()).isTrue();
    assertThat(List.of(csv, log)).allSatisfy(file -> assertThat(file).content(StandardCharsets.UTF_8)
        .contains("EngineBenchmark.put", "EngineBenchmark.scan"));
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 1000})
  void theValuesDoNotCompress(int valueBytes) throws IOException {
    int records = 2000;
    try (OpenedEngine engine = new OpenedEngine("leveled", Map.of("engine.leveled.compression", "zstd",
        "engine.leveled.memtableBytes", "64k"), valueBytes)) {
      engine.load(records);

      try (Stream<Path> files = Files.walk(engine.directory())) {
        Stream<Path> tables = files.filter(file -> file.toString().endsWith(".table"));
        assertThat(tables.mapToLong(file -> file.toFile().length()).sum())
            .isGreaterThan(9L * records * valueBytes / 10);
      }
    }
  }

  @Test
  @Tag("deep")
  void aNamedDesignIsSampledWithItsPercentiles(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("out");
    String text = micro(0, out, "EngineBenchmark.scan --engines zstd,log --records 100 -bm sample"
        + " -f 1 -wi 0 -i 1 -r 50ms --set engine.zstd.design=leveled --set engine.zstd.compression=zstd"
        + " --set engine.log.design=bitcask");

    assertThat(text).containsPattern(" p50 +p99 +p99.9").contains("zstd.compression=zstd", "log has no ordered scans");
    Map<String, Double> others = MicroRun.load(out).results().getFirst().others();
    List<List<String>> rows = Files.readAllLines(out.resolve(RunStore.SUMMARY_FILE)).stream()
        .map(row -> List.of(row.split(",", -1))).toList();
    Map.of("p50", "p0.50", "p99", "p0.99", "p99.9", "p0.999").forEach((column, ofJmh) ->
        assertThat(Double.valueOf(rows.getLast().get(rows.getFirst().indexOf(column))))
            .isEqualTo(others.get(ofJmh + ", ns/op")));
  }

  @Test
  @Tag("deep")
  void aPluginThatIsRebuiltLeavesOnlyTheScoresBefore(@TempDir Path directory) throws IOException {
    Path jar = Path.of(WatchedDesign.jar(directory));
    String first = Plugins.digest(jar);
    Path other = Files.write(Files.copy(jar, directory.resolve("other")), new byte[1], StandardOpenOption.APPEND);
    String[] arguments = ("EngineBenchmark.present --engines leveled --records 10,20" + IN_THIS_JVM
        + " --plugins " + jar + " --out " + directory.resolve("out")).split(" ", -1);

    String text = printed(1, () -> {
      System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8) {
        @Override
        public void print(String line) {
          if (line.startsWith("[2/2]")) {
            assertThat(other.toFile().renameTo(jar.toFile())).isTrue();
          }
          super.print(line);
        }
      });
      return Main.run(arguments);
    });

    assertThat(text).contains(jar + ": changed during the run");
    MicroRun run = MicroRun.load(directory.resolve("out"));
    assertThat(run.results()).singleElement().matches(result -> result.parameters().containsValue("10"));
    assertThat(run.provenance().configuration().get(Plugins.FILES)).endsWith(first);
  }

  @Test
  void aScanReadsItsRecordsAndOnlyLoadedKeysExist() throws IOException {
    try (OpenedEngine engine = new OpenedEngine("wisckey", Map.of(), 2000)) {
      engine.load(100);
      OpenedEngine.Reader reader = new OpenedEngine.Reader(2000);
      assertThat(engine.scan(reader, 0, 50)).isEqualTo(50);
      assertThat(engine.scan(reader, 0, 500)).isEqualTo(100);
      assertThat(engine.get(reader, 99)).isTrue();
      assertThat(engine.get(reader, 100)).isFalse();
    }
  }

  @Test
  @Tag("deep")
  void eachForkFindsThePluginAndIsARepeat(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("out");
    assertThat(micro(0, out, "EngineBenchmark.present --engines watched --records 100 --quick -f 2 -i 5 -r 10ms -wi 0",
        "--plugins", WatchedDesign.jar(directory))).contains("forks 2 · iterations 5 × 10 ms", "run is too short")
        .containsPattern("\\[1/1] EngineBenchmark.present design=watched .*: [0-9,.]+ ns/op\n");
    MicroRun run = MicroRun.load(out);
    assertThat(run.results().getFirst().forks()).hasSize(2);
    Map<String, Double> others = run.results().getFirst().others();
    assertThat(others.get("allocated, B/op")).as("without the closing").isNotNull()
        .isNotEqualTo(others.get("gc.alloc.rate.norm, B/op"));
    assertThat(run.provenance().configuration().get(Plugins.FILES)).startsWith("watched.jar sha256:");
    assertThat(printed(0, () -> RumbenchCommand.execute("results", "show", out.toString()))).contains("± ");
    assertThat(printed(4, () -> RumbenchCommand.execute("compare", out.toString(), out.toString(), "--strict")))
        .contains("too few forks");
  }

  /// A benchmark with another collector is to run with that one.
  @Test
  void theForkGetsTheGivenJvmArgumentsBesideTheRequiredOnes() throws CommandLineOptionException {
    CommandLineOptions given =
        new CommandLineOptions("Ledger", "-jvmArgsAppend", "-Xmx77m -XX:+UseZGC", "-jvmArgsPrepend", "-Xms9m");
    Collection<String> appended = Main.options(given, true, null).getJvmArgsAppend().get();
    assertThat(appended).contains("--enable-native-access=ALL-UNNAMED", "-Xmx77m", "-XX:+UseZGC");
    assertThat(Main.options(given, true, null).getJvmArgsPrepend().get()).containsExactly("-Xms9m");
    assertThat(Main.options(new CommandLineOptions("Ledger"), false, null).getJvmArgsAppend().get())
        .doesNotContain("-Xmx77m");
  }

  @Test
  void jvmArgumentsAreRedactedInTheCommandLine() {
    assertThat(Main.redacted("Ledger", "-jvmArgs", "-Xmx1g -Da=x", "--jvmArgsApp=-Db=y", "-p", "records=7"))
        .isEqualTo("Ledger -jvmArgs -Xmx1g -Da=REDACTED --jvmArgsApp=-Db=REDACTED -p records=7");
  }

  @Test
  void quickRunsUseSmallStoresUnlessTheirSizeIsGiven() throws CommandLineOptionException {
    assertThat(Main.options(new CommandLineOptions("Bare"), true, null).getParameter("records").get())
        .containsExactly("50000");
    assertThat(Main.options(new CommandLineOptions("Bare", "-p", "records=7"), true, null).getParameter("records").get())
        .containsExactly("7");
    assertThat(Main.options(new CommandLineOptions("Bare"), false, null).getParameter("records").hasValue()).isFalse();
  }

  /// Goal: a profile shows the benchmark at work, and no threads that wait. Method: a design that does nearly nothing,
  /// so that reads of files and processes would be most of it.
  @Test
  @Tag("deep")
  void aProfiledBenchmarkHasAFlameGraphOfItsMeasuredIterationsAndNoSecret(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("micro");
    assertThat(Main.run("EngineBenchmark.absent", "-p", "design=memory", "-p", "records=1000", "-f", "1", "-wi", "0",
        "-i", "1", "-r", "1s", "--profile", "--out", out.toString(), "-jvmArgsAppend", "-Xmx99m -Da=made-up-secret",
        "-jvmArgsPrepend=-Db=made-up-secret")).isZero();
    try (Stream<Path> files = Files.walk(out)) {
      assertThat(files.filter(Files::isRegularFile)).allSatisfy(
          file -> assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("made-up-secret"));
    }
    MicroRun run = MicroRun.load(out);
    assertThat(run.allowsComparison()).isFalse();
    assertThat(run.undrawn()).isEmpty();
    assertThat(run.recordings()).singleElement().satisfies(page -> assertThat(out.resolve(page))
        .content(StandardCharsets.UTF_8).contains(">EngineBenchmark.absent-").contains("jmhTest")
        .doesNotContain("waitForProcessExit"));
  }

  @Test
  void whoeverChoosesAProfilerOfJmhsHasASlowerRunToo() throws CommandLineOptionException {
    assertThat(Main.isSlowedDown(Main.options(new CommandLineOptions("Ledger", "-prof", "jfr"), true, null))).isTrue();
    assertThat(Main.isSlowedDown(Main.options(new CommandLineOptions("Ledger", "-prof", "gc"), true, null))).isFalse();
  }

  /// Goal: a benchmark without a score is no success. Method: one of a medium that exists, one of one that does not.
  @Test
  @Tag("deep")
  void aFailedBenchmarkFailsTheCommandAndIsNamedBesideTheScores(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("micro");
    assertThat(micro(1, out, "readOnHeap -p medium=channel,lost" + IN_THIS_JVM))
        .contains("[2/2] StorageReadBenchmark.readOnHeap medium=lost: failed\n");
    MicroRun run = MicroRun.load(out);
    assertThat(run.results()).singleElement()
        .satisfies(result -> assertThat(result.parameters()).containsValue("channel"));
    assertThat(run.failures()).containsExactly("org.rumbench.microbench.StorageReadBenchmark.readOnHeap {medium=lost}");
    assertThat(out.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8).contains("medium=lost");

    Path none = directory.resolve("none");
    Path log = none.resolve(JmhLog.FILE);
    assertThat(micro(1, none, "readOnHeap -p medium=lost" + IN_THIS_JVM)).contains(log + " says why");
    assertThat(log).content(StandardCharsets.UTF_8).contains("<failure>", "Exception");
    assertThat(MicroRun.isIn(none)).isFalse();
  }
}
