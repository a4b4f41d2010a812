package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.rumbench.workload.trace.TraceOperation.GET;
import static org.rumbench.workload.trace.TraceOperation.PUT;

import java.io.ByteArrayOutputStream;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.trace.Trace;
import org.rumbench.workload.trace.TraceOperation;
import org.rumbench.workload.trace.TraceWriter;

class TraceReplayTest extends DriverFixture {
  private static final DrivenPhase LOAD = new DrivenPhase.Load("load", 4);
  private static final DrivenPhase CLOSED = DrivenPhase.Max.forNanos("max", 16, 1_000 * SECOND);

  private final ByteArrayOutputStream file = new ByteArrayOutputStream();
  private final TraceWriter writer = new TraceWriter(file, "test", 1);

  private int key(String name) {
    return writer.key(name.getBytes(StandardCharsets.US_ASCII), name.length());
  }

  private Driver loaded(KeyValueTarget store, double speed) {
    writer.finish(1, Map.of(), Map.of());
    WorkloadSpec spec = new TraceReplay(Trace.of(MemorySegment.ofArray(file.toByteArray())), speed, true).workload(0);
    var driver = new Driver(spec, Entropy.of(1), store, loop, DriverSettings.defaults(),
        new LiveBytes(spec.records(), spec.hasTtls(), loop::nanos));
    loop.run(driver, LOAD);
    return driver;
  }

  private PhaseResult recorded(Driver driver, long operations) {
    PhaseResult result =
        loop.run(driver, new DrivenPhase.Run("run", 16, driver.recordedArrivals(), 1_000 * SECOND, operations));
    assertConsistent(result);
    return result;
  }

  @Test
  void concurrentReplayEqualsSequentialExecution() {
    var random = new SplittableRandom(Seeds.one(45));
    Map<String, Integer> model = new HashMap<>();
    for (int i = 0; i < 5; i++) {
      writer.preload(key("k" + i), 900 * i);
      model.put("k" + i, 900 * i);
    }
    Map<Long, Integer> expected = new HashMap<>();
    for (long i = 0; i < 5_000; i++) {
      String name = "k" + random.nextInt(10);
      TraceOperation type = TraceOperation.values()[random.nextInt(4)];
      int size = type == PUT ? random.nextInt(1 << random.nextInt(13)) : type == TraceOperation.SCAN ? 3 : 0;
      writer.append(i, type, key(name), size, 0);
      switch (type) {
        case GET -> expected.put(i, model.getOrDefault(name, -1));
        case PUT -> model.put(name, size);
        case DELETE -> model.remove(name);
        case SCAN -> { }
      }
    }
    target.delay = _ -> random.nextLong(MILLI);
    Map<Long, Integer> found = new HashMap<>();
    Driver driver = loaded((operation, completion) -> target.submit(operation, (ended, outcome) -> {
      if (ended.request() == Request.GET) {
        found.put(ended.index, outcome == OperationOutcome.OK ? ended.valueLength() : -1);
      }
      completion.onCompleted(ended, outcome);
    }), 1);

    PhaseResult result = loop.run(driver, CLOSED);

    assertConsistent(result);
    assertThat(found).isEqualTo(expected);
    assertThat(target.mostInFlight).isGreaterThan(8);
    assertThat(result.totals().started()).isEqualTo(5_000);
    assertThat(result.failed().count() + result.totals().wrongValues() + result.totals().missing()).isZero();
    assertThat(result.staleness().reads()).isPositive();
    assertThat(result.staleness().stale()).isZero();
    assertThat(driver.liveExtent())
        .isEqualTo(new LiveBytes.Extent(target.liveBytes(), target.liveBytes(), model.size(), model.size()));
  }

  @Test
  void slowWriteDelaysOnlyItsKeyAndTheNextPhaseContinues() {
    writer.append(0, PUT, key("a"), 20, 0);
    writer.append(2_000, GET, key("a"), 0, 0);
    writer.append(4_000, GET, key("a"), 0, 0);
    writer.append(6_000, GET, key("b"), 0, 0);
    writer.append(900_000, GET, key("b"), 0, 0);
    writer.append(910_000, GET, key("b"), 0, 0);
    Driver driver = loaded(target, 2);
    long startNanos = loop.nanos();
    List<String> starts = new ArrayList<>();
    target.delay = operation -> {
      starts.add(operation.index + "@" + (loop.nanos() - startNanos) / MILLI);
      return 50 * MILLI;
    };

    PhaseResult first = recorded(driver, 4);
    recorded(driver, 99);

    assertThat(starts).containsExactly("0@0", "3@3", "1@50", "2@50", "4@100", "5@105");
    assertThat(latency(first, LatencySeries.READ, LatencyPart.WAIT).copy().getMaxValue() / MILLI).isEqualTo(49);
    assertThat(first.totals().answeredInWindow()).as("responses after the last arrival are late").isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"recorded", "uniform", "closed"})
  void recordsExpireAtTheSamePositionAtAnyPace(String pace) {
    for (int i = 0; i < 2_000; i++) {
      writer.append(i * 100_000L, PUT, key("k" + i), 20, i == 0 ? 0 : 50_000);
    }
    Driver driver = loaded(target, 100);
    long[] ttls = new long[2_000];
    target.delay = operation -> {
      ttls[(int) operation.index] = operation.ttlMillis();
      return 16 * MILLI;
    };

    // Each runs 1,000 operations a second.
    loop.run(driver, pace.equals("closed") ? CLOSED : DrivenPhase.Run.forNanos(
        "run", 64, pace.equals("uniform") ? new Arrivals.Uniform(1_000) : driver.recordedArrivals(), 99 * SECOND));

    assertThat(ttls[0]).isZero();
    assertThat(ttls[1_000]).isBetween(490L, 500L);
    assertThat(ttls[1_500]).isEqualTo(TraceTtls.OUTLIVING_MILLIS);
    assertThat(driver.liveExtent().lowRecords()).isEqualTo(501);
    assertThat(driver.liveExtent().highRecords()).isBetween(501L, 520L);
  }

  @Test
  void eachPutReplacesTheTtl() {
    writer.preload(key("a"), 10);
    writer.append(0, PUT, key("a"), 20, 100);
    writer.append(1, PUT, key("b"), 30, 100);
    writer.append(2, PUT, key("b"), 40, 0);
    writer.append(1_000_000, GET, key("b"), 0, 0);
    Driver driver = loaded(target, 1);
    recorded(driver, 4);
    assertThat(driver.liveExtent()).isEqualTo(new LiveBytes.Extent(41, 41, 1, 1));
  }

  @Test
  void lostAndTruncatedValuesAreDetectedDespiteDeletes() {
    for (String name : List.of("lost", "truncated")) {
      writer.preload(key(name), 100);
      writer.append(0, GET, key(name), 0, 0);
      writer.append(0, TraceOperation.DELETE, key(name), 0, 0);
    }
    Driver driver = loaded(target, 1);
    target.records.remove("lost");
    target.records.computeIfPresent("truncated", (_, value) -> Arrays.copyOf(value, 96));
    PhaseResult.Totals totals = loop.run(driver, CLOSED).totals();
    assertThat(totals.missing()).isOne();
    assertThat(totals.wrongValues()).isOne();
  }

  @Test
  void writeBehindAnAbandonedOneHasNoEffect() {
    for (int i = 1; i <= 3; i++) {
      writer.append(i, PUT, key("a"), 10 * i, 0);
    }
    Driver driver = loaded(target, 1);
    target.delay = operation -> operation.index == 0 ? 99 * SECOND : MILLI;
    assertThat(recorded(driver, 2).totals().unfinished()).isEqualTo(2);
    assertThat(driver.liveExtent()).isEqualTo(new LiveBytes.Extent(0, 11, 0, 1));
    recorded(driver, 1);
    assertThat(driver.liveExtent()).isEqualTo(new LiveBytes.Extent(31, 31, 1, 1));
  }

  @ParameterizedTest
  @ValueSource(strings = {"closed", "uniform", "recorded"})
  void allocatesNothingPerOperation(String pace) {
    for (int i = 0; i < 60_000; i++) {
      boolean isPut = i % 3 == 0;
      writer.append(i, isPut ? PUT : GET, key("k" + i / 4 % 500), isPut ? i % 2_000 : 0, isPut ? 5 : 0);
    }
    var threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
    long[] allocated = new long[3];
    var store = new KeyValueTarget() {
      private final ArrayDeque<Operation> pending = new ArrayDeque<>();
      private OperationCompletion done = (_, _) -> { };
      private final Runnable respond = this::respondToFirst;

      private void respondToFirst() {
        done.onCompleted(pending.removeFirst(), OperationOutcome.OK);
      }

      @Override
      public void submit(Operation operation, OperationCompletion completion) {
        if (operation.index % 25_000 == 0) {
          allocated[(int) (operation.index / 25_000)] = threads.getCurrentThreadAllocatedBytes();
        }
        done = completion;
        pending.addLast(operation);
        loop.execute(respond);
      }
    };
    Driver driver = loaded(store, 1);
    loop.run(driver, pace.equals("closed") ? CLOSED : DrivenPhase.Run.forNanos(
        "run", 16, pace.equals("uniform") ? new Arrivals.Uniform(1_000_000) : driver.recordedArrivals(), SECOND));
    assertThat(allocated[2]).isPositive();
    assertThat(allocated[2] - allocated[1]).as("bytes for 25,000 operations").isBetween(0L, 25_000L);
  }
}
