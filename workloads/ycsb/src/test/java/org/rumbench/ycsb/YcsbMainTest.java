package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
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
    WorkloadFiles.read("e").properties().forEach((name, value) -> {
      String line = name + " = " + (random.nextBoolean() ? '"' + value + '"' : value + " ");
      boolean isUpperCase = random.nextBoolean() && !value.matches("true|false");
      text.append(isUpperCase ? line.toUpperCase(Locale.ROOT) : line).append(random.nextBoolean() ? "\r\n" : "\n");
    });
    Path file = Files.writeString(
        directory.resolve("workload"), text, random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16LE);

    assertThat(ClientArguments.parse(List.of("-threads", "7", "-P", file.toString()))).isEqualTo(
        ClientArguments.parse(List.of("-P", "e", "-p", "threadcount=7", "-p", "rumbench.cluster.readQuorum=1")));
  }

  private String ycsb(int status, String phase, String file) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "@" + StockClient.OPTIONS, "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        YcsbMain.class.getName(), phase, "-P", file, "-p", "rumbench.data.dir=" + directory.resolve("data"))
        .redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isEqualTo(status);
    return output;
  }
}
