package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
import org.rumbench.harness.sim.ScenarioCase;
import org.rumbench.simulation.scenario.Coverage;
import org.rumbench.simulation.scenario.ScenarioKind;

/// Runs a drawn scenario for each of many seeds, prints them, and sums them up.
final class ScenarioSeeds {
  private final PrintWriter out;
  private long seeds;
  private long broken;
  private final Coverage coverage = new Coverage();
  private double virtualSeconds;

  ScenarioSeeds(PrintWriter out) {
    this.out = out;
  }

  /// Runs all of `range`; returns how many broke a promise.
  long run(SeedRange range, LongFunction<ScenarioCase> cases) {
    long startNanos = System.nanoTime();
    SeedRunner.run(range.map(seed -> cases.apply(seed)::run), this::tell);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    if (seeds > 1) {
      coverage.lines().forEach(out::println);
    }
    out.println(String.format(Locale.ROOT,
        "%d seeds, %d with violations, %.1f virtual seconds per second, %d writes lost to timestamp order", seeds, broken,
        virtualSeconds / seconds, coverage.count(Coverage.Event.LOST_TO_SKEW)));
    out.flush();
    return broken;
  }

  /// Whether the search met what its kind of scenario is for; prints what it missed.
  boolean checkCoverage(ScenarioKind kind) {
    List<String> missing = kind.missingFrom(coverage, seeds);
    missing.forEach(event -> out.println("BROKEN coverage: no " + event + " in " + seeds + " seeds"));
    out.flush();
    return missing.isEmpty();
  }

  private void tell(ScenarioCase.Verdict verdict) {
    seeds++;
    broken += verdict.isGood() ? 0 : 1;
    coverage.addAll(verdict.coverage());
    virtualSeconds += verdict.virtualNanos() / 1e9;
    verdict.lines().forEach(out::println);
    out.flush();
  }
}
