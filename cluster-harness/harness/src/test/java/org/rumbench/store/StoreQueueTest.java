package org.rumbench.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.cluster.net.system.Waiting;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.runtime.Seeds;

/// A queue of 100 records, whose keys never repeat, on engines with small memtables and segments.
@Tag("deep")
final class StoreQueueTest {
  private static final int LIVE_RECORDS = 100;
  private static final int JOBS_UNTIL_STEADY = 3_000;
  private static final Map<String, String> SMALL = Map.of("engine.*.memtableBytes", "128k",
      "engine.*.logReserveBytes", "128k", "engine.*.segmentBytes", "128k", "engine.*.mergeMinimumDeadBytes", "384k",
      "engine.*.manifestBytes", "8k", "engine.*.windowMillis", "1", "engine.*.deleteBytesPerSecond", "0",
      "mappedLog", "false");

  @TempDir
  private Path directory;

  private static String key(int job, boolean isAscending) {
    return HexFormat.of().toHexDigits(isAscending ? job + LIVE_RECORDS : job * 0x9E3779B97F4A7C15L).repeat(10);
  }

  private static void advance(Store store, int job, boolean isAscending) {
    store.put(key(job, isAscending), "job");
    store.delete(key(job - LIVE_RECORDS, isAscending));
  }

  static Stream<Arguments> designsAndKeyOrders() {
    return Engines.all().stream().filter(design -> !design.isTestEngine())
        .flatMap(design -> Stream.of(Arguments.of(design.name(), false), Arguments.of(design.name(), true)));
  }

  /// Method: waits for background work before each sample, so that a busy machine adds no backlog. Unlike
  /// [Store#settle], the engine's own call neither flushes nor advances the purge version.
  @ParameterizedTest
  @MethodSource("designsAndKeyOrders")
  void tenTimesTheOperationsTakeNoMoreSpace(String design, boolean isAscending) throws IOException {
    long steadyBytes = 0;
    long peakBytes = 0;
    try (EngineStore store = (EngineStore) Store.open(design, directory, SMALL)) {
      for (int job = 1; job <= 10 * JOBS_UNTIL_STEADY; job++) {
        advance(store, job, isAscending);
        if (job % LIVE_RECORDS == 0) {
          Waiting.futureOf(store.engine().settle().completion()).join();
          peakBytes = Math.max(peakBytes, storedBytes());
          steadyBytes = job <= JOBS_UNTIL_STEADY ? peakBytes : steadyBytes;
        }
      }
    }

    IO.println(design + ": " + steadyBytes + " bytes, and then " + peakBytes);
    assertThat(peakBytes).isLessThanOrEqualTo(steadyBytes * 3 / 2);
  }

  /// The keys of the tombstones alone take 51 MB when the sampling starts.
  ///
  /// Nightly, because the default sizes need 400,000 jobs for each design. The test above uses small ones.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey"})
  @Tag("nightly")
  void withDefaultsTheSpaceIsFreedUnasked(String design) throws IOException {
    long leastBytes = Long.MAX_VALUE;
    try (Store store = Store.open(design, directory)) {
      for (int job = 1; job <= 400_000; job++) {
        advance(store, job, false);
        if (job > 320_000 && job % 1_000 == 0) {
          leastBytes = Math.min(leastBytes, storedBytes());
        }
      }
    }

    assertThat(leastBytes).isLessThan(40_000_000);
  }

  private long storedBytes() throws IOException {
    try (Stream<Path> files = Files.list(directory.resolve("engine/engine"))) {
      return files.mapToLong(file -> file.toFile().length()).sum();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "unified", "time-window"})
  void noDeletedRecordReturnsAfterAKill(String design) throws IOException {
    long seed = Seeds.one(1);
    int jobs = new Random(seed).nextInt(JOBS_UNTIL_STEADY, 3 * JOBS_UNTIL_STEADY);
    assertThat(StoreFixture.run(getClass(), design, directory.toString(), Integer.toString(jobs))).isEmpty();

    try (Store store = Store.open(design, directory, SMALL)) {
      assertThat(IntStream.range(0, jobs).filter(job -> store.get(key(job, false)).isPresent())).as("seed %d", seed)
          .containsExactlyElementsOf(IntStream.range(jobs - LIVE_RECORDS, jobs).boxed().toList());
      store.put(key(0, false), "again");
      assertThat(store.get(key(0, false))).contains("again");
    }
  }

  /// Takes a design, a directory and a number of jobs, and halts amid the background work.
  static void main(String[] arguments) {
    Store store = Store.open(arguments[0], Path.of(arguments[1]), SMALL);
    IntStream.range(0, Integer.parseInt(arguments[2])).forEach(job -> advance(store, job, false));
    Runtime.getRuntime().halt(0);
  }
}
