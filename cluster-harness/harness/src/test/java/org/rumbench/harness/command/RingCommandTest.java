package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

class RingCommandTest {
  private String output = "";

  private int ring(String arguments) {
    StringWriter text = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(text, true), ("ring " + arguments).strip().split(" ", -1));
    output = text.toString();
    return status;
  }

  /// Under modulo the old and the new owners are independent, so each new one is among the three old of six by half.
  @Test
  void aSixthNodeMovesASixthWhereModuloMovesHalf() {
    assertThat(ring("")).as(output).isZero();
    assertThat(output).containsPattern("rumbench +100.0 % +100.0 % +- +16.7 %")
        .containsPattern("random tokens .* 1[4-9]\\.\\d %\\R").containsPattern("modulo n .* (49|50)\\.\\d %\\R");
  }

  @Test
  void onlyThePartitionTableKeepsRacksApart() {
    assertThat(ring("2@East/a 1@east/b:2 2@west/a --replicas east=2,west=1 --leave 0")).as(output).isZero();
    assertThat(output.lines().filter(line -> line.contains(" 0.0 %"))).hasSize(2)
        .allMatch(line -> line.startsWith("  rumbench"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "2", "999999999", "3:0", "3@", "3 --leave 1", "--leave 9", "--replicas 0",
      "--replicas a=1,a=2", "--replicas west=2", "--virtual-nodes 0", "--virtual-nodes 9999", "--join 17"})
  void badInputIsOneLine(String arguments) {
    assertThat(ring(arguments)).as(output).isEqualTo(UserException.BAD_INPUT);
    assertThat(output.lines()).hasSize(1);
  }

  @Test
  void randomGroupsAreShownOrRefusedInOneLine() {
    Seeds.of(12).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      String group = Stream.generate(() -> List.of("@a", "/b", ":", ":2", ".5", "\n").get(random.nextInt(6)))
          .limit(2).collect(Collectors.joining("", "3", ""));
      int status = ring(group);
      assertThat(status).as("seed %d: %s", seed, output).isEqualTo(output.lines().count() == 1 ? 2 : 0);
    });
  }
}
