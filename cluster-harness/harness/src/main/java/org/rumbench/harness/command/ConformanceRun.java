package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.Violation;
import org.rumbench.testkit.kill.system.ConformanceCheck;
import org.rumbench.testkit.kill.system.KillCheck;

/// `crash` for an external engine, which no simulated disk can cut: a model check and `kill -9` on real files. Odd
/// seeds run it bare, and even ones as a replica if it can be one.
final class ConformanceRun {
  private static final String CRASH = "Problematic frame:";

  private final Design bare;
  private final PrintWriter out;
  private Design replica;

  /// Refuses options or a library that do not fit.
  ConformanceRun(EngineFactory factory, Map<String, String> options, PrintWriter out) {
    this.out = out;
    try {
      this.bare = KillCheck.sized(factory).with(options);
      factory.checkOptions(bare.engineOptions());
      var _ = factory.effectiveOptions(bare.engineOptions());
    } catch (IllegalArgumentException e) {
      throw new UserException("--set: " + e.getMessage());
    }
    this.replica = new Design(factory.forReplica(), bare.options());
    try {
      var _ = replica.factory().effectiveOptions(bare.engineOptions());
    } catch (IllegalArgumentException e) {
      out.println("notice: not checked as a replica: " + e.getMessage());
      this.replica = bare;
    }
    if (!factory.listsEntries()) {
      out.println("notice: without an iterator, reads are not checked beside concurrent writes");
    }
  }

  /// Runs the seeds in subdirectories of `directory`, up to the first violation, and returns whether there was none.
  /// `replay` is the command without its seeds.
  boolean run(SeedRange seeds, Path directory, String replay) throws IOException, InterruptedException {
    for (long index = 0; index < seeds.count(); index++) {
      long seed = seeds.first() + index;
      try {
        run(seed, Files.createTempDirectory(directory, "seed-" + seed + "-"));
      } catch (Violation violation) {
        out.println("  BROKEN seed " + seed + ": " + summary(String.valueOf(violation.getMessage())));
        out.println("  replay " + replay + " --seeds " + seed);
        out.flush();
        return false;
      }
    }
    out.println("passed: 0 violations; power loss is not tested");
    out.flush();
    return true;
  }

  private void run(long seed, Path directory) throws IOException, InterruptedException {
    Design design = Math.floorMod(seed, 2) == 0 ? replica : bare;
    String passed = ConformanceCheck.run(design, directory.resolve("stores"), seed);
    out.println("seed " + seed + ", " + (design.can(Capability.VERSIONED) ? "replica" : "bare") + ": " + passed);
    out.flush();
  }

  /// The cause in the output of a process, without the stack trace or the JVM's report of a crash.
  private static String summary(String message) {
    List<String> lines = message.lines().filter(line -> !line.startsWith("\t")).toList();
    for (int i = 0; i + 1 < lines.size(); i++) {
      if (lines.get(i).endsWith(CRASH)) {
        return "native code crashed in " + lines.get(i + 1).replaceFirst("^# +\\S+ +", "").strip();
      }
    }
    return String.join(" ", lines).replaceFirst("the process ended by itself.*?Violation: ", "");
  }
}
