package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.Main;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

/// What users type is what is stored and understood.
class TypedInputTest {
  @TempDir
  private Path directory;
  private TestNodes nodes;

  @BeforeEach
  void open() {
    nodes = new TestNodes(directory);
  }

  @AfterEach
  void close() {
    nodes.close();
  }

  @Test
  void everyKeyThatScanPrintsCanBeTyped() {
    assertThat(ClientCommand.escape(HexFormat.of().parseHex("efbfbd"))).isEqualTo("\\xef\\xbf\\xbd");
    Seeds.of(300).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      byte[] key = new byte[1 + random.nextInt(40)];
      random.nextBytes(key);
      assertThat(ClientCommand.unescape(ClientCommand.escape(key))).as("seed %d", seed).isEqualTo(key);
    });
  }

  @Test
  void aRequestIsCarriedOutAsTypedOrRefused() {
    List<String> ports = TestNodes.freePorts(1);
    nodes.cluster(ports, "");
    String client = "client -c " + ports.getFirst() + " ";

    nodes.thread(client + "put --escaped id\\xff one --ttl 14d").expect(0);

    assertThat(nodes.thread(client + "scan").expect(0)).isEqualTo("id\\xff\tone");
    nodes.thread(client + "get id\\xff").expect(5);
    nodes.thread(client + "get --escaped id\\q").expectOneLine(2, "backslash");
    nodes.thread(client + "put flag -V").expectOneLine(2, "put --");
    nodes.thread(client + "delete --escaped id\\xff").expect(0);
    assertThat(nodes.thread(client + "scan").expect(0)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"xx_XX.UTF-8, \\346\\235\\261, is not ASCII", "C.UTF-8, id\\377, is not valid UTF-8"})
  @EnabledOnOs(OS.LINUX)
  void anArgumentThatTheJvmHasNotDecodedIsRefused(String locale, String octal, String reason) throws IOException {
    List<String> command = new ArrayList<>(List.of("sh", "-c", "LC_ALL=" + locale + " exec \"$@\" \"$(printf '" + octal + "')\"", "sh"));
    command.addAll(TestNodes.java(Main.class.getName()));
    command.addAll(List.of("client", "-c", TestNodes.freePorts(1).getFirst(), "get"));

    nodes.process(command).expectOneLine(2, "argument 5 " + reason);
  }

  @Test
  void adviceTakesTheUsualQuantities() {
    String advice = nodes.thread("advise --plan --data 500G --memory 1.5TB --value-bytes 4KB --key-bytes 32 --workload c --reads 80% "
        + "--set cluster.purgeGraceSeconds=10d").expect(0);

    assertThat(advice).contains("537 GB", "keys of 32 B and values of 4,000 B", "80 % read, 20 % update");
  }

  @Test
  void adviceRefusesASettingThatContradictsAnOption() {
    String advise = "advise --plan --data 500GB --memory 64GiB --reads 80% --set workload.ycsb.readproportion=";

    nodes.thread(advise + "0.5").expectOneLine(2, "contradicts another option");
    assertThat(nodes.thread(advise + "0.8").expect(0)).contains("80 % read");
  }

  @Test
  void aWarningOfTheImportReachesTheAdviceAndTheFinding() throws IOException {
    Files.writeString(directory.resolve("monitor"), IntStream.range(0, 200)
        .mapToObj(i -> "1.%06d [0 lua] \"%s\" \"k%d\" \"v\"\n".formatted(i, i == 7 ? "LPUSH" : "SET", i)).collect(Collectors.joining()));
    Files.createDirectories(directory.resolve("volume/lost+found"));

    assertThat(nodes.thread("trace import ~/monitor -o ~/trace").expect(0)).contains("\nwarning: dropped commands write");

    assertThat(nodes.thread("advise --plan --trace ~/trace --data 1GB --memory 1G").expect(0)).contains("does not follow its source");
    TestNodes.Started run = nodes.thread("run ../../workloads/experiments/replay.yaml --set target=engine --set engines=leveled --set workload.trace=" + directory.resolve("trace")
        + " --set data.dir=" + directory.resolve("volume") + " --out ~/run");
    assertThat(run.exit().join()).as("%s", run.output()).isIn(0, 3);
    assertThat(directory.resolve("run/report.html")).content(StandardCharsets.UTF_8)
        .contains("the trace does not follow its source");
    assertThat(directory.resolve("volume/lost+found")).exists();
  }
}
