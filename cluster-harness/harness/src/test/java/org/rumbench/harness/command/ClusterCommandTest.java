package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.UserException;

/// Goal: the prompt tells what the nodes really do, through the command line, and what it does not understand in one
/// line.
@Tag("deep")
class ClusterCommandTest {
  private static final Pattern OWNERS = Pattern.compile("a belongs to nodes (\\d), (\\d) and (\\d)");

  @TempDir private Path directory;

  private String told = "";

  /// Does `text` as a file; returns the exit status.
  private int cluster(String options, String text) throws IOException {
    Path file = Files.writeString(directory.resolve("lines.txt"), text);
    return execute(Stream.concat(Stream.of("cluster", file.toString()), words(options)).toArray(String[]::new));
  }

  private static Stream<String> words(String options) {
    return Arrays.stream(options.split(" ", -1)).filter(word -> !word.isEmpty());
  }

  private int execute(String... arguments) {
    StringWriter text = new StringWriter();
    int status = RumbenchCommand.execute(new PrintWriter(text, true), arguments);
    told = text.toString();
    return status;
  }

  /// What was told of the line that holds `typed`.
  private List<String> answer(String typed) {
    return told.lines().dropWhile(line -> !line.endsWith("s> " + typed)).skip(1)
        .takeWhile(line -> !line.contains("s> ")).toList();
  }

  /// The nodes that key `a` belongs to, of so many.
  private List<String> owners(int nodes) throws IOException {
    assertThat(cluster("--nodes " + nodes, "get a")).as(told).isZero();
    Matcher matcher = OWNERS.matcher(told);
    assertThat(matcher.find()).as(told).isTrue();
    return List.of(matcher.group(1), matcher.group(2), matcher.group(3));
  }

  @Test
  void putAndGetSayWhoWasAskedAndWhatEachAnswered() throws IOException {
    assertThat(cluster("", "put a 1\nget a\ndelete a\nget a\n")).as(told).isZero();
    assertThat(answer("put a 1")).filteredOn(line -> line.endsWith("has written it")
        || line.endsWith("has written it; that makes a quorum of 2")).hasSize(3);
    assertThat(answer("put a 1")).filteredOn(line -> line.contains("a quorum of 2")).hasSize(1);
    assertThat(answer("put a 1")).last().asString().startsWith("a is written after ");
    assertThat(answer("get a")).filteredOn(line -> line.contains("has 1, version 0.0")).hasSize(2);
    assertThat(answer("get a")).last().asString().startsWith("a is 1, read after ").endsWith("the answers agree");
    assertThat(told.lines()).last().asString().startsWith("a has no value, read after ");
  }

  /// Times apart, which may change with the bytes that are sent.
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      prompt.md | 3 nodes with engine leveled are up; N=3 R=2 W=2 | --nodes 3
      prompt.md | 5 nodes with engine leveled are up; N=3 R=2 W=2 |
      prompt.md | 3 nodes with engine leveled are up; N=3 R=1 W=1 | \
      --nodes 3 --read-quorum 1 --write-quorum 1 --versions dotted-version-vectors
      """)
  void theStoriesOnThePageAreWhatHappens(String file, String firstWords, @Nullable String options) throws IOException {
    String page = Files.readString(Path.of("../../docs", file));
    int begin = page.indexOf(firstWords);
    String story = page.substring(begin, page.indexOf("```", begin));
    String typed = story.lines().filter(line -> line.contains(" s> ")).map(line -> line.split(" s> ", 2)[1] + "\n")
        .collect(Collectors.joining());
    assertThat(cluster(options == null ? "" : options, typed)).isZero();
    assertThat(withoutTimes(told)).isEqualTo(withoutTimes(story));
  }

  private static String withoutTimes(String text) {
    return text.replaceAll(" *[0-9.]+ ms", " ms").strip();
  }

  @Test
  void aContextThatNoGetHasShownIsAMistake() throws IOException {
    assertThat(cluster("--versions vector-clocks", "put a 1 after ([0,1])\nput a 1 via\nput a 1 via 9")).isEqualTo(2);
    assertThat(told).contains("no get has shown the context ", "optional arguments: via NODE after CONTEXT", "no node 9");
  }

  @Test
  void mendIsAnAliasOfHeal() throws IOException {
    assertThat(cluster("", "cut 0 1\nheal 0 1\ncut 0 1\nMend 0 1")).as(told).isZero();
    assertThat(told.lines()).filteredOn("nodes 0 and 1 can reach each other"::equals).hasSize(2);
  }

  /// Answers stand in the order in which they came.
  @Test
  void timesGrow() throws IOException {
    assertThat(cluster("--nodes 7 --seed 5", "put a 1")).as(told).isZero();
    List<Double> times = told.lines().filter(line -> line.matches(" +[0-9.]+ ms .*"))
        .map(line -> Double.parseDouble(line.strip().split(" ", 2)[0])).toList();
    assertThat(times).hasSize(4).isSorted();
  }

  @Test
  void aMissedWriteIsKeptAndHandedOver() throws IOException {
    List<String> owners = owners(5);
    String absent = owners.get(1);
    assertThat(cluster("", """
        put a 1
        kill %1$s
        members
        put a 2
        hints
        start %1$s
        members
        hints
        kill %2$s
        kill %3$s
        get a
        """.formatted(absent, owners.get(0), owners.get(2)))).as(told).isZero();
    assertThat(answer("put a 2")).anyMatch(line -> line.equals(
        "node " + absent + " is down; a strict quorum uses no fallback node"));
    assertThat(answer("put a 2")).filteredOn(line -> line.endsWith("keeps a hint for node " + absent)).hasSize(1);
    assertThat(answer("hints")).singleElement().asString().endsWith("keeps hints for node " + absent + ": 1 hint, a");
    assertThat(answer("start " + absent))
        .anyMatch(line -> line.endsWith("replays 1 hint to node " + absent + ", a: written"));
    assertThat(told).contains("no running node keeps a hint");
    assertThat(answer("get a")).last().asString().startsWith("failed after ")
        .endsWith("unavailable: 2 replicas needed, 1 live");
    assertThat(answer("members")).anyMatch(line -> line.startsWith("node " + absent + "  killed    DOWN for nodes "));
  }

  /// The node that was away is the only one left of those that the key belongs to.
  @Test
  void aRecoveredNodeHasWhatItMissed() throws IOException {
    List<String> owners = owners(5);
    assertThat(cluster("--read-quorum 1", "kill %1$s\nput a new\nstart %1$s\nkill %2$s\nkill %3$s\nget a".formatted(
        owners.get(0), owners.get(1), owners.get(2)))).as(told).isZero();
    assertThat(answer("get a")).anyMatch(line -> line.contains("node " + owners.get(0) + " has new, version "));
    assertThat(answer("get a")).last().asString().startsWith("a is new, ");
  }

  @Test
  void anotherNodeStandsInWhereThereIsOne() throws IOException {
    String absent = owners(5).get(0);
    assertThat(cluster("--quorum sloppy", "kill " + absent + "\nput a 1\nstart " + absent)).as(told).isZero();
    assertThat(answer("put a 1")).anyMatch(line -> line.contains(" in place of node " + absent));
    assertThat(answer("put a 1")).anyMatch(line -> line.contains(" stores a hint for node " + absent));
    assertThat(answer("start " + absent))
        .anyMatch(line -> line.endsWith("replays 1 hint to node " + absent + ", a: written"));

    assertThat(cluster("--quorum sloppy --nodes 3", "kill 1\nput a 1\nget a")).as(told).isZero();
    String nobody = "node 1 is down; no fallback exists, as every live node is already in use";
    assertThat(answer("put a 1")).contains(nobody);
    assertThat(answer("get a")).contains(nobody);
  }

  /// A node that one other does not reach is suspect for that one alone.
  @Test
  void aCutBetweenTwoNodesMakesThemSuspectToEachOther() throws IOException {
    assertThat(cluster("--nodes 3", "cut 0 2\nwait 5\nmembers\nmend 0 2\nwait 5\nhints")).as(told).isZero();
    assertThat(answer("members")).containsExactly(
        "node 0  serves    UP for node 1, SUSPECT for node 2", "node 1  serves    UP for nodes 0 and 2",
        "node 2  serves    UP for node 1, SUSPECT for node 0");
  }

  /// The hint's keeper is away, so only the read finds who is behind.
  @Test
  void aReadRepairsWhoIsBehind() throws IOException {
    assertThat(cluster("--nodes 3", "kill 2\nput a 1\n")).as(told).isZero();
    Matcher keeper = Pattern.compile("node (\\d) keeps a hint for node 2").matcher(told);
    assertThat(keeper.find()).as(told).isTrue();
    String lines = "kill 2\nput a 1\nkill " + keeper.group(1) + "\nstart 2\nget a\ndelete b\nget a";
    assertThat(cluster("--nodes 3", lines)).as(told).isZero();
    assertThat(answer("get a")).anyMatch(line -> line.endsWith("node 2 does not have the key; that makes a quorum of 2")
        || line.endsWith("node 2 does not have the key"));
    assertThat(answer("get a")).anyMatch(line -> line.contains(" starts a read repair: it sends version "));
    assertThat(answer("get a")).anyMatch(line -> line.endsWith("; the newest version wins"));
    assertThat(told.lines()).last().asString().startsWith("a is 1, ").endsWith("the answers agree");
  }

  @Test
  void linesMayComeAsEditorsWriteThem() throws IOException {
    String lines = "\ufeff# a comment\r\n\r\n  PUT 'my key' \"two words\"  # another\r\nGet 'my key'\r\nQUIT\r\nnever";
    assertThat(cluster("", lines)).as(told).isZero();
    assertThat(told).contains("\"my key\" is \"two words\", read after ").doesNotContain("never", "\r", "\ufeff");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      frobnicate a | unknown command frobnicate; help lists the commands
      cd           | unknown command cd; help lists the commands
      "" a         | unknown command ""; help lists the commands
      partition 2  | unknown command partition; did you mean cut?
      set a 1      | unknown command set; did you mean put?
      GTE a        | unknown command GTE; did you mean get?
      del a        | unknown command del; did you mean delete?
      put a        | usage: put KEY VALUE
      put a b c    | usage: put KEY VALUE (quote text that contains spaces)
      members 1    | usage: members
      get "a       | a " is unmatched: close the quote
      get "a"b     | a space is missing after the quoted a
      get ""       | a key must not be empty
      kill 9       | no node 9: they are 0 to 4
      kill x       | no node x: they are 0 to 4
      start 1      | node 1 is already running
      cut 1 1      | name two different nodes
      wait long    | long is not a duration: give seconds
      wait 3601    | 3601 is not a duration: give seconds
      """)
  void aMistakeIsOneLineWithItsPlaceAndTheRestIsDone(String line, String expected) throws IOException {
    assertThat(cluster("", "ring a\n" + line + "\nring b\n")).as(told).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.lines().filter(each -> each.startsWith("rumbench: "))).singleElement().asString()
        .contains("lines.txt line 2: " + expected);
    assertThat(told.lines()).last().asString().startsWith("the first 3 nodes from there are its replicas");
  }

  @ParameterizedTest
  @ValueSource(strings = {
    "--nodes 2", "--nodes 8", "--nodes x", "--replicas 6", "--read-quorum 4", "--write-quorum 0", "--quorum some",
    "--engine nothing", "--seed x", "no-such-file", "--nope", "."
  })
  void badOptionsAreOneLineAndStatusTwo(String options) {
    int status = execute(Stream.concat(Stream.of("cluster"), words(options)).toArray(String[]::new));
    assertThat(status).as(told).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.lines()).singleElement().asString().startsWith("rumbench: ");
  }

  @Test
  void scriptsMayHaveTheEncodingsOfWorkloadFiles() throws IOException {
    assertThat(cluster("", "put a é\nget a\n")).isZero();
    String expected = told;
    for (String encoding : List.of("UTF-16LE", "UTF-16BE", "UTF-8")) {
      Path file = Files.writeString(directory.resolve("lines.txt"),
          "\ufeffput a é\r\nget a\r\n", Charset.forName(encoding));
      assertThat(execute("cluster", file.toString())).as(encoding).isZero();
      assertThat(told).isEqualTo(expected);
    }
  }

  @Test
  void aWordThatCannotBeDecodedIsAMistake() throws IOException {
    Path file = Files.writeString(
        directory.resolve("lines.txt"), "put a 1 # é\nput a é\n", Charset.forName("windows-1252"));

    assertThat(execute("cluster", file.toString())).isEqualTo(2);
    assertThat(told).containsOnlyOnce("save the file as UTF-8").contains("lines.txt line 2: ");
  }

  @Test
  void aFileThatIsNoTextIsRefused() throws IOException {
    Path file = Files.write(directory.resolve("odd"), new byte[] {'g', 'e', 't', ' ', 0, '\n'});
    assertThat(execute("cluster", file.toString())).isEqualTo(UserException.BAD_INPUT);
    assertThat(told.lines()).singleElement().asString().contains("odd cannot be read as text");
  }

  @Test
  void equalSeedsGiveEqualAnswers() throws IOException {
    String lines = "put a 1\nkill 0\nput a 2\nput b 3\nstart 0\nget a\nmembers\n";
    assertThat(cluster("--seed 7 --engine bitcask", lines)).as(told).isZero();
    String first = told;
    cluster("--seed 7 --engine bitcask", lines);
    assertThat(told).isEqualTo(first);
    cluster("--seed 8 --engine bitcask", lines);
    assertThat(told).isNotEqualTo(first);
  }

  @Test
  void merkleFindsAMissedDeleteAndRepairSendsIt() throws IOException {
    String script = "put a 1\nput b 2\nkill 2\ndelete a\nrepair\nstart 2\nmerkle 0 2\nrepair\nmerkle 0 2\n";

    assertThat(cluster("--nodes 3 --no-hints", script)).as(told).isZero();

    assertThat(told).containsSubsequence("cannot reach node 2", "the repair is incomplete", "the roots differ in 1",
        "leaf: differs in a\n", "node 2 pulls from node 0", "receives 1 record", "complete and fsynced",
        "1 record sent", "no roots differ");
    assertThat(cluster("--quorum sloppy --no-hints", "")).isEqualTo(2);
  }

  @Test
  void statusNamesTheNodeThatHoldsThePurgeBack() throws IOException {
    String script = "put a 1\nkill 2\ndelete a\npurge\nstatus\nstart 2\npurge\nstatus\nmerkle 0 2\n";

    assertThat(cluster("--nodes 3 --no-hints", script)).as(told).isZero();

    assertThat(told).containsSubsequence("is held back: node 2", "nothing purged yet; held back: node 2 is unreachable",
        "running nodes: 2", "still needed: 0 of 2", "purge 1 reached", "no roots differ");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      leveled       | L6 table \\d+       | level 0 has 4 runs (trigger 4)
      bitcask       | segment \\d+        | % dead; merging
      wisckey       | value-log segment \\d+ | manual full compaction
      two-component | C1 subtree \\d+     | rolling merge
      """)
  void aReadEndsInAFileOfTheTreeAndCompactionsHaveReasons(String engine, String file, String reason) throws IOException {
    assertThat(cluster("--nodes 3 --engine " + engine,
        "fill 100\nfill 100\nfill 100\ndelete key2\nflush 1\ntree 1\ncompact 0\ntree 0\nget key1 from 0\nget key2 from 0"))
        .as(told).isZero();
    assertThat(told).contains(reason);
    assertThat(answer("get key1 from 0")).last().isEqualTo("node 0 has a record of 1,001 B for key1");
    assertThat(answer("get key2 from 0")).anyMatch(line -> line.endsWith("found a tombstone"));
    String source = answer("get key1 from 0").reversed().get(1).split(":", 2)[0];
    assertThat(source.strip()).matches(file);
    assertThat(answer("tree 0")).anyMatch(line -> line.matches(source + "[:,].*"));
  }

  /// Whoever follows the jobs from an empty node arrives at the files that `tree` lists.
  @ParameterizedTest
  @ValueSource(strings = {"leveled", "size-tiered", "bitcask", "wisckey", "two-component"})
  void theJobsAccountForTheFilesOfTheTree(String engine) throws IOException {
    String script = "fill 25\nflush 0\n".repeat(9) + "compact 0\ntree 0";
    assertThat(cluster("--nodes 3 --engine " + engine, script)).as(told).isZero();
    Set<Integer> files = new TreeSet<>();
    String jobs = told.substring(0, told.indexOf("> tree 0")).replaceAll(", [0-9,]+ B", "");
    Matcher change =
        Pattern.compile("(flush to|seal|added|removed) (table|segment)s? (\\d+((, | and | to )\\d+)*)").matcher(jobs);
    while (change.find()) {
      // No job adds the segments that WiscKey's puts write.
      boolean mayBeUnknown = engine.equals("wisckey") && change.group(2).equals("segment");
      for (int file : numbers(change.group(3))) {
        boolean isChanged = change.group(1).equals("removed") ? files.remove(file) || mayBeUnknown : files.add(file);
        assertThat(isChanged).as("%s in%n%s", change.group(), told).isTrue();
      }
    }
    List<Integer> listed = Pattern.compile("(?:table|subtree|segment(?= \\d+, sealed)) (\\d+)[:,]")
        .matcher(String.join("\n", answer("tree 0"))).results().map(file -> Integer.valueOf(file.group(1))).toList();
    assertThat(files).as(told).isNotEmpty().containsExactlyInAnyOrderElementsOf(listed);
  }

  /// The numbers in `3, 5 to 8 and 10`.
  private static List<Integer> numbers(String text) {
    return Arrays.stream(text.split(", | and ")).map(range -> range.split(" to ")).flatMap(ends ->
        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])).boxed()).toList();
  }

  @Test
  void bitcaskSealsItsSegmentAndAMoveRemovesNothing() throws IOException {
    assertThat(cluster("--nodes 3 --engine bitcask", "put a 1\nflush 0")).as(told).isZero();
    assertThat(answer("flush 0")).singleElement().asString().startsWith("seal segment 1, which holds ");
    assertThat(cluster("--nodes 3", "put a 1\nflush 0\nput b 1\nflush 0\nput c 1\nflush 0\nput d 1\nflush 0")).isZero();
    assertThat(told).contains("\n  moved tables 4, 6, 8 and 10\n").doesNotContain("removed");
  }

  @Test
  void wisckeyNamesEverySegmentThatItCollected() throws IOException {
    assertThat(cluster("--nodes 3 --engine wisckey", "fill 300\n".repeat(3) + "tree 0")).as(told).isZero();
    assertThat(told).containsSubsequence("segment 2 is 100 % dead", "removed segments 2, 3, 5 and 6; added nothing",
        "removed segments 8, 10 and 15; added segment", "value log, written by puts: ", "value log, written by GC: ",
        "known garbage in the value log: ");
  }

  @Test
  void theFilesThatARestartFindsBelongToNoJob() throws IOException {
    assertThat(cluster("--nodes 3", "fill 70\nkill 0\nstart 0\nput a 1\nflush 0")).as(told).isZero();
    assertThat(answer("flush 0")).first().asString().matches("flush to table \\d+, [0-9,]+ B");
    assertThat(told).containsPattern("removed tables \\d+, \\d+, \\d+ and \\d+; added tables \\d+ to \\d+\n");
  }

  @Test
  void aReadNamesTheRunsThatDoNotCoverItsKey() throws IOException {
    assertThat(cluster("--nodes 3 --engine universal", "put a 1\nflush 0\nput b 2\nflush 0\nget c from 0"))
        .as(told).isZero();
    assertThat(told).containsSubsequence("L0 run 0: no table's key range", "L0 run 1: no table's key range");
  }

  @Test
  void fillStopsAtTheFirstFailureAndRefusesABadCount() throws IOException {
    assertThat(cluster("--nodes 3", "kill 1\nkill 2\nfill 5\nfill 10001\ntree 1\nget a from")).isEqualTo(2);
    assertThat(told).contains("stopped after 0 keys", "10001 is not a number of keys", "node 1 is not running",
        "usage: get KEY from NODE");
  }
}
