package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;

/// Goal: what the driver says of a split network is what happened. Method: a store of two copies, which stop telling
/// each other what they are given, keeps a history of its own; the tests decide what the copies hold in the end.
class SplitCountTest {
  private static final int CLIENTS = 3;
  private static final int ALONE = 2;
  private static final int SIDES = 2;

  /// What the copies come to when they meet again.
  enum Merge {
    NEWEST,
    SIBLINGS,
    /// Neither is handed what the other has.
    APART,
    /// What both had before the split: all of it is gone.
    BACK
  }

  /// A value that a copy was given, and when.
  private static final class Written {
    final byte[] value;
    final long time;

    Written(byte[] value, long time) {
      this.value = value;
      this.time = time;
    }
  }

  private static final class TwoCopies implements KeyValueTarget {
    private final VirtualLoop loop;
    private final Random random;
    final List<Map<String, Written>> copies = List.of(new TreeMap<>(), new TreeMap<>());
    final Map<String, Written> before = new TreeMap<>();
    /// By side the writes of each key that were acknowledged during the split, in the order in which they took effect.
    final List<Map<String, List<Written>>> acknowledged = List.of(new HashMap<>(), new HashMap<>());
    final long[] refused = new long[SIDES];
    boolean isSplit;
    boolean isReadLate;
    private long time;

    TwoCopies(VirtualLoop loop, Random random) {
      this.loop = loop;
      this.random = random;
    }

    @Override
    public void submit(Operation operation, OperationCompletion completion) {
      loop.after(1 + random.nextInt(1_000), () -> completion.onCompleted(operation, answer(operation)));
    }

    Written held(int side, String key) {
      return Objects.requireNonNull(copies.get(side).get(key));
    }

    private OperationOutcome answer(Operation operation) {
      int side = operation.client(CLIENTS) == ALONE ? 1 : 0;
      String key = operation.key().getStringWithoutLengthAscii(0, operation.keyLength());
      if (operation.request() == Request.GET) {
        if (isReadLate && isSplit) {
          return OperationOutcome.TIMED_OUT;
        }
        byte[] found = held(side, key).value;
        operation.setValue(new UnsafeBuffer(found), 0, found.length);
        return OperationOutcome.OK;
      }
      if (isSplit && random.nextInt(10) == 0) {
        refused[side]++;
        return OperationOutcome.UNAVAILABLE;
      }
      byte[] value = new byte[operation.valueLength()];
      operation.value().getBytes(0, value);
      Written written = new Written(value, ++time);
      copies.get(side).put(key, written);
      if (isSplit) {
        acknowledged.get(side).computeIfAbsent(key, name -> new ArrayList<>()).add(written);
      } else {
        copies.get(1 - side).put(key, written);
        before.put(key, written);
      }
      return OperationOutcome.OK;
    }
  }

  private final VirtualLoop loop = new VirtualLoop();
  private final long seed = Seeds.one(31);
  private final TwoCopies target = new TwoCopies(loop, new Random(seed));
  private final Driver driver = driver("whole-record");

  private Driver driver(String update) {
    WorkloadSpec spec = DriverFixture.spec("a", "workload.update", update, "workload.records", "300",
        "workload.distribution", "uniform");
    return new Driver(spec, Entropy.of(seed), target, loop, DriverSettings.defaults(), new LiveBytes(spec.records()));
  }

  private SplitCount split(Driver running) {
    return split(running, 16);
  }

  private SplitCount split(Driver running, int inFlight) {
    loop.run(running, new DrivenPhase.Load("load", 8));
    SplitCount count = running.countSplit(CLIENTS, ALONE);
    loop.run(running, DrivenPhase.Max.forOperations("before", 16, 1_000));
    target.isSplit = true;
    count.begin();
    loop.run(running, DrivenPhase.Max.forOperations("split", inFlight, 2_000));
    count.end();
    target.isSplit = false;
    return count;
  }

  private void show(SplitCount count, Merge merge) {
    target.before.forEach((key, old) -> {
      Written first = target.held(0, key);
      Written second = target.held(1, key);
      switch (merge) {
        case NEWEST -> showRecord(count, key, List.of(first.time > second.time ? first : second));
        case SIBLINGS -> showRecord(count, key, first == second ? List.of(first) : List.of(first, second));
        case APART -> {
          showRecord(count, key, List.of(first));
          showRecord(count, key, List.of(second));
        }
        case BACK -> showRecord(count, key, List.of(old));
      }
    });
  }

  /// Shows what one replica has of a key.
  private static void showRecord(SplitCount count, String key, List<Written> siblings) {
    UnsafeBuffer name = new UnsafeBuffer(key.getBytes(StandardCharsets.US_ASCII));
    for (int i = 0; i < siblings.size(); i++) {
      byte[] value = siblings.get(i).value;
      count.onLeft(i, name, 0, name.capacity(), new UnsafeBuffer(value), 0, value.length);
    }
  }

  private Set<String> written() {
    Set<String> written = new HashSet<>(target.acknowledged.get(0).keySet());
    written.addAll(target.acknowledged.get(1).keySet());
    return written;
  }

  /// A side has replaced its own earlier writes, so of each key it can lose one.
  @ParameterizedTest
  @EnumSource
  void writesAreKeptOrLostOrMissing(Merge merge) {
    SplitCount count = split(driver);
    show(count, merge);

    Set<String> contested = new HashSet<>(target.acknowledged.get(0).keySet());
    contested.retainAll(target.acknowledged.get(1).keySet());
    int written = written().size();
    int both = contested.size();
    assertThat(contested).as("seed " + seed).hasSizeGreaterThan(50);
    assertThat(count.conflicts()).as("seed " + seed).isEqualTo(switch (merge) {
      case NEWEST -> new SplitCount.Conflicts(written, both, 0, both, 0, 0, 0);
      case SIBLINGS -> new SplitCount.Conflicts(written, both, both, 0, 0, 0, 0);
      case APART -> new SplitCount.Conflicts(written, both, 0, 0, 0, 0, 0);
      case BACK -> new SplitCount.Conflicts(written, both, 0, 0, 0, written + both, 0);
    });
  }

  /// Writes come one after the other, and of each key the first one of its side is left.
  @Test
  void anEarlierWriteOfItsSideDoesNotStandForTheLast() {
    SplitCount count = split(driver, 1);
    int replaced = 0;
    for (String key : written()) {
      List<Written> first = new ArrayList<>();
      for (Map<String, List<Written>> side : target.acknowledged) {
        List<Written> writes = side.getOrDefault(key, List.of());
        writes.stream().limit(1).forEach(first::add);
        replaced += writes.size() > 1 ? 1 : 0;
      }
      showRecord(count, key, first);
    }
    SplitCount.Conflicts conflicts = count.conflicts();
    assertThat(replaced).as("seed " + seed).isGreaterThan(100);
    assertThat(conflicts.lostWrites() + conflicts.missingWrites()).as("seed " + seed).isEqualTo(replaced);
    assertThat(conflicts.missingWrites()).as("seed " + seed).isPositive();
  }

  @Test
  void eachSideHasItsOwnAnswers() {
    SplitCount count = split(driver);
    long operations = 0;
    for (int side = 0; side < SIDES; side++) {
      Map<OperationOutcome, Long> updates = count.counts(side).get(OperationType.UPDATE);
      assertThat(updates).as("seed " + seed).containsOnly(
          Map.entry(OperationOutcome.OK,
              target.acknowledged.get(side).values().stream().mapToLong(List::size).sum()),
          Map.entry(OperationOutcome.UNAVAILABLE, target.refused[side]));
      operations += count.counts(side).values().stream()
          .flatMap(each -> each.values().stream()).mapToLong(Long::longValue).sum();
      assertThat(count.staleReads(side)).as("seed " + seed).isBetween(50L, count.judgedReads(side) - 1);
    }
    assertThat(operations).isEqualTo(2_000);
  }

  /// A record that is written again says nothing of the split any more.
  @Test
  void recordsWrittenLaterAreLeftOut() {
    SplitCount count = split(driver);
    loop.run(driver, DrivenPhase.Max.forOperations("after", 16, 20_000));
    show(count, Merge.NEWEST);
    int written = written().size();
    assertThat(count.conflicts()).isEqualTo(new SplitCount.Conflicts(written, 0, 0, 0, 0, 0, written));
  }

  /// Names are noted once, even if no write was acknowledged.
  @Test
  void takingInAValueAllocatesNothing() {
    SplitCount count = driver.countSplit(CLIENTS, ALONE);
    List<Written> value = List.of(new Written(new byte[2_000], 0));
    showRecord(count, "user1", value);
    com.sun.management.ThreadMXBean threads =
        (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    UnsafeBuffer name = new UnsafeBuffer("user1".getBytes(StandardCharsets.US_ASCII));
    UnsafeBuffer left = new UnsafeBuffer(value.getFirst().value);
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 1_000; i++) {
      count.onLeft(0, name, 0, name.capacity(), left, 0, left.capacity());
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
  }

  /// An update that reads first leaves fields of other writes in the record, and is found there all the same.
  @Test
  void updatesOfOneFieldAreFound() {
    SplitCount count = split(driver("read-modify-write"));
    show(count, Merge.SIBLINGS);
    SplitCount.Conflicts conflicts = count.conflicts();
    assertThat(conflicts.keptRecords()).isEqualTo(conflicts.contestedRecords()).isGreaterThan(50);
    assertThat(conflicts.lostWrites() + conflicts.overtakenWrites() + conflicts.missingWrites()).isZero();
  }

  /// An update that could not read never came to its write.
  @Test
  void anUpdateThatCouldNotReadHasNoUnknownEffect() {
    target.isReadLate = true;
    SplitCount count = split(driver("read-modify-write"));
    assertThat(target.acknowledged.get(0)).isEmpty();
    assertThat(count.unknownWrites(SplitCount.OTHERS)).isZero();
  }
}
