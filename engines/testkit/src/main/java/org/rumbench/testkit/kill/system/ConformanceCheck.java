package org.rumbench.testkit.kill.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.Violation;
import org.rumbench.testkit.check.ScriptRun;
import org.rumbench.testkit.script.Operation;
import org.rumbench.testkit.script.Script;
import org.rumbench.testkit.script.ScriptRecipe;
import org.rumbench.testkit.store.TestStore;
import org.rumbench.testkit.store.system.Backend;
import org.rumbench.testkit.store.system.RealMachine;
import org.rumbench.testkit.stress.system.StressPlan;
import org.rumbench.testkit.stress.system.StressRun;

/// Checks a design on real files: one seeded script with reopenings against the model, reads beside a writer, and a
/// [KillCheck]. It runs in a JVM of its own, because native code may crash or hang.
public final class ConformanceCheck {
  private static final int CONCURRENT_BATCHES = 600;
  private static final long TIMEOUT_SECONDS = 3 * Life.PATIENCE_SECONDS;
  private static final String PASSED = "@passed ";

  private ConformanceCheck() {}

  /// Says in one line what has passed, or throws a [Violation]. `directory` must not exist; its parent must.
  public static String run(Design design, Path directory, long seed) throws IOException, InterruptedException {
    Process process =
        Life.start(ConformanceCheck.class, new LifeRequest(design, Backend.CHANNEL, directory, seed, 0, 0, 0));
    CompletableFuture<Boolean> isHanging =
        process.onExit().thenApply(_ -> false).completeOnTimeout(true, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    CompletableFuture<Void> _ = isHanging.thenRun(process.toHandle()::destroyForcibly);
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
    int status = process.waitFor();
    if (isHanging.join()) {
      throw new Violation("the check was not over after " + TIMEOUT_SECONDS + " s");
    }
    return output.lines().filter(line -> line.contains(PASSED)).findFirst()
        .map(line -> line.substring(line.indexOf(PASSED) + PASSED.length()))
        .orElseThrow(() -> new Violation(output.isEmpty() ? "the process ended with status " + status : output));
  }

  /// Arguments: a [LifeRequest].
  public static void main(String[] arguments) throws IOException, InterruptedException {
    LifeRequest request = LifeRequest.parse(List.of(arguments));
    try {
      System.out.println(PASSED + againstModel(request) + "; " + underKills(request));
    } catch (Violation | RuntimeException failure) {
      System.out.println(failure.getMessage());
    }
    // A store that has failed is still open.
    Runtime.getRuntime().halt(0);
  }

  private static String againstModel(LifeRequest request) {
    Design design = request.design();
    boolean hasBatches = design.factory().hasAtomicBatches();
    Script drawn = ScriptRecipe.MODEL.script(request.seed(), design.factory().capabilities());
    Script script = hasBatches ? drawn : withoutIsolation(drawn);
    new ScriptRun(script, new TestStore(design, new RealMachine(request.directory().resolve("script")))).run();
    if (design.factory().listsEntries()) {
      StressPlan plan = StressPlan.of(request.seed()).withBatches(CONCURRENT_BATCHES);
      Path directory = request.directory().resolve("concurrent");
      StressRun.run(design, hasBatches ? plan : plan.withSingleKeys(), directory).violations().stream().findFirst()
          .ifPresent(first -> {
            throw new Violation("beside concurrent writes: " + first);
          });
    }
    return String.format(Locale.ROOT, "%,d operations agree with the model", script.operations().size());
  }

  /// A design without atomic batches takes one record at a time, and later writes may show in its cursors.
  private static Script withoutIsolation(Script script) {
    return script.withOperations(script.operations().stream().<Operation>flatMap(operation -> switch (operation) {
      case Operation.Write write ->
          write.edits().stream().map(edit -> new Operation.Write(List.of(edit), write.durability(), write.isAwaited()));
      case Operation.OpenCursor open -> Stream.of(open, new Operation.ReadCursor(open.slot()));
      default -> Stream.of(operation);
    }).toList());
  }

  private static String underKills(LifeRequest request) throws IOException, InterruptedException {
    try {
      KillReport kills = new KillCheck(request.design(), request.directory()).run(request.seed());
      return String.format(Locale.ROOT, "%d kills lost none of %,d writes", kills.lives(), kills.batches());
    } catch (Violation violation) {
      // Its own message describes the store at length.
      Throwable cause = Objects.requireNonNullElse(violation.getCause(), violation);
      throw new Violation("after kill -9: " + cause.getMessage());
    }
  }
}
