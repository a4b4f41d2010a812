package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.catalogue.NodeSettings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;
import org.rumbench.harness.targets.StoreSetup;

/// `run`, `node` and `ycsb` judge a store's settings alike.
class StoreChecksTest {
  @TempDir
  private Path directory;

  private static Map<String, String> settings(String text) {
    Map<String, String> settings = new TreeMap<>();
    Stream.of(text.split(" ", -1)).map(each -> each.split("=", 2)).forEach(pair -> settings.put(pair[0], pair[1]));
    return settings;
  }

  private static StoreSetup ycsb(Map<String, String> settings) {
    Properties properties = new Properties();
    settings.forEach((key, text) -> properties.setProperty("rumbench." + key, text));
    return StoreProperties.setup(properties);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      cluster.timeoutMillis=99999999999                         | above the limit of 2,147,483,647
      cluster.repairLeaves=99999999999                          | above the limit of 2,147,483,647
      cluster.repairLeaves=2000000                              | outside 1 to 1048576
      version.mode=vector-clocks cluster.purgeIntervalSeconds=1 | needs version.mode=last-write-wins
      cluster.quorum=sloppy cluster.hintMiB=0                   | fallback nodes cannot store hints
      cluster.writeQuorum=4                                     | above cluster.replicas (N) = 3
      engine.leveled.blockBytes=1                               | engine.leveled: blockBytes
      """)
  void aBadSettingIsRefusedByAllThree(String text, String reason) throws IOException {
    Map<String, String> settings = settings(text);
    String file = Files.writeString(directory.resolve("x.yaml"), "designs: [leveled]").toString();
    Map<String, ThrowingCallable> commands = Map.of(
        "run", () -> ExperimentPlan.of(ExperimentFile.find(file, directory), settings, Engines.all()),
        "ycsb", () -> ycsb(settings),
        "node", () -> StoreSetup.of("leveled", NodeSettings.ofNewCluster(Map.of(NodeSettings.FOUNDERS, "7000,7001,7002"))
            .with(NodeSettings.checked(settings)).effective()));

    commands.forEach((name, command) -> assertThatThrownBy(command).as(name)
        .isInstanceOfSatisfying(UserException.class, e -> assertThat(e.exitStatus()).isEqualTo(2))
        .hasMessageContaining(reason).hasMessageNotContaining("\n"));
  }

  @Test
  void ycsbNamesASettingWithoutEffect() {
    PrintStream before = System.err;
    ByteArrayOutputStream told = new ByteArrayOutputStream();
    System.setErr(new PrintStream(told, true, StandardCharsets.UTF_8));
    try {
      ycsb(settings("target=engine cluster.replicas=5 durability=synced"));
    } finally {
      System.setErr(before);
    }

    assertThat(told.toString(StandardCharsets.UTF_8).lines())
        .containsExactly("rumbench: notice: rumbench.cluster.replicas has no effect: target is engine");
  }
}
