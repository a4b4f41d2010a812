package org.rumbench.ycsb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.cluster.membership.NodeAddress;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.harness.node.NodeOptions;
import org.rumbench.harness.node.StandaloneNode;
import site.ycsb.ByteIterator;
import site.ycsb.DBException;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;

/// Goal: what YCSB expects of a binding, call by call, on bare engines and in this process.
class RumbenchClientTest {
  private static final String TABLE = "usertable";

  @TempDir
  private Path directory;

  private final List<RumbenchClient> opened = new ArrayList<>();

  /// A client that loads, with these properties after those of a bare engine.
  private RumbenchClient client(String... properties) throws DBException {
    Properties all = new Properties();
    all.setProperty("dotransactions", "false");
    all.setProperty("rumbench.target", "engine");
    all.setProperty("rumbench.data.dir", directory.resolve("data").toString());
    for (int i = 0; i < properties.length; i += 2) {
      all.setProperty(properties[i], properties[i + 1]);
    }
    RumbenchClient client = new RumbenchClient();
    client.setProperties(all);
    client.init();
    opened.add(client);
    return client;
  }

  @AfterEach
  void closeAll() throws DBException {
    for (RumbenchClient client : opened) {
      client.cleanup();
    }
  }

  private static Map<String, ByteIterator> fields(String... namesAndValues) {
    Map<String, String> fields = new HashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return StringByteIterator.getByteIteratorMap(fields);
  }

  private static Map<String, String> read(RumbenchClient client, String key, @Nullable Set<String> fields) {
    Map<String, ByteIterator> result = new HashMap<>();
    assertThat(client.read(TABLE, key, fields, result)).isEqualTo(Status.OK);
    return StringByteIterator.getStringMap(result);
  }

  @Test
  void contactPointsReachARunningNode() throws DBException {
    NodeAddress anyPort = NodeAddress.parse("0");
    CompletableFuture<String> address = new CompletableFuture<>();
    StandaloneNode node = new StandaloneNode(
        new NodeOptions(directory, anyPort, List.of(anyPort), List.of(), Layout.NOBODY, site -> site, null, Map.of()),
        line -> Pattern.compile("serving at (\\S+)").matcher(line).results().forEach(at -> address.complete(at.group(1))));
    CompletableFuture<Void> ended = CompletableFuture.runAsync(node::run, Thread.ofPlatform()::start);
    try {
      Properties properties = new Properties();
      properties.setProperty("rumbench.contactPoints", String.valueOf(CompletableFuture.anyOf(address, ended).join()));
      properties.setProperty("rumbench.cluster.level", "strong");
      RumbenchClient client = new RumbenchClient();
      opened.add(client);
      client.setProperties(properties);
      client.init();
      assertThat(client.insert(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
      client.cleanup();

      properties.remove("rumbench.cluster.level");
      client.init();
      assertThat(read(client, "k", null)).isEqualTo(Map.of("a", "1"));
      client.cleanup();

      OpenStore open = OpenStore.of(properties, new Demands(true, true, 1_000, ForeignLevels.NONE));
      open.store().close();
      assertThat(open.conditions())
          .isEqualTo("leveled, running cluster of 1 node, N=1, R=1, W=1, strict quorums, durability synced");
      assertThatThrownBy(() -> OpenStore.of(properties, new Demands(false, true, 20_000, ForeignLevels.NONE)))
          .hasMessageContaining("raise their cluster.maxRecordBytes");

      properties.setProperty("rumbench.cluster.readQuorum", "2");
      assertThatThrownBy(client::init).hasMessageContaining("cluster.readQuorum is 2");
      properties.setProperty("rumbench.engine", "bitcask");
      assertThatThrownBy(client::init).hasMessageContaining("set it on the nodes");
    } finally {
      node.stop();
      ended.join();
    }
  }

  @Test
  void anUpdateLeavesTheOtherFieldsAlone() throws DBException {
    RumbenchClient client = client();
    assertThat(client.insert(TABLE, "k", fields("a", "1", "b", "2"))).isEqualTo(Status.OK);
    assertThat(client.update(TABLE, "k", fields("b", "three"))).isEqualTo(Status.OK);

    assertThat(read(client, "k", null)).isEqualTo(Map.of("a", "1", "b", "three"));
    assertThat(read(client, "k", Set.of("a"))).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void anUpdateOfAllFieldsReadsNothing() throws DBException {
    RumbenchClient client = client("writeallfields", "true");

    assertThat(client.update(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
    assertThat(read(client, "k", null)).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void aRecordThatIsNotThereIsNotFound() throws DBException {
    RumbenchClient client = client();
    assertThat(client.insert(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
    assertThat(client.delete(TABLE, "k")).isEqualTo(Status.OK);

    assertThat(client.read(TABLE, "k", null, new HashMap<>())).isEqualTo(Status.NOT_FOUND);
    assertThat(client.update(TABLE, "k", fields("a", "1"))).isEqualTo(Status.NOT_FOUND);
  }

  @Test
  void aValueOfAnyLengthIsReadWhole() throws DBException {
    RumbenchClient client = client();
    String text = "x".repeat(100_000);
    assertThat(client.insert(TABLE, "k", fields("a", text))).isEqualTo(Status.OK);

    assertThat(read(client, "k", null)).isEqualTo(Map.of("a", text));
  }

  @SuppressWarnings({"JdkObsolete", "NonApiType"}) // the signature is DB's
  private static Vector<HashMap<String, ByteIterator>> noRows() {
    return new Vector<>();
  }

  @Test
  void aScanGivesRecordsInTheOrderOfTheirKeys() throws DBException {
    RumbenchClient client = client();
    for (String key : List.of("k3", "k1", "k4", "k2")) {
      assertThat(client.insert(TABLE, key, fields("name", key, "other", "-"))).isEqualTo(Status.OK);
    }
    Vector<HashMap<String, ByteIterator>> rows = noRows();

    assertThat(client.scan(TABLE, "k2", 2, Set.of("name"), rows)).isEqualTo(Status.OK);
    assertThat(rows).extracting(StringByteIterator::getStringMap)
        .containsExactly(Map.of("name", "k2"), Map.of("name", "k3"));
  }

  @Test
  void aDesignWithoutOrderedScansSaysSo() throws DBException {
    assertThat(client("rumbench.engine", "bitcask").scan(TABLE, "k", 2, null, noRows()))
        .isEqualTo(Status.NOT_IMPLEMENTED);
  }

  /// A cluster of one node.
  private RumbenchClient clusterClient(String... properties) throws DBException {
    List<String> all = new ArrayList<>(List.of(properties));
    all.addAll(List.of("rumbench.target", "cluster", "rumbench.cluster.nodes", "1", "rumbench.cluster.replicas", "1"));
    return client(all.toArray(String[]::new));
  }

  /// It counts as one that has read what it replaces: else a key would be full after 100 of them.
  @Test
  void anUpdateLeavesNoSiblings() throws DBException {
    RumbenchClient client = clusterClient("rumbench.version.mode", "dotted-version-vectors", "rumbench.cluster.readQuorum", "1",
        "rumbench.cluster.writeQuorum", "1", "writeallfields", "true");
    for (int i = 0; i < 150; i++) {
      assertThat(client.update(TABLE, "k", fields("a", "" + i))).as("update " + i).isEqualTo(Status.OK);
    }
    assertThat(read(client, "k", null)).isEqualTo(Map.of("a", "149"));
  }

  @Test
  void aLevelIsKeptOrRefused() throws DBException {
    assertThatThrownBy(() -> clusterClient("rumbench.cluster.level", "strong")).hasMessageContaining("needs durability=synced");
    assertThatThrownBy(() -> clusterClient("rumbench.cluster.level", "one", "rumbench.cluster.readQuorum", "2"))
        .hasMessageContaining("remove one");
    RumbenchClient client =
        clusterClient("rumbench.cluster.level", "strong", "rumbench.cluster.session", "true", "rumbench.durability", "synced");
    assertThat(client.insert(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
    assertThat(read(client, "k", null)).isEqualTo(Map.of("a", "1"));
  }

  @Test
  void anotherTableIsRefused() throws DBException {
    assertThat(client().insert("othertable", "k", fields("a", "1"))).isEqualTo(Status.BAD_REQUEST);
  }

  @Test
  void theLastOfSeveralClosesTheStore() throws DBException {
    RumbenchClient first = client();
    RumbenchClient second = client();
    assertThat(first.insert(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
    first.cleanup();
    first.cleanup();

    assertThat(read(second, "k", null)).isEqualTo(Map.of("a", "1"));
  }

  @ParameterizedTest
  @CsvSource({"none", "buffered", "synced"})
  void whatWasLoadedIsThereAfterwards(String durability) throws DBException {
    RumbenchClient loading = client("rumbench.durability", durability);
    assertThat(loading.insert(TABLE, "k", fields("a", "1"))).isEqualTo(Status.OK);
    loading.cleanup();

    assertThat(read(client("dotransactions", "true"), "k", null)).isEqualTo(Map.of("a", "1"));
  }

  /// A late write is not a success, and nothing but a missing record is "not found".
  @ParameterizedTest
  @EnumSource(Outcome.class)
  void onlyAnAnswerInTimeIsOk(Outcome outcome) {
    for (boolean isIndeterminate : new boolean[] {false, true}) {
      Status status = Failure.statusOf(outcome, isIndeterminate);

      assertThat(status.isOk()).isEqualTo(outcome == Outcome.OK);
      assertThat(status).isNotEqualTo(Status.NOT_FOUND);
      // What may have been written is not merely refused.
      if (isIndeterminate && outcome != Outcome.OK) {
        assertThat(status).isNotEqualTo(Status.SERVICE_UNAVAILABLE);
      }
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      rumbench.engin                     | leveled   | is no property of a store; did you mean rumbench.engine?
      rumbench.engine                    | levelled  | unknown engine 'levelled'
      rumbench.durability                | sinked    | must be one of none, buffered, synced
      rumbench.target                    | simulated | rumbench.target is 'simulated', but must be
      rumbench.workload.records          | 10        | is no property of a store; there are engine, target,
      rumbench.storage                   | memory    | rumbench.storage is memory, which ends with the process
      rumbench.data.dir                  | -         | add -p rumbench.data.dir=PATH
      dotransactions                     | true      | run it with -load first
      rumbench.engine.leveled.tableBytes | big       | tableBytes is 'big', but must be a whole number
      """)
  void aMistakeIsOneLineAndWritesNothing(String name, String text, String told) {
    assertThatThrownBy(() -> client(name, text)).isInstanceOf(DBException.class).hasMessageContaining(told)
        .hasMessageNotContaining("\n").satisfies(refusal -> assertThat(refusal.getStackTrace()).isEmpty());
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      rumbench.cluster.readQuorum   | 4 | rumbench.cluster.readQuorum is 4, above cluster.replicas (N) = 3
      rumbench.cluster.nodes        | 2 | rumbench.cluster.replicas is 3, above cluster.nodes = 2
      """)
  void aClusterThatCannotBeIsRefusedBeforeAnythingIsWritten(String name, String text, String told) {
    assertThatThrownBy(() -> client("rumbench.target", "cluster", name, text)).isInstanceOf(DBException.class)
        .hasMessageStartingWith(told);
    assertThat(directory.resolve("data")).doesNotExist();
  }

  @Test
  void aRunWithOtherSettingsThanTheLoadIsRefused() throws DBException {
    client().cleanup();

    assertThatThrownBy(() -> client("rumbench.engine", "bitcask"))
        .hasMessageMatching("rumbench.engine is bitcask, but .*data was loaded with leveled; "
            + "add -p rumbench.engine=leveled, or give another directory");
    assertThatThrownBy(() -> client("rumbench.target", "cluster")).hasMessageStartingWith("rumbench.target is cluster");
  }

  @Test
  void aDirectoryWithOtherContentsIsLeftAlone() throws IOException {
    Files.writeString(Files.createDirectories(directory.resolve("data")).resolve("thesis.txt"), "");

    assertThatThrownBy(() -> client()).hasMessageContaining("has other contents; give an empty or a new directory");
  }
}
