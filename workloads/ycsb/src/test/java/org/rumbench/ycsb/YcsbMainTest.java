package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.system.WorkloadFiles;
import site.ycsb.workloads.CoreWorkload;

@Tag("deep")
class YcsbMainTest {
  private static final String BASIC = "site.ycsb.BasicDB";

  @TempDir
  private Path directory;

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("workload"), text).toString();
  }

  @Test
  void onlyTheCommandLineSelectsAnotherBinding() throws IOException {
    String file = file("db=site.ycsb.BasicDB\nrecordcount=1\noperationcount=1");
    assertThat(ClientArguments.parse(List.of("-P", file)).properties())
        .containsEntry("db", RumbenchClient.class.getName());
    assertThat(ClientArguments.parse(List.of("-P", file, "-db", BASIC)).properties()).containsEntry("db", BASIC);
  }

  @Test
  void loadsAndRunsAnOldFileWithTheStoreOpenedOutsideTheClock() throws Exception {
    String file = file("workload=com.yahoo.ycsb.workloads.CoreWorkload\nrecordcount=100\noperationcount=50\n"
        + "updateproportion=0\ncassandra.password=made-up-secret\nrumbench.target=engine");

    assertThat(ycsb(0, "-load", file)).doesNotContain("Exception", "made-up-secret").containsSubsequence(
        "rumbench: leveled, single engine in this JVM, durability buffered\n", "opening the store took",
        "Starting test", "[INSERT], Return=OK, 100", "settling the store took", "closing the store took",
        "rumbench: measured: write amplification 2.", " kB of puts after settling, ", " kB on disk\n");
    assertThat(ycsb(0, "-t", file)).contains("[READ], Return=OK, 50", "measured: file reads per get ");
  }

  @Test
  void largeRecordsLoadAndTheClusterSaysWhatTheyCost() throws Exception {
    String file = file("recordcount=200\nfieldcount=10\nfieldlength=2000\n"
        + "rumbench.engine=bitcask\nrumbench.cluster.timeoutMillis=60000");

    assertThat(ycsb(0, "-load", file)).contains("[INSERT], Return=OK, 200",
        "bitcask, cluster of 3 nodes in this JVM, N=3, R=2, W=2, strict quorums, durability buffered\n")
        .containsPattern("over all replicas: write amplification 3\\.0\\d over .* after settling, 12 MB on disk\n$");
    assertThat(ycsb(0, "-t", file, "-p", "operationcount=100", "-p", "updateproportion=0",
        "-p", "rumbench.cluster.level=all"))
        .contains("R=3, W=3, strict quorums, level all")
        // A replica reads a record again whenever one of its buffers has to grow.
        .containsPattern("file reads per get 3(\\.\\d\\d)?, 12 MB on disk\n$");
  }

  @Test
  void aRunUpdatesTheLargeRecordsOfItsLoadWithAnotherBudget() throws Exception {
    String file = file("recordcount=100\noperationcount=100\nreadproportion=0\nupdateproportion=1\n"
        + "rumbench.cluster.timeoutMillis=60000");
    assertThat(ycsb(0, "-load", file, "-p", "fieldlength=4096", "-p", "rumbench.memory.budgetMiB=32"))
        .doesNotContain("MiB of memory");

    assertThat(ycsb(0, "-t", file)).contains("[UPDATE], Return=OK, 100");
  }

  @Test
  void anEngineThatExceedsItsBudgetIsNamedWithBothNumbers() throws Exception {
    String file = file("recordcount=30000\nfieldcount=1\nfieldlength=10\n"
        + "rumbench.target=engine\nrumbench.engine=bitcask\nrumbench.memory.budgetMiB=1");

    assertThat(ycsb(0, "-load", file)).containsPattern(
        "rumbench: notice: the engine needs \\d\\.\\d+ MiB of memory, but rumbench.memory.budgetMiB is 1; ");
  }

  @Test
  void missesFailTheRunAndNameTheLoad() throws Exception {
    String file = file("recordcount=1000\noperationcount=1000\nrequestdistribution=sequential\nrumbench.target=engine");
    ycsb(0, "-load", file, "-p", "recordcount=30");

    assertThat(ycsb(1, "-t", file, "-p", "measurementtype=raw")).doesNotContain("measured").endsWith(
        "970 of 1,000 operations failed, and YCSB's throughput includes them; 970 found no record: "
            + "add -p recordcount=30, as in the load\n");
  }

  @Test
  void missesAfterALoadWithATimeLimitNameTheRecordsThatItInserted() throws Exception {
    String file = file("recordcount=100000\noperationcount=200\nrumbench.target=engine");
    Matcher inserted = Pattern.compile("Return=OK, (\\d+)")
        .matcher(ycsb(0, "-load", file, "-p", "maxexecutiontime=1", "-target", "100", "-threads", "2"));
    assertThat(inserted.find()).isTrue();
    String count = "recordcount=" + inserted.group(1);

    assertThat(ycsb(1, "-t", file)).contains("add -p " + count + ",");
    assertThat(ycsb(0, "-t", file, "-p", count)).doesNotContain("NOT_FOUND");
  }

  @Test
  void aLoadThatGivesUpBeforeItsTimeLimitHasFailed() throws Exception {
    String file = file("recordcount=100000\nmaxexecutiontime=300\nrumbench.target=engine\nrumbench.data.limitMiB=12\n"
        + "rumbench.engine=bitcask");

    assertThat(ycsb(1, "-load", file)).contains("the load inserted only").doesNotContain("measured", "settling");
  }

  @Test
  void aTimeLimitAloneEndsAPacedRunWhoseOutputIsTheClients() throws Exception {
    Process process = new ProcessBuilder(command("-t", "e", "-db", BASIC, "-target", "200",
        "-p", "basicdb.verbose=false", "-p", "operationcount=0", "-p", "maxexecutiontime=1",
        "-p", "exporter=com.yahoo.ycsb.measurements.exporter.JSONArrayMeasurementsExporter"))
        .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).startsWith("[").endsWith("]").contains("\"Intended-SCAN\"", "\"SCAN\"", "Return=OK");
  }

  @Test
  void anErrorOfTheClientItselfIsAFailure() throws Exception {
    String file = file("workload=site.ycsb.workloads.TimeSeriesWorkload\nrecordcount=1\ntimestampunits=ages");

    assertThat(ycsb(1, "-load", file, "-db", BASIC)).endsWith("stopped without a result; its error is above\n");
  }

  @Test
  void theClientGetsTheHistogramBesideTheFile() throws Exception {
    Files.writeString(directory.resolve("hist.txt"), "BlockSize\t5\n0\t0\n1\t1\n");
    String file = file("recordcount=20\nfieldcount=1\nfieldlengthdistribution=histogram");

    assertThat(ycsb(0, "-load", file, "-db", BASIC).lines().filter(line -> line.startsWith("INSERT ")))
        .hasSize(20).allMatch(line -> line.matches("(?s)INSERT usertable \\w+ \\[ field0=.{10} ]"));
  }

  /// Without a log, only closing the store keeps the writes.
  @Test
  void aSignalLosesNoAcknowledgedWrite() throws Exception {
    String file = file("recordcount=10000000\nfieldcount=1\nrequestdistribution=sequential\nupdateproportion=0\n"
        + "rumbench.target=engine\nrumbench.durability=none");
    Process process = new ProcessBuilder(command("-load", file, "-target", "500", "-s", "-p", "status.interval=1"))
        .redirectErrorStream(true).start();
    Matcher status = Pattern.compile(" sec: ([1-9]\\d*) operations").matcher("");
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.lines().anyMatch(line -> status.reset(line).find())).isTrue();
      process.toHandle().destroy();
      assertThat(String.join("\n", output.lines().toList())).contains("closing the store took")
          .doesNotContain("Throughput", "ERROR", "Exception");
      assertThat(process.waitFor()).isEqualTo(143);
    } finally {
      process.destroyForcibly();
    }

    String count = status.group(1);
    assertThat(ycsb(0, "-t", file, "-p", "recordcount=" + count, "-p", "operationcount=" + count))
        .contains("[READ], Return=OK, " + count + "\n");
  }

  /// `leveled` under another name, which only a plugin's service file makes known.
  public static final class Plugged implements EngineFactory {
    @Override
    public String name() {
      return "plugged";
    }

    @Override
    public String summary() {
      return "leveled as a plugin";
    }

    @Override
    public Set<Capability> capabilities() {
      return Engines.named("leveled").capabilities();
    }

    @Override
    public List<OptionSpec> options() {
      return Engines.named("leveled").options();
    }

    @Override
    public OpenJob open(EngineContext context) {
      return Engines.named("leveled").open(context);
    }
  }

  @Test
  void loadsTheDesignOfAPlugin() throws Exception {
    Path jar = directory.resolve("plugged.jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry("META-INF/services/" + EngineFactory.class.getName()));
      out.write(Plugged.class.getName().getBytes(StandardCharsets.UTF_8));
    }
    String file = file("recordcount=20\nrumbench.target=engine\nrumbench.engine=plugged");

    assertThat(ycsb(0, "-load", file, "--plugins", jar.toString())).contains("[INSERT], Return=OK, 20");
    assertThatThrownBy(() -> ClientArguments.parse(List.of("-P", file, "--plugins=missing.jar")))
        .isInstanceOf(UserException.class).hasMessageContaining("missing.jar does not exist");
  }

  @Test
  void deletesAreRefusedInOneLineButTheirLoadIsAccepted() throws Exception {
    assertThat(ycsb(2, "-t", "../specs/delete.properties")).hasLineCount(1).contains("cannot delete");
    assertThat(ClientArguments.parse(List.of("-load", "-P", "delete")).properties()).containsKey("recordcount");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "workload=core", "workload=CoreWorkload", "Workload = com.yahoo.ycsb.workloads.coreworkload "})
  void acceptsEveryNameOfCoreWorkload(String line) throws IOException {
    assertThat(ClientArguments.parse(List.of("-load", "-P", file(line), "-p", "recordcount=1")).properties())
        .containsEntry("workload", CoreWorkload.class.getName());
  }

  static LongStream seeds() {
    return Seeds.of(50);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void encodingCaseAndQuotesChangeNothing(long seed) throws IOException {
    Random random = new Random(seed);
    StringBuilder text = new StringBuilder("\ufeffthreadcount=2\nrumbench.cluster.readQuorum=1\n");
    WorkloadFiles.read("e").forEach((name, value) -> {
      String line = name + " = " + (random.nextBoolean() ? '"' + value + '"' : value + " ");
      boolean isUpperCase = random.nextBoolean() && !value.matches("true|false");
      text.append(isUpperCase ? line.toUpperCase(Locale.ROOT) : line).append(random.nextBoolean() ? "\r\n" : "\n");
    });
    Path file = Files.writeString(
        directory.resolve("workload"), text, random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16LE);

    assertThat(ClientArguments.parse(List.of("-threads", "7", "-P", file.toString())).properties()).isEqualTo(
        ClientArguments.parse(List.of("-P", "e", "-p", "threadcount=7", "-p", "rumbench.cluster.readQuorum=1"))
            .properties());
  }

  private List<String> command(String phase, String file, String... more) {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + StockClient.OPTIONS, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        YcsbMain.class.getName(), phase, "-P", file, "-p", "rumbench.data.dir=" + directory.resolve("data")));
    command.addAll(List.of(more));
    return command;
  }

  private String ycsb(int status, String phase, String file, String... more) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command(phase, file, more)).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
