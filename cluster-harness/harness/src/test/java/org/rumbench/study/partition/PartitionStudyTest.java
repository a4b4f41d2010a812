package org.rumbench.study.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.report.ReportPage;
import org.rumbench.result.Agreement;
import org.rumbench.result.Cell;
import org.rumbench.result.Conflicts;
import org.rumbench.result.Experiment;
import org.rumbench.result.FaultOutcome;
import org.rumbench.result.Goal;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;
import org.rumbench.result.OperationCount;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunRecord;
import org.rumbench.result.RunStore;
import org.rumbench.result.Split;
import org.rumbench.result.SplitSide;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// What the page says of a split network is what its record has, for whatever cluster and workload.
class PartitionStudyTest {
  private static final Conflicts NOTHING = new Conflicts(0, 0, 0, 0, 0, 0, 0);
  private static final OperationCount READS = count("READ", 1_000, 0);

  private final List<Cell> cells = new ArrayList<>();
  @SuppressWarnings("NullAway.Init") // before each test
  private StoredRun stored;

  @BeforeEach
  void invent(@TempDir Path directory) throws IOException {
    stored = RunFixture.write(new RunStore(directory), RunFixture.Plan.small());
  }

  private static OperationCount count(String type, long ok, long unavailable) {
    return new OperationCount(type, ok, 0, unavailable, 0, 0, 0, 0);
  }

  private static SplitSide side(List<String> nodes, OperationCount... operations) {
    return new SplitSide(nodes, List.of(operations), 0, 0, 0);
  }

  private static List<String> others(int nodes) {
    return IntStream.range(0, nodes - 1).mapToObj(id -> "node-" + id).toList();
  }

  /// Adds a point at which the last of so many nodes was cut off; both sides are asked the same.
  private void add(String point, int nodes, Conflicts conflicts, long differing, OperationCount... operations) {
    add(point, conflicts, differing,
        side(others(nodes), operations), side(List.of("node-" + (nodes - 1)), operations));
  }

  private void add(String point, Conflicts conflicts, long differing, SplitSide... sides) {
    cells.add(RunFixture.withFaults(stored.record().cells().getFirst(),
        new TreeMap<>(Map.of(Goal.POINT, point)), new FaultOutcome(
        List.of(), new Agreement(500, differing, List.of(), 0), new Split("cut", List.of(sides), conflicts))));
  }

  private String html() {
    RunRecord run = stored.record();
    Experiment experiment =
        new Experiment("cut", "", "", run.experiment().designs(), List.of(Goal.POINT), 3, null, null, null, null, "");
    StoredRun changed = Studies.complete(new StoredRun(stored.directory(),
        new RunRecord(1, run.id(), run.provenance(), experiment, run.floor(), cells, ""), stored.timeline()));
    try {
      String page = ReportPage.render(changed, Studies.views(changed));
      return Stream.of("answer", "study-partition").map(id -> page.indexOf("id=\"" + id + "\""))
          .map(start -> page.substring(start, page.indexOf("</section>", start))).collect(Collectors.joining());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void nodesOfAnotherClusterHaveATableOfTheirOwn() {
    add("three", 3, NOTHING, 0, count("UPDATE", 1_000, 0));
    add("five", 5, NOTHING, 0, count("UPDATE", 0, 1_000));
    assertThat(html())
        .contains("While node-2 was partitioned from node-0 and node-1, clients could write on both sides (three).")
        .contains("While node-4 was partitioned from the 4 other nodes, clients could write on neither side (five).")
        .contains("Main side: node-0 and node-1;", "Main side: the 4 other nodes;");
  }

  @Test
  void whereNobodyWritesReadsTell() {
    add("a", 3, NOTHING, 0, READS);
    add("b", 3, NOTHING, 0, READS, count("UPDATE", 0, 1_000));
    assertThat(html()).contains("clients could read on both sides (a); they could write on neither side (b).");
  }

  @Test
  void aSideThatAnswersSomeIsSaidToGoOnPartly() {
    add("half", 3, NOTHING, 0, count("UPDATE", 600, 400));
    add("one", NOTHING, 0, side(others(3), count("UPDATE", 990, 10)),
        side(List.of("node-2"), count("UPDATE", 100, 900)));
    add("few", NOTHING, 0, side(others(3), count("UPDATE", 990, 10)),
        side(List.of("node-2"), count("UPDATE", 40, 960)));
    assertThat(html()).contains("clients could write partly on both sides (half), on the side of node-0 and node-1 and "
        + "partly on that of node-2 (one), on the side of node-0 and node-1 alone (few).");
  }

  @Test
  void whatIsMostlyNotJudgedIsNotSaidToBeNothing() {
    add("a", 3, new Conflicts(490, 1, 0, 1, 0, 0, 488), 0, count("UPDATE", 1_000, 0));
    String html = html();
    assertThat(html)
        .contains("a: 488 keys unchecked: also written outside the partition, deleted, or with fields under 16 bytes.")
        .contains("Unchecked keys<td>488")
        .doesNotContain("Lost writes", "Missing writes", "Keys with siblings")
        .doesNotContain("acknowledged write lost");
  }

  @Test
  void writesThatMayHaveTakenEffectAreNotSaidToBeRefused() {
    OperationCount writes = new OperationCount("UPDATE", 0, 0, 800, 0, 200, 0, 0);
    add("a", NOTHING, 0, new SplitSide(others(3), List.of(writes), 200, 0, 0),
        new SplitSide(List.of("node-2"), List.of(writes), 200, 0, 0));
    assertThat(html())
        .contains("Successful writes, main side, %<td class=\"bad\">0", "Unknown outcome, main side, %<td>20");
  }

  @Test
  void eachPointHasItsOwnEnd() {
    add("a", 3, new Conflicts(400, 0, 0, 0, 2, 1, 0), 0, count("UPDATE", 1_000, 0));
    add("b", 3, new Conflicts(400, 328, 0, 328, 0, 0, 0), 0, count("UPDATE", 1_000, 0));
    add("c", 3, new Conflicts(400, 328, 0, 0, 0, 0, 0), 488, count("UPDATE", 1_000, 0));
    assertThat(html())
        .contains("a: 2 acknowledged writes overtaken by failed writes of the other side; a: 1 acknowledged write "
            + "missing; b: 328 acknowledged writes lost; c: 488 keys with diverged replicas.")
        .doesNotContain("All replicas converged")
        .contains("<td class=\"bad\">488");
  }

  /// Two of three repeats were well; in the third, acknowledged writes are gone and replicas differ.
  @Test
  void whatIsMissingInOneRepeatIsTold() {
    add("a", 3, new Conflicts(400, 0, 0, 0, 0, 0, 0), 0, count("UPDATE", 1_000, 0));
    add("a", 3, new Conflicts(400, 0, 0, 0, 0, 7, 0), 9, count("UPDATE", 1_000, 0));
    add("a", 3, new Conflicts(400, 0, 0, 0, 0, 0, 0), 0, count("UPDATE", 1_000, 0));
    assertThat(html()).contains("7 acknowledged writes missing").doesNotContain("All replicas converged");
  }

  /// All writes of node-2 outlasted the split, so that none was counted there.
  @Test
  void aSideWithoutCountedWritesIsNotSaidToRefuseThem() {
    add("a", NOTHING, 0, side(others(3), count("UPDATE", 1_000, 0)), side(List.of("node-2"), READS));
    assertThat(html()).doesNotContain("on the side of node-0 and node-1 alone");
  }

  @Test
  void wholeNumbersKeepTheirWarning() {
    add("a", 3, NOTHING, 0, READS);
    cells.replaceAll(cell -> cell.withMarks(List.of(new Mark(MarkKind.DISTURBED, "busy"))));
    assertThat(html()).contains("Successful reads, main side, %<td class=\"grey\">100*", "Lost writes<td>0<");
  }
}
