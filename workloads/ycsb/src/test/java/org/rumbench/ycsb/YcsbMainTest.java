package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.jar.JarOutputStream;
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

class YcsbMainTest {
  @TempDir
  private Path directory;

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("workload"), text).toString();
  }

  @Test
  void onlyTheCommandLineSelectsAnotherBinding() throws IOException {
    String file = file("db=site.ycsb.BasicDB");
    assertThat(ClientArguments.parse(List.of("-P", file))).containsEntry("db", RumbenchClient.class.getName());
    assertThat(ClientArguments.parse(List.of("-P", file, "-db", "Other"))).containsEntry("db", "Other");
  }

  @Test
  void loadsAndRunsAnOldFileWithTheStoreOpenedOutsideTheClock() throws Exception {
    String file = file("workload=com.yahoo.ycsb.workloads.CoreWorkload\nrecordcount=100\noperationcount=50\n"
        + "updateproportion=0\ncassandra.password=made-up-secret\nrumbench.target=engine");

    assertThat(ycsb(0, "-load", file)).doesNotContain("Exception", "made-up-secret")
        .containsSubsequence("opening the store took", "Starting test", "[INSERT], Return=OK, 100", "closing the store took");
    assertThat(ycsb(0, "-t", file)).contains("[READ], Return=OK, 50");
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
  @Tag("deep")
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
    assertThat(ClientArguments.parse(List.of("-load", "-P", "delete"))).containsKey("recordcount");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "workload=core", "workload=CoreWorkload", "Workload = com.yahoo.ycsb.workloads.coreworkload "})
  void acceptsEveryNameOfCoreWorkload(String line) throws IOException {
    assertThat(ClientArguments.parse(List.of("-P", file(line)))).containsEntry("workload", CoreWorkload.class.getName());
  }

  @ParameterizedTest
  @ValueSource(strings = {"workload=Missing", "requestdistribution=zipfian-exact", "deleteproportion=some"})
  void namesWhatTheClientCannotRun(String property) {
    assertThatThrownBy(() -> ClientArguments.parse(List.of("-P", "a", "-p", property)))
        .isInstanceOf(UserException.class).hasMessageContainingAll(property.split("=", 2));
  }

  @Test
  void findsAHistogramNextToTheFileAndWarnsOfAnEndlessRun() throws IOException {
    Path histogram = Files.createFile(directory.resolve("hist.txt"));
    Properties properties = ClientArguments.parse(List.of("-P", file("fieldlengthdistribution=histogram")));
    assertThat(properties).containsEntry("fieldlengthhistogram", histogram.toString());
    assertThat(ClientArguments.unbounded(properties).orElseThrow()).contains("-p operationcount=N");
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

    assertThat(ClientArguments.parse(List.of("-threads", "7", "-P", file.toString()))).isEqualTo(
        ClientArguments.parse(List.of("-P", "e", "-p", "threadcount=7", "-p", "rumbench.cluster.readQuorum=1")));
  }

  private String ycsb(int status, String phase, String file, String... more) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + StockClient.OPTIONS, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        YcsbMain.class.getName(), phase, "-P", file, "-p", "rumbench.data.dir=" + directory.resolve("data")));
    command.addAll(List.of(more));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
