package org.rumbench.microbench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.rumbench.result.RunStore;
import org.rumbench.result.micro.MicroRun;

class MainTest {
  /// A benchmark with another collector is to run with that one.
  @Test
  void theForkGetsTheGivenJvmArgumentsBesideTheRequiredOnes() throws CommandLineOptionException {
    CommandLineOptions given =
        new CommandLineOptions("Ledger", "-jvmArgsAppend", "-Xmx77m -XX:+UseZGC", "-jvmArgsPrepend", "-Xms9m");
    Collection<String> appended = Main.options(given, true, null).getJvmArgsAppend().get();
    assertThat(appended).contains("--enable-native-access=ALL-UNNAMED", "-Xmx77m", "-XX:+UseZGC");
    assertThat(Main.options(given, true, null).getJvmArgsPrepend().get()).containsExactly("-Xms9m");
    assertThat(Main.options(new CommandLineOptions("Ledger"), false, null).getJvmArgsAppend().get())
        .doesNotContain("-Xmx77m");
  }

  @Test
  void jvmArgumentsAreRedactedInTheCommandLine() {
    assertThat(Main.redacted("Ledger", "-jvmArgs", "-Xmx1g -Da=x", "--jvmArgsApp=-Db=y", "-p", "records=7"))
        .isEqualTo("Ledger -jvmArgs -Xmx1g -Da=REDACTED --jvmArgsApp=-Db=REDACTED -p records=7");
  }

  @Test
  void quickRunsUseSmallStoresUnlessTheirSizeIsGiven() throws CommandLineOptionException {
    assertThat(Main.options(new CommandLineOptions("Bare"), true, null).getParameter("records").get())
        .containsExactly("50000");
    assertThat(Main.options(new CommandLineOptions("Bare", "-p", "records=7"), true, null).getParameter("records").get())
        .containsExactly("7");
    assertThat(Main.options(new CommandLineOptions("Bare"), false, null).getParameter("records").hasValue()).isFalse();
  }

  /// Goal: a profile shows the benchmark at work, and no threads that wait. Method: a design that does nearly nothing,
  /// so that reads of files and processes would be most of it.
  @Test
  @Tag("deep")
  void aProfiledBenchmarkHasAFlameGraphOfItsMeasuredIterationsAndNoSecret(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("micro");
    assertThat(Main.run("EngineBenchmark.absent", "-p", "design=memory", "-p", "records=1000", "-f", "1", "-wi", "0",
        "-i", "1", "-r", "1s", "--profile", "--out", out.toString(), "-jvmArgsAppend", "-Xmx99m -Da=made-up-secret",
        "-jvmArgsPrepend=-Db=made-up-secret")).isZero();
    try (Stream<Path> files = Files.walk(out)) {
      assertThat(files.filter(Files::isRegularFile)).allSatisfy(
          file -> assertThat(file).content(StandardCharsets.ISO_8859_1).doesNotContain("made-up-secret"));
    }
    MicroRun run = MicroRun.load(out);
    assertThat(run.allowsComparison()).isFalse();
    assertThat(run.undrawn()).isEmpty();
    assertThat(run.recordings()).singleElement().satisfies(page -> assertThat(out.resolve(page))
        .content(StandardCharsets.UTF_8).contains(">EngineBenchmark.absent-").contains("jmhTest")
        .doesNotContain("waitForProcessExit"));
  }

  @Test
  void whoeverChoosesAProfilerOfJmhsHasASlowerRunToo() throws CommandLineOptionException {
    assertThat(Main.isSlowedDown(Main.options(new CommandLineOptions("Ledger", "-prof", "jfr"), true, null))).isTrue();
    assertThat(Main.isSlowedDown(Main.options(new CommandLineOptions("Ledger", "-prof", "gc"), true, null))).isFalse();
  }

  /// Goal: a benchmark without a score is no success. Method: one of a design that exists, one of a design that does not.
  @Test
  @Tag("deep")
  void aFailedBenchmarkFailsTheCommandAndIsNamedBesideTheScores(@TempDir Path directory) throws IOException {
    Path out = directory.resolve("micro");
    assertThat(Main.run("EngineBenchmark.absent", "-p", "design=memory,lost", "-wi", "0", "-i", "1", "-r", "50ms",
        "--out", out.toString())).isEqualTo(1);
    MicroRun run = MicroRun.load(out);
    assertThat(run.results()).singleElement().satisfies(result -> assertThat(result.parameters()).containsValue("memory"));
    assertThat(run.failures()).singleElement().asString().contains("EngineBenchmark.absent").contains("design=lost");
    assertThat(out.resolve(RunStore.REPORT_FILE)).content(StandardCharsets.UTF_8).contains("design=lost");

    Path none = directory.resolve("none");
    assertThat(Main.run("EngineBenchmark.absent", "-p", "design=lost", "--out", none.toString())).isEqualTo(1);
    assertThat(none).doesNotExist();
    assertThat(Main.run("NoSuchBenchmark", "--out", none.toString())).isEqualTo(2);
  }
}
