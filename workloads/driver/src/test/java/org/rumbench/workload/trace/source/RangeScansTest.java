package org.rumbench.workload.trace.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.workload.trace.source.Imports.imported;
import static org.rumbench.workload.trace.source.Imports.operations;
import static org.rumbench.workload.trace.source.Imports.preloaded;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.trace.Trace;

/// A CSV scan with an end key keeps its length, or is refused.
class RangeScansTest {
  private static final String HEADER = "op,key,size,end_key\n";

  private static String key(int number) {
    return "k" + Integer.toString(100_000 + number).substring(1);
  }

  private static String puts(int count) {
    return IntStream.range(0, count).mapToObj(i -> "put," + key(i * 7919 % count) + ",1000,\n")
        .collect(Collectors.joining());
  }

  private static List<String> scans(Trace trace) {
    return operations(trace).stream().filter(each -> each.startsWith("SCAN")).toList();
  }

  @Test
  void rangesGiveTheScansThatTheirLengthsGive() {
    var ranges = new StringBuilder(HEADER + puts(20_000));
    var lengths = new StringBuilder("op,key,size,scan_length\n" + puts(20_000));
    for (int start = 0; start < 19_000; start += 100) {
      ranges.append("scan," + key(start) + ",," + key(start + 1000) + "\n");
      lengths.append("scan," + key(start) + ",,1000\n");
    }
    Trace trace = imported(ranges.toString());

    assertThat(scans(trace)).hasSize(190).isEqualTo(scans(imported(lengths.toString())));
    assertThat(trace.summary().warnings()).isEmpty();
  }

  @Test
  void aLengthOutranksTheEndKey() {
    assertThat(scans(imported("op,key,size,scan_length,end_key\nscan,a,,70,c"))).containsExactly("SCAN a 70");
  }

  @Test
  void recordsThatWereReadFirstCountAndTheStartIsOnlyAPosition() {
    Trace trace = imported(HEADER + "get,b,5,\nget,c,5,\nscan,a,,d\nscan,,,c\nget,d,5,\nget,a,0,");

    assertThat(scans(trace)).containsExactly("SCAN a 2", "SCAN \0 1");
    assertThat(preloaded(trace)).containsExactly("b 5", "c 5", "d 5");
  }

  @Test
  void aSampleKeepsTheFullLength() {
    String scans = IntStream.range(0, 20).mapToObj(i -> "scan," + key(i) + ",,l\n").collect(Collectors.joining());
    Trace trace = imported(new ImportOptions(null, 0.5, null, 10, false), HEADER + puts(2000) + scans);

    assertThat(trace.summary().scans().mean()).isBetween(1800.0, 2200.0);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      scan,a,,c scan,d,,f                | no scan with an end key covers a record
      put,b,1, scan,c,,a                 | line 3: the end key sorts before the start key
      put,950,1, scan,900,,1100          | line 3: the keys of this range end in numbers of unequal length
      put,u1500,1, scan,u100,,u200       | line 3: the keys of this range end in numbers of unequal length
      """)
  void anUnknownLengthIsRefusedWithTheRemedy(String rows, String reason) {
    assertThatThrownBy(() -> imported(HEADER + rows.replace(' ', '\n')))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(reason, "in a column scan_length");
  }

  /// Compares the import with a replay of the rows on the records that it preloads.
  @Test
  void aScanOverExistingDataHasTheRecordsThatItsReplayFinds() {
    Seeds.of(200).forEach(seed -> {
      var random = new SplittableRandom(seed);
      List<String> rows = new ArrayList<>(List.of("scan,k,,z"));
      for (int i = 0; i < 60; i++) {
        int number = random.nextInt(30);
        String key = random.nextInt(10) == 0 ? key(number) + "/" : key(number);
        List<String> choices = List.of("get,%s,,", "get,%s,5,", "get,%s,0,", "put,%s,5,", "delete,%s,,", "scan,%s,3,",
            "scan,%s,," + key(number + random.nextInt(1, 20)));
        rows.add(choices.get(random.nextInt(choices.size())).formatted(key));
      }
      rows.add("get,l,5,");
      Trace trace = imported(HEADER + String.join("\n", rows));

      var live = new TreeSet<>(preloaded(trace).stream().map(record -> record.split(" ", -1)[0]).toList());
      List<String> expected = new ArrayList<>();
      for (String row : rows) {
        String[] cells = row.split(",", -1);
        switch (cells[0]) {
          case "put" -> live.add(cells[1]);
          case "delete" -> live.remove(cells[1]);
          case "scan" -> expected.add("SCAN " + cells[1] + " "
              + (cells[3].isEmpty() ? 3 : Math.max(1, live.subSet(cells[1], cells[3]).size())));
          default -> {}
        }
      }
      assertThat(scans(trace)).as("seed %d", seed).isEqualTo(expected);
      assertThat(trace.summary().warnings()).anyMatch(text -> text.contains("scans may be too short"));
    });
  }

  /// Compares the import with a count over a map from each key to its expiry.
  @Test
  void aScanHasTheLiveRecordsOfItsRange() {
    Seeds.of(200).forEach(seed -> {
      var random = new SplittableRandom(seed);
      var csv = new StringBuilder("op,key,size,end_key,limit,ttl,time\nput,z,1,,,,0\nscan,z,,zz,,,0\n");
      var expiries = new TreeMap<String, Integer>();
      List<String> expected = new ArrayList<>(List.of("SCAN z 1"));
      for (int time = 0; time < 150; time++) {
        int number = random.nextInt(30);
        String key = key(number);
        if (random.nextInt(3) == 0) {
          String end = key(number + random.nextInt(20));
          int limit = random.nextBoolean() ? 0 : random.nextInt(1, 8);
          int now = time;
          long live = expiries.subMap(key, end).values().stream().filter(expiry -> expiry > now).count();
          csv.append("scan," + key + ",," + end + "," + (limit == 0 ? "" : limit) + ",," + time + "\n");
          expected.add("SCAN " + key + " " + Math.clamp(live, 1, limit == 0 ? 30 : limit));
        } else if (expiries.containsKey(key) && random.nextBoolean()) {
          csv.append("delete," + key + ",,,,," + time + "\n");
          expiries.put(key, 0);
        } else {
          int ttl = random.nextInt(1, 200);
          csv.append("put," + key + ",5,,," + ttl + "," + time + "\n");
          expiries.put(key, time + ttl);
        }
      }
      Trace trace = imported(csv.toString());

      assertThat(scans(trace)).as("seed %d", seed).isEqualTo(expected);
      assertThat(preloaded(trace)).as("seed %d", seed).isEmpty();
    });
  }
}
