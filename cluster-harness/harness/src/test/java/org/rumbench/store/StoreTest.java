package org.rumbench.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.version.HybridTime;
import org.rumbench.engine.Durability;
import org.rumbench.engine.WriteBatch;
import org.rumbench.engine.WriteStatus;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.targets.StoreSetup;
import org.rumbench.runtime.system.JvmFlags;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.StorageException;

class StoreTest {
  @TempDir
  private Path directory;

  private Store open(boolean isCluster, String durability) {
    return isCluster
        ? Store.startCluster("leveled", directory, Map.of("durability", durability, "cluster.timeoutMillis", "60000"))
        : Store.open("leveled", directory, Map.of("durability", durability));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stringsAreUtf8AndBadArgumentsAreRefusedAlike(boolean isCluster) {
    try (Store store = open(isCluster, "buffered")) {
      store.put("são tomé", "São Tomé");
      store.put("portugal", "Lisbon");
      store.delete("portugal");

      assertThat(store.get("são tomé".getBytes(UTF_8))).contains("São Tomé".getBytes(UTF_8));
      assertThat(store.get("portugal")).isEmpty();
      assertThat(store.scan("", 5)).containsExactly(Map.entry("são tomé", "São Tomé"));
      assertThatIllegalArgumentException().isThrownBy(() -> store.put("", "")).withMessageContaining("key length 0");
      assertThatIllegalArgumentException().isThrownBy(() -> store.get("")).withMessageContaining("key length 0");
      assertThatIllegalArgumentException().isThrownBy(() -> store.scan("", -1)).withMessageContaining("is -1");
      if (isCluster) {
        assertThatIllegalArgumentException().isThrownBy(() -> store.put("large", "x".repeat(20_000)))
            .withMessageEndingWith("raise cluster.maxRecordBytes");
      }
    }
  }

  /// Method: one flush and no compaction, so that each replica writes every byte to its WAL and to one SSTable.
  @ParameterizedTest
  @CsvSource({"false, 1", "true, 3"})
  void bytesAreCountedByPurpose(boolean isCluster, int replicas) {
    try (Store store = open(isCluster, "buffered")) {
      store.settle();
      ByteCounts empty = store.bytes();
      IntStream.range(100, 200).forEach(key -> store.put("key" + key, "x".repeat(994)));
      store.settle();
      ByteCounts loaded = store.bytes();
      assertThat(store.get("key100")).isPresent();

      assertThat(empty.writeAmplification()).isNaN();
      assertThat(loaded.clientBytes()).isEqualTo(100_000);
      for (IoPurpose purpose : List.of(IoPurpose.LOG, IoPurpose.FLUSH)) {
        assertThat(loaded.written().get(purpose)).isBetween(replicas * 100_000L, replicas * 110_000L);
      }
      assertThat(loaded.since(empty).writeAmplification()).isBetween(replicas * 2.0, replicas * 2.2);
      assertThat(store.bytes().since(loaded).read()).containsOnlyKeys(IoPurpose.USER_READ);
    }
  }

  @Test
  void aSharedOptionReachesTheDesignThatHasIt() {
    Map<String, String> settings = Map.of("engine.*.memtableBytes", "16k", "engine.bitcask.segmentBytes", "1m");
    try (Store store = Store.open("leveled", directory, settings)) {
      IntStream.range(0, 200).forEach(key -> store.put("key" + key, "x".repeat(1000)));

      assertThat(store.bytes().written()).containsKey(IoPurpose.FLUSH);
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      levelled | durability                  | synced | unknown engine 'levelled'; known:
      leveled  | durability                  | sinked | must be one of none, buffered, synced
      leveled  | engine.leveled.memtableByte | 1m     | did you mean engine.leveled.memtableBytes?
      leveled  | engine.*.blockBytes         | 1      | engine.leveled: blockBytes
      leveled  | workload.records            | 10     | workload.records is a setting of runs, not of a store
      leveled  | target                      | engine | target is a setting of runs
      leveled  | cluster.nodes               | 5      | cluster.nodes has no effect: target is engine
      leveled  | storage                     | memory | a store keeps its data in its directory
      """)
  void aMistakeIsOneLineAndCreatesNoFile(String design, String key, String text, String told) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Store.open(design, directory.resolve("data"), Map.of(key, text)))
        .withMessageContaining(told).withMessageNotContaining("\n");
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void aDirectoryServesOneStoreOfOneDesign() {
    try (Store store = Store.open("leveled", directory)) {
      store.put("portugal", "Lisbon");
      assertThatIllegalStateException().isThrownBy(() -> Store.open("leveled", directory));
    }

    assertThatIllegalArgumentException().isThrownBy(() -> Store.open("bitcask", directory))
        .withMessageContaining("has a store with engine=leveled, not bitcask");
    assertThatIllegalArgumentException().isThrownBy(() -> Store.startCluster("leveled", directory))
        .withMessageContaining("has a store with target=engine, not cluster");
    try (Store store = Store.open("leveled", directory)) {
      assertThat(store.get("portugal")).contains("Lisbon");
    }
  }

  @Test
  void otherFilesAreLeftAlone() throws IOException {
    Path file = Files.writeString(directory.resolve("thesis.txt"), "");

    assertThatIllegalArgumentException().isThrownBy(() -> Store.open("leveled", directory))
        .withMessageContaining("has other contents");
    assertThatIllegalArgumentException().isThrownBy(() -> Store.open("leveled", file))
        .withMessageContaining("is a file, not a directory");
    assertThat(directory.toFile().list()).containsExactly("thesis.txt");
  }

  @Test
  void aClusterThatHasLostANodeDoesNotStart() throws IOException {
    open(true, "buffered").close();
    Files.move(directory.resolve("node-1"), directory.resolve("elsewhere"));

    assertThatIllegalArgumentException().isThrownBy(() -> open(true, "buffered"))
        .withMessageContaining("node-1 is missing");
  }

  @ParameterizedTest
  @CsvSource({"false, none", "false, synced", "true, none"})
  void closingEndsTheCallsOfOtherThreadsAndKeepsWhatReturned(boolean isCluster, String durability) {
    Store store = open(isCluster, durability);
    AtomicInteger returned = new AtomicInteger();
    CompletableFuture<Boolean> isBusy = new CompletableFuture<>();
    CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
      while (true) {
        store.put("key" + returned.get(), "value");
        if (returned.incrementAndGet() == 20) {
          isBusy.complete(true);
        }
      }
    }, Thread.ofPlatform()::start);
    CompletableFuture.anyOf(isBusy, writer).join();
    store.close();
    store.close();

    assertThat(writer.handle((_, failure) -> failure).join()).hasCauseInstanceOf(IllegalStateException.class);
    assertThatIllegalStateException().isThrownBy(() -> store.get("key0"));
    assertThatIllegalStateException().isThrownBy(store::settle);
    assertThatIllegalStateException().isThrownBy(store::bytes);
    try (Store reopened = open(isCluster, durability)) {
      assertThat(reopened.scan("", Integer.MAX_VALUE)).hasSizeBetween(returned.get(), returned.get() + 1);
    }
  }

  /// Method: counts SSTables, since our own designs would also recover this write without the flush.
  @ParameterizedTest
  @CsvSource({"false, 1", "true, 3"})
  void closingFlushesWithoutDurability(boolean isCluster, int replicas) throws IOException {
    try (Store store = open(isCluster, "none")) {
      store.put("portugal", "Lisbon");
    }

    try (Stream<Path> files = Files.walk(directory)) {
      assertThat(files.filter(file -> file.toString().endsWith(".table"))).hasSize(replicas);
    }
  }

  /// Method: with W=1 and large values, replicas are often still writing at the close.
  @Test
  @Tag("deep")
  void anInterruptedThreadClosesAClusterAndStaysInterrupted() {
    Map<String, String> settings = Map.of("durability", "none", "cluster.writeQuorum", "1",
        "cluster.maxRecordBytes", "600000", "cluster.timeoutMillis", "60000");
    for (int life = 0; life < 6; life++) {
      try (Store store = Store.startCluster("memory", directory, settings)) {
        assertThat(store.get("life").orElse("0")).isEqualTo(Integer.toString(life));
        store.put("large", "x".repeat(500_000));
        store.put("life", Integer.toString(life + 1));
        Thread.currentThread().interrupt();
      }
      assertThat(Thread.interrupted()).isTrue();
    }
  }

  @Test
  void aClusterFollowsRecordsFromTheNearFuture() {
    open(true, "buffered").close();
    deleteInTheFuture("portugal", Duration.ofSeconds(50));

    try (Store store = open(true, "buffered")) {
      store.put("portugal", "Lisbon");
      assertThat(store.get("portugal")).contains("Lisbon");
    }
  }

  @Test
  void aClusterDoesNotStartAfterTheClockWasSetFarBack() {
    open(true, "buffered").close();
    deleteInTheFuture("portugal", Duration.ofHours(1));

    assertThatIllegalStateException().isThrownBy(() -> open(true, "buffered").close())
        .withMessageContaining("has a record dated").withMessageContaining("correct the clock");
  }

  /// Leaves on every node the tombstone of a client whose clock is `ahead`.
  private void deleteInTheFuture(String key, Duration ahead) {
    long millis = Instant.now().plus(ahead).toEpochMilli();
    WriteBatch batch = new WriteBatch().delete(new UnsafeBuffer(key.getBytes(UTF_8)), 0, key.length(),
        millis << (HybridTime.COUNTER_BITS + HybridTime.TAG_BITS));
    StoreSetup setup = Stores.setup("leveled", Settings.of(Engines.all(), List.of()), Map.of("target", "embedded"), "");
    for (Path node : NodeDirectories.of(setup, directory, false)) {
      try (EngineStore store = EngineStore.inspect(setup, node)) {
        assertThat(store.engine().write(batch, Durability.BUFFERED, _ -> {})).isEqualTo(WriteStatus.DONE);
      }
    }
  }

  /// Writes and flushes a store of each design, and a cluster, below its argument; then meets an I/O error.
  static final class Program {
    private Program() {}

    static void main(String[] arguments) throws IOException {
      for (String design : List.of("leveled", "size-tiered", "bitcask", "wisckey", "memory")) {
        use(Store.open(design, Path.of(arguments[0], design)));
      }
      use(Store.open("leveled", Path.of(arguments[0], "lz4"), Map.of("engine.*.compression", "lz4")));
      use(Store.startCluster("leveled", Path.of(arguments[0], "cluster"), Map.of("cluster.timeoutMillis", "60000")));

      Path broken = Path.of(arguments[0], "leveled");
      Files.delete(broken.resolve("engine/engine/LOCK"));
      Files.createDirectory(broken.resolve("engine/engine/LOCK"));
      try {
        Store.open("leveled", broken).close();
      } catch (StorageException e) {
        IO.print(e.getClass().getSimpleName());
      }
    }

    private static void use(Store store) {
      try (store) {
        store.put("portugal", "Lisbon");
        store.settle();
        IO.print(store.get("portugal").orElseThrow());
      }
    }
  }

  /// In lower case, the name takes the path of systems other than Linux. The program's own `plugins` must be ignored.
  @ParameterizedTest
  @CsvSource({"Linux, ''", "linux, --add-opens=java.base/sun.nio.ch=ALL-UNNAMED"})
  @Tag("deep")
  @EnabledIfSystemProperty(named = "os.name", matches = "Linux")
  void theFlagsThatARefusalNamesAreEnough(String system, String furtherFlag) throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve("plugins")).resolve("own.jar"), "not for Rumbench");
    String flags = (String.join(" ", JvmFlags.MINIMAL) + " " + furtherFlag).strip();

    assertThat(outputOfProgram("-Dos.name=" + system).lines().findFirst().orElseThrow())
        .contains("IllegalStateException: start this JVM with " + flags + " (");
    assertThat(directory.resolve("data")).doesNotExist();

    assertThat(outputOfProgram("-Dos.name=" + system + " " + flags)).isEqualTo("Lisbon".repeat(7) + "DeviceException");
  }

  private String outputOfProgram(String flags) throws IOException {
    List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(List.of(flags.split(" ")));
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"),
        Program.class.getName(), "data"));
    Process process = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), UTF_8);
  }
}
