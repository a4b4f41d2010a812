package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;

/// Goal: the driver counts exactly the reads that are certainly stale. Method: a store that keeps every value it was given
/// and answers with an old one now and then compares each answer with its whole history.
class StaleReadsTest {
  private static final long NEVER = Long.MAX_VALUE;

  private static final class Write {
    final byte[] value;
    final long begun;
    long acknowledged = NEVER;
    boolean isUnknown;
    boolean isReplaced;
    @Nullable Write base;

    Write(Operation operation, long begun) {
      this.value = new byte[operation.valueLength()];
      operation.value().getBytes(0, value);
      this.begun = begun;
    }
  }

  /// Answers late, out of order, sometimes with an old value, and sometimes says nothing of a write.
  private static final class ForgetfulTarget implements KeyValueTarget {
    private final Map<String, List<Write>> records = new HashMap<>();
    private final VirtualLoop loop;
    private final Random random;
    private final double oldShare;
    /// How long one request in ten thousand may take.
    long longestNanos = 5_000_000;
    private long events;
    long reads;
    long stale;
    long lostUpdates;
    /// What updates have read.
    private final Map<Operation, Write> bases = new HashMap<>();

    ForgetfulTarget(VirtualLoop loop, Random random, double oldShare) {
      this.loop = loop;
      this.random = random;
      this.oldShare = oldShare;
    }

    @Override
    public void submit(Operation operation, OperationCompletion completion) {
      String key = operation.key().getStringWithoutLengthAscii(0, operation.keyLength());
      List<Write> writes = records.computeIfAbsent(key, each -> new ArrayList<>());
      long begun = ++events;
      long nanos = 1L + (random.nextInt(10_000) == 0 ? random.nextLong(longestNanos)
          : random.nextInt(random.nextInt(50) == 0 ? 5_000_000 : 100_000));
      if (operation.request() == Request.PUT) {
        Write write = new Write(operation, begun);
        writes.add(write);
        write.base = bases.remove(operation);
        loop.after(nanos, () -> acknowledge(operation, write, completion));
      } else {
        loop.after(nanos, () -> read(operation, writes, begun, completion));
      }
    }

    private void acknowledge(Operation operation, Write write, OperationCompletion completion) {
      write.isUnknown = operation.type() != OperationType.INSERT && random.nextInt(100) == 0;
      write.acknowledged = write.isUnknown ? NEVER : ++events;
      if (write.base != null && !write.isUnknown) {
        lostUpdates += write.base.isReplaced ? 1 : 0;
        write.base.isReplaced = true;
      }
      completion.onCompleted(operation, write.isUnknown ? OperationOutcome.TIMED_OUT : OperationOutcome.OK);
    }

    private void read(Operation operation, List<Write> writes, long begun, OperationCompletion completion) {
      int back = random.nextDouble() < oldShare ? random.nextInt(6) : 0;
      Write found = writes.get(Math.max(0, writes.size() - 1 - back));
      operation.setValue(new UnsafeBuffer(found.value), 0, found.value.length);
      if (!found.isUnknown) {
        reads++;
        stale += writes.stream()
            .anyMatch(each -> each.acknowledged < begun && each.begun > found.acknowledged) ? 1 : 0;
      }
      events++;
      if (operation.type() != OperationType.READ) {
        bases.put(operation, found);
      }
      completion.onCompleted(operation, OperationOutcome.OK);
    }
  }

  private final VirtualLoop loop = new VirtualLoop();

  private Staleness run(WorkloadSpec spec, long seed, ForgetfulTarget target, long operations) {
    Driver driver =
        new Driver(spec, Entropy.of(seed), target, loop, DriverSettings.defaults(), new LiveBytes(spec.records()));
    loop.run(driver, new DrivenPhase.Load("load", 8));
    PhaseResult result = loop.run(driver, DrivenPhase.Max.forOperations("max", 64, operations));
    assertThat(result.totals().wrongValues()).isZero();
    return result.staleness();
  }

  @ParameterizedTest
  @CsvSource({"a, whole-record, 0.3", "a, read-modify-write, 0.3", "f, read-modify-write, 0.3", "a, whole-record, 0"})
  void countsWhatTheHistoryShows(String workload, String update, double oldShare) {
    long seed = Seeds.one(23);
    ForgetfulTarget target = new ForgetfulTarget(loop, new Random(seed), oldShare);
    WorkloadSpec spec = DriverFixture.spec(workload, "workload.update", update, "workload.records", "200");

    Staleness staleness = run(spec, seed, target, 30_000);

    String where = workload + " " + update + ", seed " + seed;
    assertThat(staleness.stale()).as(where).isEqualTo(target.stale);
    assertThat(staleness.reads()).as(where).isEqualTo(target.reads);
    assertThat(staleness.lostUpdates()).as(where).isEqualTo(target.lostUpdates);
    assertThat(staleness.lostUpdates() > 0).as(where).isEqualTo(update.equals("read-modify-write"));
    assertThat(staleness.stale() > 0).as(where).isEqualTo(oldShare > 0);
    long since = 0;
    for (int step = 0; step < Staleness.STEPS; step++) {
      assertThat(staleness.staleSince()[step]).as(where).isLessThanOrEqualTo(staleness.readsSince()[step]);
      since += staleness.readsSince()[step];
    }
    assertThat(since).as(where).isBetween(staleness.reads() / 2, staleness.reads());
  }

  /// Records outlive the table of recent writes: nothing fresh may be called stale, and little stale be missed.
  @Test
  void oldWritesAreStillInOrder() {
    long seed = Seeds.one(24);
    ForgetfulTarget target = new ForgetfulTarget(loop, new Random(seed), 0.1);
    WorkloadSpec spec = DriverFixture.spec("a", "workload.update", "whole-record", "workload.records", "60000",
        "workload.ycsb.requestdistribution", "uniform", "workload.ycsb.fieldcount", "1", "workload.ycsb.fieldlength", "16");

    Staleness staleness = run(spec, seed, target, StaleReads.RECENT * 3L / 2);

    assertThat(staleness.stale()).as("seed " + seed).isBetween(target.stale * 99 / 100, target.stale);
    assertThat(staleness.reads()).as("seed " + seed).isBetween(target.reads * 99 / 100, target.reads);
  }

  /// Some requests stay under way while tens of thousands of others come and go, and the store forgets nothing.
  @ParameterizedTest
  @CsvSource({"b, whole-record", "f, read-modify-write"})
  @Tag("deep")
  void whatTakesLongIsNotStale(String workload, String update) {
    long seed = Seeds.one(25);
    ForgetfulTarget target = new ForgetfulTarget(loop, new Random(seed), 0);
    target.longestNanos = 500_000_000;
    WorkloadSpec spec = DriverFixture.spec(workload, "workload.update", update, "workload.records", "10000",
        "workload.ycsb.fieldcount", "4", "workload.ycsb.fieldlength", "16");

    Staleness staleness = run(spec, seed, target, 3L * StaleReads.RECENT);

    assertThat(staleness.stale()).as(workload + ", seed " + seed).isZero();
    assertThat(staleness.reads()).as(workload + ", seed " + seed).isGreaterThan(target.reads * 9 / 10);
  }

  @Test
  void stepsCoverAllTimes() {
    for (int step = 0; step < Staleness.STEPS; step++) {
      long until = Staleness.untilMicros(step) * 1_000;
      assertThat(Staleness.stepOf(until - 1)).isEqualTo(step);
      assertThat(Staleness.stepOf(until)).isEqualTo(Math.min(step + 1, Staleness.STEPS - 1));
    }
  }
}
