package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

class CrashCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {
    "--engine leveled --seeds 5..4", "--engine nothing --seeds 1..1", "--seeds 1..1",
    "--engine leveled --seeds 1..1 --outcomes 0", "--engine leveled --seeds 1..1 --operations -1",
    "--engine leveled --seeds 1..2 --cut 1 --outcome 1", "--engine leveled --seeds 1 --cut 1",
    "--engine leveled --seeds 1 --set nothing=1"
  })
  void badInputIsOneLineAndStatusTwo(String options) {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true), ("crash " + options).split(" ", -1));
    assertThat(status).as(told.toString()).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.toString().lines()).hasSize(1).allSatisfy(line -> assertThat(line).startsWith("rumbench: "));
  }

  @Test
  void aRunTellsWindowsAndCounts() {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true),
        "crash", "--engine", "bitcask", "--seeds", "1", "--outcomes", "1", "--operations", "30");
    assertThat(status).as(told.toString()).isZero();
    assertThat(told.toString()).contains("recovery", " distinct, 0 violations", "outcomes per CPU second");
  }

  /// Without the mechanism, the same script makes other storage calls.
  ///
  /// Nightly, because it checks the reach of the search, as the mutants do. `aRunTellsWindowsAndCounts` runs the
  /// command.
  @ParameterizedTest
  @CsvSource({
    "leveled, manifestBytes=4m", "two-component, manifestBytes=4m", "wisckey, manifestBytes=4m",
    "wisckey, relocateInCompaction=false", "wisckey, verifyDeadSegments=true"
  })
  @Tag("nightly")
  void anEvenSeedReachesWhatTheMiniatureDoesNot(String engine, String without) {
    String options = "crash --engine " + engine + " --seeds 6 --outcomes 1";

    assertThat(counts(options)).isNotEqualTo(counts(options + " --set engine." + engine + "." + without));
  }

  private static List<String> counts(String command) {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true), command.split(" ", -1));
    assertThat(status).as(told.toString()).isZero();
    return told.toString().lines().filter(line -> !line.contains("CPU")).toList();
  }

  @Test
  void oneOutcomeIsTriedAgain() {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true),
        "crash", "--engine", "leveled", "--seeds", "1", "--operations", "30", "--cut", "40", "--outcome", "0");
    assertThat(status).as(told.toString()).isZero();
    assertThat(told.toString()).contains("leveled: 1 cuts, 1 outcomes, 1 distinct, 0 violations");
  }
}
