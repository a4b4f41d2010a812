package org.rumbench.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Seeds;

/// Clients that continue one driver, interleaved in virtual time by seeded delays.
@Tag("deep")
final class ThreadReadsTest extends DriverFixture {
  private static final int CLIENTS = 16;
  private static final int OPERATIONS = 8_000;

  private final List<Driver> clients = new ArrayList<>();

  private void start(WorkloadSpec spec, IntFunction<KeyValueTarget> ports) {
    SplittableRandom random = new SplittableRandom(Seeds.one(123));
    // Some requests take so long that the clients drift far apart.
    target.delay = _ -> random.nextInt(100) == 0 ? 50 * MILLI : random.nextLong(MILLI);
    Driver single = driver(spec);
    run(List.of(single), new DrivenPhase.Load("load", 1));
    run(List.of(single), DrivenPhase.Max.forOperations("warm", 1, 500));
    IntStream.range(0, CLIENTS).forEach(i -> clients.add(single.continuedBy(i, CLIENTS, ports.apply(i), loop)));
  }

  private PhaseResult runClients() {
    return run(clients, DrivenPhase.Max.forOperations("max", 1, OPERATIONS));
  }

  private PhaseResult run(List<Driver> drivers, DrivenPhase phase) {
    List<PhaseResult> results = new ArrayList<>();
    PhaseListener listener = new PhaseListener() {
      @Override
      public void onEnded(PhaseResult result) {
        results.add(result);
      }
    };
    drivers.stream().map(driver -> driver.start(phase, listener)).toList().forEach(loop::runUntil);
    return PhaseResult.merge(results);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "d", "e", "f", "delete"})
  void aCorrectStorePassesAndHoldsExactlyTheLiveRecords(String workload) {
    start(spec(workload), _ -> target);

    PhaseResult result = runClients();

    assertThat(target.mostInFlight).isEqualTo(CLIENTS);
    assertThat(result.staleness().stale()).isZero();
    assertThat(result.totals().wrongValues() + result.totals().missing() + result.failed().count()).isZero();
    assertThat(result.count(OperationOutcome.EARLY)).isZero();
    assertThat(result.count(OperationType.DELETE, OperationOutcome.NOT_FOUND)).isZero();
    assertThat(live.extent().lowBytes()).isEqualTo(target.liveBytes());
    assertThat(result.staleness().reads()).isGreaterThanOrEqualTo(workload.equals("e") ? 0 : OPERATIONS / 8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"point", "range"})
  void clientsDeleteEachBatchOnce(String method) {
    start(QueueAccessTest.queue("deleteproportion=0.04 deletemethod=" + method), _ -> target);
    int before = target.records.size();

    PhaseResult result = runClients();

    long deleted = 10 * result.count(OperationType.DELETE, OperationOutcome.OK);
    long inserted = result.count(OperationType.INSERT, OperationOutcome.OK);
    assertThat(target.records).hasSize(Math.toIntExact(before + inserted - deleted));
    assertThat(result.staleness().stale() + result.totals().missing()).isZero();
    assertThat(live.extent().lowBytes()).isEqualTo(target.liveBytes());
  }

  @Test
  void insertsLeaveNoGapWhenTheMixChanges() {
    start(spec("d"), _ -> target);
    OperationMix workload = spec("d").mix();
    int loaded = target.records.size();
    long inserts = 0;

    for (OperationMix mix : List.of(workload, spec("c").mix(), workload)) {
      clients.forEach(client -> client.setMix(mix));
      PhaseResult result = runClients();
      assertThat(result.count(OperationType.INSERT, OperationOutcome.OK) > 0).isEqualTo(mix.insert() > 0);
      assertThat(result.count(OperationOutcome.NOT_FOUND)).isZero();
      inserts += result.count(OperationType.INSERT, OperationOutcome.OK);
    }

    assertThat(target.records).hasSize(Math.toIntExact(loaded + inserts));
    assertThat(IntStream.range(0, target.records.size())).allMatch(live::isSurelyLive);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "f", "delete"})
  void aCacheThatMissesTheWritesOfOtherClientsIsStale(String workload) {
    start(spec(workload), _ -> cachingPort(new HashMap<>()));

    assertThat(runClients().staleness().stale()).isPositive();
  }

  @Test
  void aValueFromBeforeTheClientsBeganIsStale() {
    Map<String, byte[]> loaded = new HashMap<>();
    target.mischief = (operation, outcome) -> {
      if (operation.index >= 0 && loaded.isEmpty()) {
        loaded.putAll(target.records);
      }
      return outcome;
    };
    start(spec("a"), _ -> cachingPort(loaded));
    clients.forEach(client -> client.setMix(spec("c").mix()));

    assertThat(runClients().staleness().stale()).isPositive();
  }

  @Test
  void aLostRecordIsMissingAlthoughOthersAreDeleted() {
    start(spec("delete"), _ -> target);
    target.records.clear();

    assertThat(runClients().totals().missing()).isPositive();
  }

  /// Serves gets from `cache`, which only this port's writes invalidate.
  private KeyValueTarget cachingPort(Map<String, byte[]> cache) {
    return (operation, completion) -> {
      String key = operation.key().getStringWithoutLengthAscii(0, operation.keyLength());
      byte[] cached = operation.request() == Request.GET ? cache.computeIfAbsent(key, target.records::get) : null;
      if (cached == null) {
        cache.remove(key);
        target.submit(operation, completion);
      } else {
        operation.setValue(new UnsafeBuffer(cached), 0, cached.length);
        loop.after(MILLI, () -> completion.onCompleted(operation, OperationOutcome.OK));
      }
    };
  }
}
