package org.rumbench.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.planner.ExperimentPlan;

/// Goal: a setting means on Cassandra what it means on our cluster, or it is refused before anything runs.
final class SettingsMappingTest {
  static Configuration settings(Map<String, String> given) {
    Map<String, String> all = new TreeMap<>(given);
    all.put("target", "cassandra");
    return new Configuration(Settings.of(List.of(), List.of()).effective(List.of(all)));
  }

  private static Configuration effective(Map<String, String> given) {
    return SettingsMapping.effective(settings(given), given);
  }

  @ParameterizedTest
  @CsvSource({"3,1,ONE", "3,2,QUORUM", "3,3,ALL", "5,2,TWO", "5,3,QUORUM", "7,3,THREE", "7,7,ALL", "1,1,QUORUM"})
  void aNumberOfAnswersIsAConsistencyLevel(String replicas, String answers, DefaultConsistencyLevel level) {
    assertThat(Quorum.of(settings(Map.of("cluster.replicas", replicas, Quorum.READ, answers)), Quorum.READ)).isEqualTo(level);
  }

  @ParameterizedTest
  @CsvSource({
      "cluster.quorum,sloppy", "cluster.coordinator,any", "cluster.coordinator,home",
      "cluster.slowReplicas,refuse", "cluster.readRepair,async", "cache,cold", "storage,direct", "data.limitMiB,5",
      "cluster.storageThreads,2", "cluster.readPolicy,ask-all", "cluster.jitterPercent,20",
      "faults,kill node=1 at=2 for=3"})
  void whatCassandraCannotDoIsRefused(String key, String text) {
    assertThatThrownBy(() -> effective(Map.of(key, text)))
        .isInstanceOf(UserException.class).hasMessageStartingWith(key + " is " + text + ", but target is cassandra: ");
  }

  @Test
  void anAnswerCountWithoutALevelIsRefused() {
    assertThatThrownBy(() -> effective(Map.of("cluster.replicas", "9", "cluster.writeQuorum", "4")))
        .hasMessageStartingWith("cluster.writeQuorum is 4 of 9 replicas");
  }

  @Test
  void severalDriversNeedAClusterThatRuns() {
    assertThatThrownBy(() -> new CassandraFactory().effective(settings(Map.of("drivers.share", "2/3")), Map.of()))
        .hasMessageContaining("drivers.share is 2/3, but local nodes support only one driver");
  }

  @Test
  void theRecordSaysHowReadsAreRepaired() {
    assertThat(effective(Map.of()).text("cluster.readRepair")).isEqualTo("blocking");
    assertThat(effective(Map.of("cluster.readRepair", "off")).text("cluster.readRepair")).isEqualTo("off");
  }

  @Test
  void settingsOfNodesAreRefusedForAClusterThatRuns() {
    assertThat(effective(Map.of("cluster.virtualNodes", "16")).text("cluster.virtualNodes")).isEqualTo("16");
    assertThatThrownBy(() -> effective(Map.of("cluster.virtualNodes", "16", CassandraSettings.CONTACT_POINTS, "host")))
        .hasMessageContaining("from their configuration files");
  }

  @ParameterizedTest
  @CsvSource({"host,host,9042", "host:1,host,1", "10.0.0.1:9043,10.0.0.1,9043", "[::1]:7,::1,7", "[::1],::1,9042", "::1,::1,9042"})
  void contactPointsHaveAPortOrTheUsualOne(String text, String host, int port) {
    assertThat(CassandraSettings.contactPoints(settings(Map.of(CassandraSettings.CONTACT_POINTS, text))))
        .singleElement().satisfies(address -> {
          assertThat(address.getHostString()).isEqualTo(host);
          assertThat(address.getPort()).isEqualTo(port);
        });
  }

  @Test
  void whatIsNoAddressOrKeyspaceIsRefused() {
    for (String text : List.of("host:", "host:x", ":1", "host:0", "host:70000", "a,,b")) {
      assertThatThrownBy(() -> CassandraSettings.contactPoints(settings(Map.of(CassandraSettings.CONTACT_POINTS, text))))
          .isInstanceOf(UserException.class).hasMessageContaining("neither HOST nor HOST:PORT");
    }
    assertThatThrownBy(() -> CassandraSettings.keyspace(settings(Map.of(CassandraSettings.KEYSPACE, "a; drop"))))
        .hasMessageContaining("must be lower-case letters");
  }

  /// With fewer, or one of them twice, their bytes would be too few or too many.
  @Test
  void everyNodeIsCountedOnce() {
    assertThat(CassandraSettings.jmx(settings(Map.of(CassandraSettings.JMX, "localhost:7199,localhost:7299,localhost:7399")))).hasSize(3);
    for (String text : List.of("a", "a,b,a", "a,b,c,d", "a,b,a:7199")) {
      assertThatThrownBy(() -> CassandraSettings.jmx(settings(Map.of(CassandraSettings.JMX, text))))
          .hasMessageContaining("cluster.nodes is 3");
    }
  }

  @Test
  void whatTheDriversConfigurationSaysIsNotShown(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("driver.conf");
    Configuration settings = settings(Map.of(CassandraSettings.DRIVER, file.toString()));
    assertThatThrownBy(() -> CassandraSettings.checkDriverConfig(settings)).hasMessageEndingWith("cannot be read");
    Files.writeString(file, "datastax-java-driver {\n  password secret9 = {\n");
    assertThatThrownBy(() -> CassandraSettings.checkDriverConfig(settings)).hasMessageContaining("is not a valid driver configuration")
        .hasMessageNotContaining("secret9");
    Files.writeString(file, "datastax-java-driver.basic.request.timeout = 5 seconds");
    CassandraSettings.checkDriverConfig(settings);
  }

  @Test
  void theLoginOfJmxComesFromAFile(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("login");
    Configuration settings = settings(Map.of(CassandraSettings.JMX_LOGIN, file.toString()));
    assertThatThrownBy(() -> CassandraSettings.jmxLogin(settings)).hasMessageContaining("cannot be read");
    Files.writeString(file, "ann  open sesame\r\n");
    assertThat(CassandraSettings.jmxLogin(settings)).containsExactly("ann", "open sesame");
    for (String text : List.of("", "ann", "ann a\nbob b")) {
      Files.writeString(file, text);
      assertThatThrownBy(() -> CassandraSettings.jmxLogin(settings)).hasMessageContaining("must hold one line");
    }
  }

  @Test
  void designsAreCompactionStrategies() {
    assertThat(Strategy.of("unified").orElseThrow().className()).isEqualTo("UnifiedCompactionStrategy");
    assertThat(Strategy.of("bitcask")).isEmpty();
    assertThat(CassandraTarget.tableOptions(Strategy.LEVELED, settings(Map.of("cluster.readRepair", "off"))))
        .isEqualTo("compaction = {'class': 'LeveledCompactionStrategy'} AND compression = {'enabled': 'false'} "
            + "AND read_repair = 'NONE' AND speculative_retry = 'NONE'");
  }

  @Test
  void optionsOfAStrategyReachItsTableAndNothingElse() {
    assertThat(CassandraSettings.compaction(Strategy.UNIFIED, settings(Map.of(Strategy.UNIFIED.key(), "scaling_parameters=T4,N  base_shard_count=1"))))
        .isEqualTo("{'class': 'UnifiedCompactionStrategy', 'scaling_parameters': 'T4,N', 'base_shard_count': '1'}");
    for (String text : List.of("a", "a=", "a='b'", "a=b}; drop", "class=x=y")) {
      assertThatThrownBy(() -> CassandraSettings.compaction(Strategy.LEVELED, settings(Map.of(Strategy.LEVELED.key(), text))))
          .isInstanceOf(UserException.class).hasMessageContaining("is not NAME=VALUE");
    }
  }

  /// With a cluster that runs already, and without what concerns only nodes that are started.
  @Test
  void theExperimentHasAPlan() {
    ExperimentFile file = ExperimentFile.find("cassandra", Home.present().experiments());
    ExperimentPlan plan =
        ExperimentPlan.of(file, Map.of(CassandraSettings.CONTACT_POINTS, "host"), List.copyOf(Engines.all()));
    assertThat(plan.cells()).hasSize(6).filteredOn(cell -> cell.configuration().text("target").equals("cassandra")).hasSize(3)
        .allSatisfy(cell -> assertThat(cell.configuration().text(CassandraSettings.MEMTABLES)).isEqualTo("0"));
    assertThat(plan.cells()).as("equal settings").allSatisfy(cell -> assertThat(cell.configuration().texts())
        .containsEntry("cluster.readRepair", "blocking").containsEntry("engine.size-tiered.starvationCure", "false"));
  }
}
