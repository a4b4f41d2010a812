package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.rumbench.harness.sim.ScenarioCase;
import org.rumbench.simulation.scenario.Coverage;
import org.rumbench.simulation.scenario.ScenarioFile;
import org.rumbench.simulation.scenario.ScenarioKind;

/// Runs many scenarios, prints them, and sums them up.
final class ScenarioSeeds {
  private final PrintWriter out;
  private final Path directory;
  private final long startNanos = System.nanoTime();
  private long seeds;
  private long broken;
  private final Coverage coverage = new Coverage();
  private double virtualSeconds;

  /// Failing scenarios are stored in `directory`.
  ScenarioSeeds(PrintWriter out, Path directory) {
    this.out = out;
    this.directory = directory;
  }

  /// Runs and prints them; returns whether all were good.
  boolean run(Stream<ScenarioCase> cases) {
    SeedRunner.run(cases.<Callable<ScenarioCase.Verdict>>map(each -> each::run).iterator(), this::tell);
    return broken == 0;
  }

  void printSummary() {
    if (seeds > 1) {
      coverage.lines().forEach(out::println);
    }
    out.println(String.format(Locale.ROOT,
        "%d seeds, %d with violations, %.1f virtual seconds per second, %d writes lost to timestamp order", seeds, broken,
        virtualSeconds * 1e9 / (System.nanoTime() - startNanos), coverage.count(Coverage.Event.LOST_TO_SKEW)));
    out.flush();
  }

  /// Whether the search met what its kind of scenario is for; prints what it missed.
  boolean checkCoverage(ScenarioKind kind, boolean hasAllDesigns) {
    List<String> missing = kind.missingFrom(coverage, seeds, hasAllDesigns);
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
    if (!verdict.isGood()) {
      store(verdict.of());
    }
    out.flush();
  }

  private void store(ScenarioCase failed) {
    String text = new ScenarioFile(failed.scenario(), failed.schedule()).text();
    Path file = directory.resolve(
        String.format(Locale.ROOT, "%s-%d-%08x.json", failed.design().name(), failed.scenario().seed(), text.hashCode()));
    try {
      Files.createDirectories(directory);
      Files.writeString(file, text);
      out.println("  replay ./rumbench sim --replay " + file + (failed.isTwice() ? " --twice" : ""));
    } catch (IOException e) {
      out.println("  " + file + " cannot be written (" + e.getClass().getSimpleName() + "); give --out DIR");
    }
  }
}
