package org.rumbench.result.merge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.rumbench.result.Cell;
import org.rumbench.result.LatencyKind;
import org.rumbench.result.MarkKind;
import org.rumbench.result.PendingRun;
import org.rumbench.result.Phase;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunChecks;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.result.merge.InventedLoad.Driver;
import org.rumbench.result.merge.InventedLoad.Operation;
import org.rumbench.runtime.Seeds;

/// Goal: what several drivers measured together is what one would have measured. Method: invented operations are dealt out,
/// stored as parts, merged, and held against the run of a driver that did all of them.
final class RunMergeTest {
  @TempDir
  private Path directory;

  private StoredRun merged(List<StoredRun> parts) throws IOException {
    try (PendingRun pending = new RunStore(directory).create("merged")) {
      RunMerge.of(parts).write(pending, "./rumbench merge");
      return pending.publishSaved();
    }
  }

  static LongStream seeds() {
    return Seeds.of(8);
  }

  /// Holds for any way to deal the operations out, in whatever order the parts are given.
  @ParameterizedTest
  @MethodSource("seeds")
  void anySplitOfALoadMergesToTheWhole(long seed) throws IOException {
    Random random = new Random(seed);
    RunStore store = new RunStore(directory);
    InventedLoad load = new InventedLoad(random, 200 + random.nextInt(2_000));
    int drivers = 2 + random.nextInt(6);
    List<List<Operation>> hands = load.dealt(drivers, random);
    List<StoredRun> parts = new ArrayList<>();
    for (int i = 0; i < drivers; i++) {
      // The first at 3.25 s, as the one that does everything: the merged timeline is that of the first.
      parts.add(load.stored(store, Driver.of(i + 1, drivers), hands.get(i), i == 0 ? 3.25 : 30 * random.nextDouble()));
    }
    Collections.shuffle(parts, random);
    StoredRun one = load.stored(store, Driver.of(1, 1).named("alone"), load.operations, 3.25);

    StoredRun merged = merged(parts);

    assertThat(RunChecks.verify(merged.directory())).isEmpty();
    Cell cell = merged.record().cell(InventedLoad.CELL);
    Cell whole = one.record().cell(InventedLoad.CELL);
    Phase phase = cell.phase(Phase.MAX).orElseThrow();
    Phase wholePhase = whole.phase(Phase.MAX).orElseThrow();
    assertThat(phase.operations()).containsExactlyInAnyOrderElementsOf(wholePhase.operations());
    assertThat(phase.latencies()).containsExactlyInAnyOrderElementsOf(wholePhase.latencies());
    assertThat(phase.steadyRate()).isEqualTo(wholePhase.steadyRate());
    assertThat(merged.timeline()).isEqualTo(one.timeline());
    assertThat(cell.workload()).isEqualTo(whole.workload());
    assertThat(cell.amplifications()).isEqualTo(whole.amplifications());
    assertThat(cell.drivers()).hasSize(drivers);
    assertThat(cell.hasMark(MarkKind.SHARE)).isFalse();
  }

  /// Each driver knows the length of what it wrote itself, and not that another has written it since.
  @Test
  void liveBytesAreUnknownWhereDriversChangeEachOthersLengths() throws IOException {
    RunStore store = new RunStore(directory);
    InventedLoad load = new InventedLoad(new Random(1), 300);
    List<List<Operation>> hands = load.dealt(2, new Random(2));
    List<StoredRun> parts = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      parts.add(load.stored(store, new Driver("part-" + i, i + 1, 2, "together", "c0ffee", 7,
          Map.of("workload.ycsb.fieldlengthdistribution", "uniform")), hands.get(i), 0));
    }
    StoredRun merged = merged(parts);
    assertThat(RunChecks.verify(merged.directory())).isEmpty();
    assertThat(merged.record().cell(InventedLoad.CELL).amplifications()).isNotEmpty()
        .allSatisfy(each -> assertThat(each.space().allocatedOverLiveRatio()).isNull());
  }

  @Test
  void percentilesComeFromTheSumAndNotFromPercentiles() throws IOException {
    RunStore store = new RunStore(directory);
    InventedLoad load = new InventedLoad(new Random(1), 0);
    List<Operation> quick = Collections.nCopies(990, new Operation("READ", 0, 1_000_000, 1));
    List<Operation> slow = Collections.nCopies(10, new Operation("READ", 0, 900_000_000, 1));
    load.operations.addAll(quick);
    load.operations.addAll(slow);

    Phase phase = merged(List.of(load.stored(store, Driver.of(1, 2), quick, 0), load.stored(store, Driver.of(2, 2), slow, 0)))
        .record().cell(InventedLoad.CELL).phase(Phase.MAX).orElseThrow();

    assertThat(phase.latency("READ", LatencyKind.RESPONSE).orElseThrow().p90Nanos()).as("no mean of 1 ms and 900 ms")
        .isBetween(999_000L, 1_001_000L);
  }

  @Test
  void whatDoesNotBelongTogetherIsRefusedInOneLine() throws IOException {
    RunStore store = new RunStore(directory);
    InventedLoad load = new InventedLoad(new Random(3), 400);
    List<List<Operation>> hands = load.dealt(2, new Random(4));
    StoredRun first = load.stored(store, Driver.of(1, 2), hands.get(0), 1);
    StoredRun second = load.stored(store, Driver.of(2, 2), hands.get(1), 1);

    refused("the part of driver 2/2 is missing", first);
    refused("are both the part of driver 1/2", first, first);
    refused("is one of 2; merge the parts of one run", first, load.stored(store, Driver.of(2, 3), hands.get(1), 1));
    refused("not a part of a shared load", load.stored(store, Driver.of(1, 1), load.operations, 1));
    refused("different settings: workload.records 500 / 600", first, load.stored(store,
        new Driver("resized", 2, 2, "together", "c0ffee", 7, Map.of("workload.records", "600")), hands.get(1), 1));
    refused("different seeds: 7 / 8", first,
        load.stored(store, new Driver("seeded", 2, 2, "together", "c0ffee", 8, Map.of()), hands.get(1), 1));
    refused("different versions of the program: c0ffee / beef", first,
        load.stored(store, new Driver("built", 2, 2, "together", "beef", 7, Map.of()), hands.get(1), 1));
    refused("parts of different runs", first,
        load.stored(store, new Driver("apart", 2, 2, "yesterday", "c0ffee", 7, Map.of()), hands.get(1), 1));
    refused("the operations of the drivers are not those of cell", first,
        load.stored(store, Driver.of(2, 2).named("again"), hands.get(0), 1));
    Path summary = second.directory().resolveSibling("summary.zip");
    RunArchive.packSummary(second.directory(), summary, Map.of());
    refused("is a summary", first, RunStore.load(RunArchive.unpack(summary, summary.resolveSibling("cache"))));
    Files.writeString(second.directory().resolve(RunStore.TIMELINE_FILE),
        Files.readString(first.directory().resolve(RunStore.TIMELINE_FILE)));
    refused("is corrupt: ", first, second);
  }

  private static void refused(String reason, StoredRun... parts) {
    assertThatThrownBy(() -> RunMerge.of(Stream.of(parts).toList())).isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason).hasMessageNotContaining("\n");
  }
}
