package org.rumbench.harness.plan.workload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.runtime.Entropy;
import org.rumbench.workload.DrivenPhase;
import org.rumbench.workload.Driver;
import org.rumbench.workload.DriverSettings;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.LiveBytes;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationCompletion;
import org.rumbench.workload.OperationMix;
import org.rumbench.workload.OperationOutcome;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.PhaseListener;
import org.rumbench.workload.Request;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.system.PreciseLoop;

/// A store in a map that records what a driver issues.
final class RecordingTarget implements KeyValueTarget {
  /// `wasLive` tells whether the store had the key.
  record Issued(OperationType type, String key, boolean wasLive, int scanLength) {}

  private final Map<String, byte[]> records = new HashMap<>();
  private final List<Issued> issued = new ArrayList<>();
  private final PreciseLoop loop = new PreciseLoop();
  private final Driver driver;

  /// For a workload whose updates are blind.
  RecordingTarget(WorkloadSpec spec, long seed) {
    driver = new Driver(spec, Entropy.of(seed), this, loop, DriverSettings.defaults(), new LiveBytes(spec.records()));
  }

  List<Issued> load() {
    return run(new DrivenPhase.Load("load", 1));
  }

  List<Issued> run(OperationMix mix, long operations) {
    driver.setMix(mix);
    return run(DrivenPhase.Max.forOperations("max", 1, operations));
  }

  private List<Issued> run(DrivenPhase phase) {
    issued.clear();
    loop.run(driver, phase, PhaseListener.NONE);
    return List.copyOf(issued);
  }

  double liveBytes() {
    return records.entrySet().stream().mapToDouble(each -> each.getKey().length() + each.getValue().length).sum();
  }

  /// The fraction of the stored values' bytes that are zeros.
  double zeroShare() {
    return records.values().stream().flatMapToInt(value -> IntStream.range(0, value.length).map(i -> value[i]))
        .map(each -> each == 0 ? 1 : 0).average().orElseThrow();
  }

  @Override
  public void submit(Operation operation, OperationCompletion completion) {
    String key = operation.key().getStringWithoutLengthAscii(0, operation.keyLength());
    byte[] stored = records.get(key);
    issued.add(new Issued(operation.type(), key, stored != null, operation.scanLimit()));
    if (operation.request() == Request.PUT) {
      byte[] value = new byte[operation.valueLength()];
      operation.value().getBytes(0, value);
      records.put(key, value);
    } else if (operation.request() == Request.DELETE) {
      records.remove(key);
    } else if (stored != null) {
      operation.setValue(new UnsafeBuffer(stored), 0, stored.length);
    }
    boolean isAbsent = operation.request() == Request.GET && stored == null;
    completion.onCompleted(operation, isAbsent ? OperationOutcome.NOT_FOUND : OperationOutcome.OK);
  }
}
