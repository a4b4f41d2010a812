package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

@Tag("deep")
class SimCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {
    "--seeds 5..4", "--seeds x", "--seeds 1...2", "--seeds 99999999999999999999", "--seeds 1..9999999999999999999",
    "--seeds 1..1 --scenario rain", "--seeds 1..1 --engines nothing", "--seeds 1..1 --records 0",
    "--seeds 1..1 --faults pom.xml", "--seeds 1..1 --scenario any --faults no-such-file",
    "--seeds 1..1 --scenario any --faults pom.xml", "--seeds 1..1 --operations -1", "--seeds 1..1 --operations x", "",
    "--seeds 3..3 --scenario any --operations 5 --records 0", "--seeds 3 --scenario purge --records 5",
    "--replay pom.xml", "--replay no-such-file", "--replay pom.xml --seeds 1",
    "--seeds 1..2 --show", "--seeds 1 --show --twice", "--seeds 1 --show --engines bitcask,leveled"
  })
  void badInputIsOneLineAndStatusTwo(String options) {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true), ("sim " + options).strip().split(" ", -1));
    assertThat(status).as(told.toString()).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.toString().lines()).hasSize(1).allSatisfy(line -> assertThat(line).startsWith("rumbench: "));
  }

  @Test
  void aRunIsOneLine() {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true),
        "sim", "--seeds", "3..4", "--engines", "bitcask", "--records", "20", "--operations", "60");
    assertThat(status).as(told.toString()).isZero();
    assertThat(told.toString().lines()).hasSize(2).allSatisfy(line -> assertThat(line).contains(" trace "));
  }

  /// One line a seed in order, more where a promise is broken, and the sum.
  @Test
  void drawnScenariosArePrintedInOrderOfTheirSeeds() {
    StringWriter told = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true),
        "sim", "--seeds", "3..5", "--scenario", "any", "--engines", "bitcask", "--twice");
    assertThat(status).as(told.toString()).isZero();
    List<String> lines = told.toString().lines().toList();
    assertThat(lines.stream().filter(line -> line.startsWith("seed ")).map(line -> line.substring(0, 6)))
        .containsExactly("seed 3", "seed 4", "seed 5");
    assertThat(lines).last().asString().startsWith("3 seeds, ");
    assertThat(told.toString()).containsPattern("keys written once +\\d+ +3").contains("% of acknowledged writes");
    assertThat(lines).noneMatch(line -> line.contains("gave another run"));
  }

  /// The engine `stall` keeps nothing across a restart.
  @Test
  void aFailingSeedStoresAFileThatReplaysIt(@TempDir Path directory) {
    StringWriter told = new StringWriter();
    StringWriter again = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(told, true),
        "sim", "--seeds", "4", "--scenario", "any", "--engines", "stall", "--out", directory.toString());
    String file = told.toString().replaceFirst("(?s).*  replay ./rumbench sim --replay (\\S+)\\R.*", "$1");

    assertThat(status).as(told.toString()).isOne();
    assertThat(RumbenchCommand.execute(new PrintWriter(again, true), "sim", "--replay", file, "--out", directory.toString()))
        .isOne();
    assertThat(told.toString()).contains("BROKEN").startsWith(again.toString());
  }

  /// The story's steps are what the seed draws; that the replicas agree in the end is what they answer.
  @Test
  void aStoryTellsAnOutageAndARecovery() {
    for (int seed = 1; seed <= 5; seed++) {
      StringWriter told = new StringWriter();
      String[] arguments = {"sim", "--seeds", String.valueOf(seed), "--show", "--engines", "bitcask"};
      assertThat(RumbenchCommand.execute(new PrintWriter(told, true), arguments)).as(told.toString()).isZero();
      List<String> steps = told.toString().lines().filter(line -> !line.startsWith(" ")).toList();
      for (int i = 0; i < steps.size(); i++) {
        assertThat(steps.get(i)).startsWith(i + 1 + ". ");
      }
      assertThat(told.toString()).containsPattern("node \\d keeps a hint for node \\d")
          .containsPattern("node \\d replays \\d hints? to node \\d, \\w+: written")
          .contains("no running node keeps a hint");
      assertThat(told.toString().lines()).last().asString().endsWith("; the answers agree");
      StringWriter again = new StringWriter();
      RumbenchCommand.execute(new PrintWriter(again, true), arguments);
      assertThat(again).hasToString(told.toString());
    }
  }
}
