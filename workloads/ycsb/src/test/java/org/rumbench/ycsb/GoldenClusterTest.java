package org.rumbench.ycsb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.node.NodeMetrics;
import org.rumbench.cluster.node.system.EmbeddedCluster;
import org.rumbench.cluster.node.system.NodeSpec;
import org.rumbench.cluster.node.system.Surroundings;
import org.rumbench.cluster.ring.KeyHash;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.version.StoredValue;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;
import org.rumbench.engine.ReadOutcome;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.Clock;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.system.SystemRuntime;
import org.rumbench.store.NodeDirectories;
import site.ycsb.ByteIterator;
import site.ycsb.DBException;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;
import site.ycsb.Utils;

/// Five-node data directories of earlier releases open whole, and only in the version mode that wrote them.
class GoldenClusterTest {
  /// Later than every write in the archives. Replicas refuse hints from the future, so the nodes' clocks start here.
  private static final Instant REOPENED = Instant.parse("2100-01-01T00:00:00Z");

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({"v1, leveled, last-write-wins, vector-clocks", "v1, bitcask, dotted-version-vectors, last-write-wins"})
  void everyRecordOfAYcsbLoadIsRead(String version, String engine, String mode, String wrongMode) throws Exception {
    unpack("loaded-" + engine + "-" + mode + "-" + version, name -> true);
    assertRefused(engine, mode, wrongMode);
    Map<String, Map<String, String>> records = new TreeMap<>();
    for (int number = 0; number < 600; number++) {
      String key = "user" + Utils.hash(number);
      records.put(key, Map.of("field0", ycsbValue(key, "field0"), "field1", ycsbValue(key, "field1")));
    }
    Properties properties = GoldenCluster.properties(engine, mode, directory);
    assertClientReads(properties, records);
    join(properties);
    assertClientReads(properties, records);
  }

  private void join(Properties properties) {
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster = GoldenCluster.start(properties, runtime, new LaterClocks())) {
      cluster.await(cluster.join(GoldenCluster.node(StoreProperties.setup(properties), directory.resolve("node-5"))));
      assertThat(cluster.layout().activeIds()).hasSize(6);
    }
  }

  /// The changes begin while the hints for node 4 are pending, and each start has other ports.
  @Test
  void aDirectoryReopensAfterAReplacementAndALeave() throws Exception {
    unpack("outage-bitcask-last-write-wins-v1", name -> true);
    Properties properties = GoldenCluster.properties("bitcask", "last-write-wins", directory);
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster = GoldenCluster.start(properties, runtime, new LaterClocks())) {
      NodeSpec successor = GoldenCluster.node(StoreProperties.setup(properties), directory.resolve("node-5"));
      cluster.await(cluster.replace(GoldenCluster.STOPPED_NODE, successor));
      cluster.await(cluster.leave(0));
      assertThat(cluster.departedMetrics()).map(NodeMetrics::nodeId).containsExactly(0, 4);
    }
    Files.move(directory.resolve("node-0"), directory.resolve("former"));
    assertWhole(properties, VersionMode.LAST_WRITE_WINS);
    Files.move(directory.resolve("node-5/engine"), directory.resolve("elsewhere"));
    assertThatThrownBy(() -> assertClientReads(properties, Map.of())).hasMessageContaining("engine is missing");
  }

  @Test
  void aMissingNodeIsRefused() throws IOException {
    unpack("loaded-leveled-last-write-wins-v1", name -> !name.startsWith("node-1/"));
    Properties properties = GoldenCluster.properties("leveled", "last-write-wins", directory);
    assertThatThrownBy(() -> assertClientReads(properties, Map.of()))
        .hasMessage(directory.resolve("node-1") + " is missing; restore it, or load into another directory");
    assertThatThrownBy(() -> replicas(properties, VersionMode.LAST_WRITE_WINS))
        .hasMessageStartingWith("node 1 starts with an older or empty directory");
  }

  /// Without `ycsb.properties`, only the records tell how a directory without a view was written.
  @Test
  void nodesRefuseSettingsThatContradictTheirRecords() throws Exception {
    unpack("outage-leveled-vector-clocks-v1", name -> true);
    Properties properties = GoldenCluster.properties("leveled", "vector-clocks", directory);
    StoreSetup setup = StoreProperties.setup(properties);
    List<NodeSpec> nodes =
        NodeDirectories.of(setup, directory, false).stream().map(own -> GoldenCluster.node(setup, own)).toList();
    try (SystemRuntime runtime = SystemRuntime.start(1)) {
      Consumer<ClusterConfig> start = config -> EmbeddedCluster.start(config, nodes, runtime, Entropy.of(1), 0).close();
      assertThatThrownBy(() -> start.accept(setup.cluster().withVersionMode(VersionMode.LAST_WRITE_WINS)))
          .hasMessageEndingWith("set version.mode=vector-clocks");
      assertThatThrownBy(() -> start.accept(setup.cluster().withVirtualNodes(32)))
          .hasMessageContaining("holds keys that it would not own");
    }
    assertWhole(properties, VersionMode.VECTOR_CLOCKS);
    assertThat(Files.readAllBytes(directory.resolve("node-0/node/identity"))[4]).as("format").isEqualTo((byte) 2);
  }

  /// What YCSB writes with `dataintegrity=true` and `fieldlength=40`.
  private static String ycsbValue(String key, String field) {
    StringBuilder value = new StringBuilder(key + ":" + field);
    while (value.length() < 40) {
      value.append(':');
      value.append(value.toString().hashCode());
    }
    return value.substring(0, 40);
  }

  /// The refusal comes first, to show that it loses no hint.
  @ParameterizedTest
  @CsvSource({
      "v1, bitcask, last-write-wins, dotted-version-vectors",
      "v1, leveled, vector-clocks, last-write-wins",
      "v1, wisckey, dotted-version-vectors, vector-clocks"})
  @Tag("deep")
  void valuesTombstonesSiblingsAndHintsSurvive(String version, String engine, String mode, String wrongMode)
      throws Exception {
    unpack("outage-" + engine + "-" + mode + "-" + version, name -> true);
    assertRefused(engine, mode, wrongMode);
    Properties properties = GoldenCluster.properties(engine, mode, directory);
    assertWhole(properties, VersionMode.parse(mode));
    join(properties);
    assertWhole(properties, VersionMode.parse(mode));
  }

  /// The control: without the hint files, a replica misses every kind of write of the outage, and no other.
  @ParameterizedTest
  @CsvSource({"bitcask, last-write-wins", "leveled, vector-clocks", "wisckey, dotted-version-vectors"})
  void onlyTheHintsBringTheStoppedNodeUpToDate(String engine, String modeName) throws IOException {
    unpack("outage-" + engine + "-" + modeName + "-v1", name -> !name.contains("/hints/"));
    VersionMode mode = VersionMode.parse(modeName);
    Map<String, List<List<String>>> replicas = replicas(GoldenCluster.properties(engine, modeName, directory), mode);
    List<Integer> staleHistories = new ArrayList<>();
    for (int number = 0; number < GoldenCluster.KEYS; number++) {
      if (!Collections.nCopies(3, GoldenCluster.expected(number, mode)).equals(replicas.get(GoldenCluster.key(number)))) {
        staleHistories.add(number % 8);
      }
    }
    assertThat(staleHistories).containsOnly(3, 4, 5, 6, 7);
  }

  /// `-Dgolden.cluster=ENGINE,MODE,DIRECTORY` also writes a directory to archive.
  @Test
  void aDirectoryOfThisBuildOpensWhole() throws DBException {
    Properties properties = GoldenCluster.properties("leveled", "vector-clocks", directory);
    GoldenCluster.write(properties);
    assertThat(directory.resolve(DataDirectory.FILE)).content().contains("version.mode=vector-clocks");
    assertRefused("leveled", "vector-clocks", "last-write-wins");
    assertWhole(properties, VersionMode.VECTOR_CLOCKS);
    String wanted = System.getProperty("golden.cluster");
    if (wanted != null) {
      String[] parts = wanted.split(",", 3);
      GoldenCluster.write(GoldenCluster.properties(parts[0], parts[1], Path.of(parts[2])));
    }
  }

  private void unpack(String archive, Predicate<String> isWanted) throws IOException {
    Path path = Path.of("src/test/resources/golden/cluster", archive + ".zip");
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(path))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        if (isWanted.test(entry.getName())) {
          Path file = directory.resolve(entry.getName());
          Files.createDirectories(requireNonNull(file.getParent()));
          Files.copy(zip, file);
        }
      }
    }
  }

  private void assertRefused(String engine, String mode, String wrongMode) {
    assertThatThrownBy(() -> assertClientReads(GoldenCluster.properties(engine, wrongMode, directory), Map.of()))
        .isInstanceOf(DBException.class)
        .hasMessage("rumbench.version.mode is " + wrongMode + ", but " + directory + " was loaded with " + mode
            + "; add -p rumbench.version.mode=" + mode + ", or give another directory");
  }

  private static void assertWhole(Properties properties, VersionMode mode) throws DBException {
    Map<String, List<List<String>>> replicas = new TreeMap<>();
    Map<String, Map<String, String>> records = new TreeMap<>();
    for (int number = 0; number < GoldenCluster.KEYS; number++) {
      List<String> siblings = GoldenCluster.expected(number, mode);
      replicas.put(GoldenCluster.key(number), Collections.nCopies(3, siblings));
      records.put(GoldenCluster.key(number),
          siblings.contains(GoldenCluster.TOMBSTONE) ? Map.of() : Map.of(GoldenCluster.FIELD, siblings.getLast()));
    }
    assertThat(replicas(properties, mode)).containsExactlyInAnyOrderEntriesOf(replicas);
    assertClientReads(properties, records);
  }

  /// A record without fields stands for a deleted key.
  private static void assertClientReads(Properties properties, Map<String, Map<String, String>> records)
      throws DBException {
    RumbenchClient client = new RumbenchClient();
    client.setProperties(properties);
    client.init();
    try {
      records.forEach((key, fields) -> {
        Map<String, ByteIterator> found = new HashMap<>();
        assertThat(client.read("usertable", key, null, found)).as(key)
            .isEqualTo(fields.isEmpty() ? Status.NOT_FOUND : Status.OK);
        assertThat(StringByteIterator.getStringMap(found)).as(key).isEqualTo(fields);
      });
    } finally {
      client.cleanup();
    }
  }

  /// The siblings on each replica of each key after hint replay and a full compaction. They come straight from the
  /// engines, so that read repair cannot hide a lost hint.
  private static Map<String, List<List<String>>> replicas(Properties properties, VersionMode mode) {
    Map<String, List<List<String>>> replicas = new TreeMap<>();
    try (SystemRuntime runtime = SystemRuntime.start(1);
        EmbeddedCluster cluster = GoldenCluster.start(properties, runtime, new LaterClocks())) {
      cluster.awaitReplicas();
      assertThat(cluster.metrics()).allSatisfy(node -> assertThat(node.hints().dropped()).isZero());
      cluster.compactAll();
      Ring ring = cluster.layout().ring();
      for (int id : cluster.layout().activeIds()) {
        KeyPredicate isOwned = (key, at, length) -> ring.rankOf(ring.partitionOf(KeyHash.of(key, at, length)), id) >= 0;
        cluster.on(id, node -> {
          try (Cursor cursor = node.replica().entries(isOwned)) {
            while (cursor.next()) {
              String key = new String(copy(cursor.keyBuffer(), cursor.keyOffset(), cursor.keyLength()), UTF_8);
              replicas.computeIfAbsent(key, absent -> new ArrayList<>()).add(siblings(cursor, mode));
            }
          }
        });
      }
    }
    return replicas;
  }

  private static List<String> siblings(Cursor cursor, VersionMode mode) {
    if (cursor.outcome() == ReadOutcome.TOMBSTONE) {
      return List.of(GoldenCluster.TOMBSTONE);
    }
    if (!mode.hasSiblings()) {
      int header = StoredValue.HEADER_BYTES;
      return List.of(field(cursor.valueBuffer(), cursor.valueOffset() + header, cursor.valueLength() - header));
    }
    return requireNonNull(VersionsCodec.decode(mode, cursor.valueBuffer(), cursor.valueOffset(), cursor.valueLength()))
        .siblings().stream()
        .map(each -> each.isDelete() ? GoldenCluster.TOMBSTONE : field(each.value(), 0, each.value().capacity()))
        .toList();
  }

  private static String field(DirectBuffer buffer, int offset, int length) {
    Map<String, ByteIterator> fields = new HashMap<>();
    assertThat(NamedFields.decode(copy(buffer, offset, length), null, fields)).isTrue();
    return String.valueOf(fields.get(GoldenCluster.FIELD));
  }

  private static byte[] copy(DirectBuffer buffer, int offset, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(offset, bytes);
    return bytes;
  }

  private static final class LaterClocks implements Surroundings {
    @Override
    public Environment environment(int nodeId, Environment plain) {
      long offsetMillis = REOPENED.toEpochMilli() - plain.clock().wallMillis();
      return new Environment(new Clock() {
        @Override
        public long nanos() {
          return plain.clock().nanos();
        }

        @Override
        public long wallMillis() {
          return plain.clock().wallMillis() + offsetMillis;
        }
      }, plain.scheduler(), plain.entropy());
    }
  }
}
