package org.rumbench.microbench;

import java.io.File;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.profile.ExternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;
import org.rumbench.harness.cell.Disturbance;
import org.rumbench.harness.machine.ProcessMeter;

/// Gives a fork the result `disturbed` if other processes kept the machine busy. It watches from outside the fork.
public final class OtherLoad implements ExternalProfiler {
  static final String DISTURBED = "disturbed";

  private @Nullable ProcessMeter meter;
  private long startNanos;

  /// For JMH.
  public OtherLoad() {}

  @Override
  public void beforeTrial(BenchmarkParams benchmark) {
    meter = new ProcessMeter();
    startNanos = System.nanoTime();
  }

  @Override
  public Collection<? extends Result<?>> afterTrial(BenchmarkResult fork, long pid, File out, File err) {
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return meter != null && Disturbance.exceedsWriteback(meter.take(null, true), seconds)
        ? List.of(new ScalarResult(DISTURBED, 1, "forks", AggregationPolicy.SUM))
        : List.of();
  }

  @Override
  public Collection<String> addJVMInvokeOptions(BenchmarkParams benchmark) {
    return List.of();
  }

  @Override
  public Collection<String> addJVMOptions(BenchmarkParams benchmark) {
    return List.of();
  }

  @Override
  public boolean allowPrintOut() {
    return true;
  }

  @Override
  public boolean allowPrintErr() {
    return true;
  }

  @Override
  public String getDescription() {
    return "CPU use of other processes";
  }
}
