package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.Main;
import org.rumbench.result.Cell;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;

@Tag("deep")
class RocksdbLocaleTest {
  private static final String INPUTS = "src/test/resources/options/inputs/";

  @Test
  void fractionsSurviveALocaleWithADecimalComma(@TempDir Path directory) throws IOException, InterruptedException {
    assumeTrue(Files.exists(Path.of("/usr/share/i18n/locales/de_DE")), "needs the sources of locales");
    succeeds(new ProcessBuilder("localedef", "-i", "de_DE", "-f", "UTF-8", directory + "/de_DE.UTF-8"));
    Path run = directory.resolve("run");
    List<String> command = TestNodes.java(Main.class.getName());
    command.addAll(List.of("run", INPUTS + "small.yaml", "--out", run.toString()));
    List.of("engines=rocksdb-blobdb", "engine.*.optionsFile=" + INPUTS + "fractions.ini", "workload.records=100",
        "max.operations=100").forEach(setting -> command.addAll(List.of("--set", setting)));
    ProcessBuilder german = new ProcessBuilder(command);
    german.environment().putAll(Map.of("LOCPATH", directory.toString(), "LC_ALL", "de_DE.UTF-8"));

    succeeds(german);

    Cell cell = RunStore.load(run).record().cells().getFirst();
    assertThat(run.resolve(cell.id() + RunStore.SETTINGS_SUFFIX)).content()
        .contains("blob_garbage_collection_age_cutoff=0.250000").doesNotContainPattern("\\d,\\d{6}");
    assertThat(RunChecks.verify(run)).isEmpty();
    try (Stream<Path> files = Files.list(run)) {
      assertThat(files.filter(file -> file.toString().endsWith(".csv"))).isNotEmpty().allSatisfy(file ->
          assertThat(Files.readAllLines(file).stream().map(RocksdbLocaleTest::fieldCount).distinct()).hasSize(1));
    }
  }

  private static int fieldCount(String line) {
    return line.replaceAll("\"[^\"]*\"", "").split(",", -1).length;
  }

  private static void succeeds(ProcessBuilder builder) throws IOException, InterruptedException {
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
