package org.rumbench.workload.trace.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.rumbench.workload.trace.source.Imports.imported;
import static org.rumbench.workload.trace.source.Imports.operations;
import static org.rumbench.workload.trace.source.Imports.preloaded;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.Seeds;
import org.rumbench.workload.trace.Trace;

/// The start keys and lengths of scans, and end keys.
class ScanImportTest {
  private static final String HEADER = "op,key,size\n";
  private static final String PREFIX = "mapped: start key of a scan to a position, as it is a prefix of another key";

  @Test
  void thePrefixOfAQueueGetsNoRecord() {
    Trace trace = imported(HEADER + "scan,q0/,1\nput,q0/00,9\nput,q1/00,9\ndelete,q0/00,\nscan,q1/,1\nscan,q1/,1");

    assertThat(preloaded(trace)).isEmpty();
    assertThat(trace.summary().live().count()).isEqualTo(1);
    assertThat(trace.summary().notes()).isEqualTo(Map.of(PREFIX, 2L));
  }

  @Test
  void unpaddedNumbersAreRecords() {
    String scans = IntStream.rangeClosed(1, 2000).mapToObj(i -> "scan," + i + ",10\n").collect(Collectors.joining());

    assertThat(preloaded(imported(HEADER + scans))).hasSize(2000);
  }

  @Test
  void aRangeDeleteTellsNumbersFromPrefixes() {
    Trace trace = imported("""
        0x31 6 0 0 1
        0x32 6 0 0 1
        0x3130 1 0 9 2
        0x3230 1 0 9 2
        0x3278 1 0 9 2
        0x30 0x39 4 0 0 3
        """);

    assertThat(preloaded(trace)).containsExactly("1 9");
  }

  @Test
  void anEmptyStartKeyIsAPosition() {
    Trace trace = imported(HEADER + "put,a,9\nscan,,5");

    assertThat(operations(trace)).containsExactly("PUT a 9", "SCAN \0 5");
    assertThat(preloaded(trace)).isEmpty();
  }

  @Test
  void startKeysBetweenRecordsAreCountedAndWarnedOf() {
    String series = HEADER + "put,s:10,500\nput,s:20,500\nscan,s:12.5,20\nscan,s:12.5,20\nscan,s:17.1,20\n";
    Trace trace = imported(series);

    assertThat(trace.summary().notes())
        .containsEntry("assumed: start key of a scan exists, with a value of 500 B (--value-bytes)", 2L);
    assertThat(trace.summary().warnings()).singleElement().asString().contains("get,KEY,0");
    assertThat(trace.summary().notes()).containsEntry(trace.summary().warnings().getFirst(), 3L);

    Trace corrected = imported(series + "get,s:12.5,0\nget,s:17.1,0");
    assertThat(corrected.summary().live().count()).isEqualTo(2);
    assertThat(corrected.summary().misses()).isEqualTo(2);
    assertThat(corrected.summary().warnings()).isEmpty();
  }

  @Test
  void aStartKeyThatIsPutLaterIsWarnedOf() {
    assertThat(imported(HEADER + "scan,q/1,1\nput,q/1,500").summary().warnings()).singleElement().asString()
        .contains("before their first put");
    assertThat(imported(HEADER + "put,q/1,500\nscan,q/1,1").summary().warnings()).isEmpty();
  }

  @Test
  void aSampleOfScansIsWarnedOf() {
    ImportOptions half = new ImportOptions(null, 0.5, null, 10, false);
    String puts = IntStream.range(0, 50).mapToObj(i -> "put,q:" + i + ",9\n").collect(Collectors.joining());

    assertThat(imported(half, HEADER + puts + "scan,q:,1").summary().warnings()).singleElement().asString()
        .contains("a sample keeps a scan only with its start key");
    assertThat(imported(half, HEADER + puts).summary().warnings()).isEmpty();
  }

  @Test
  void anEmptyLimitLeavesTheLengthToTheSize() {
    assertThat(operations(imported("op,key,size,limit\nput,a,9,\nscan,a,500,"))).contains("SCAN a 500");
  }

  @Test
  void aColumnNamedEndMayBeATime() {
    assertThat(imported("op,key,size,end\nput,a,9,17\ndelete,a,,18").summary().warnings()).isEmpty();
  }

  @Test
  void scansAloneKeepTheirRecordsWithoutAWarning() {
    Trace trace = imported(HEADER + "scan,a,1\nscan,b,1");

    assertThat(preloaded(trace)).containsExactly("a 100", "b 100");
    assertThat(trace.summary().warnings()).isEmpty();
  }

  @Test
  void aRangeDeleteMakesNoRecordOfThePrefixOfASeek() {
    Trace trace = imported("""
        0x71 6 0 0 1
        0x70 6 0 0 1
        0x7131 1 0 9 2
        0x70 0x72 4 0 0 3
        0x72 6 0 0 4
        0x7231 1 0 9 5
        """);

    assertThat(preloaded(trace)).containsExactly("p 9");
    assertThat(operations(trace)).filteredOn(each -> each.startsWith("DELETE"))
        .containsExactly("DELETE p", "DELETE q1");
    assertThat(trace.summary().notes()).containsEntry(PREFIX, 2L);
  }

  @Test
  void ycsbScansAlwaysStartAtARecord() {
    Trace trace = imported("SCAN t user1 5 [ <all fields>]\nSCAN t user12 5 [ <all fields>]");

    assertThat(preloaded(trace)).hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"scan_length", "limit", "Scan Length"})
  void aColumnGivesTheLength(String column) {
    String rows = "op,key,value_size," + column + "\nput,a,400,\nscan,a,400,2\nscan,a,,3\nscan,a,400,\n";
    Trace trace = imported(new ImportOptions(null, 1, null, 7, false), rows);

    assertThat(operations(trace)).containsExactly("PUT a 400", "SCAN a 2", "SCAN a 3", "SCAN a 7");
    assertThat(trace.summary().notes())
        .isEqualTo(Map.of("mapped: scan without a length to a forward scan of 7 records (--scan-length)", 1L));
    assertThatThrownBy(() -> imported(rows + "scan,a,400,0"))
        .hasMessageContaining("line 6: the scan length is '0'; expected a whole number from 1 to");
  }

  @Test
  void aLengthFromTheValueSizeIsNoted() {
    assertThat(imported("op,key,value_size\nput,a,4\nscan,a,4").summary().notes())
        .containsOnlyKeys("assumed: value_size of a scan counts records, as no column is named scan_length or limit");
  }

  @ParameterizedTest
  @ValueSource(strings = {"end_key", "EndKey", "stop_key", "range_end"})
  void aDeleteWithAnEndKeyIsWarnedOf(String column) {
    String rows = "op,key,size," + column + "\nput,a,4,\nscan,a,2,c\ndelete,a,,\n";

    assertThat(imported(rows).summary().notes())
        .isEqualTo(Map.of("dropped: end key of a get, a put or a scan with a length", 1L));
    assertThat(imported(rows + "delete,a,,c").summary().warnings()).singleElement().asString()
        .contains("a delete with an end key removes only its start key");
  }

  /// Compares the import with the rule, applied to each pair of keys.
  @Test
  void preloadsWhatTheRuleSays() {
    Seeds.of(300).forEach(seed -> {
      var random = new SplittableRandom(seed);
      var csv = new StringBuilder("op,key,size,limit\n");
      Map<String, String> firstOperations = new LinkedHashMap<>();
      Set<String> named = new HashSet<>();
      List<String> scans = new ArrayList<>();
      for (int i = random.nextInt(1, 60); i > 0; i--) {
        String key = Integer.toString(random.nextInt(1, 2 << random.nextInt(8)), 4)
            .replace('0', '/').replace('3', 'x');
        String operation = List.of("get", "put", "delete", "scan", "scan", "scan").get(random.nextInt(6));
        csv.append(String.join(",", operation, key, operation.equals("put") ? "5" : "", i + "\n"));
        firstOperations.putIfAbsent(key, operation);
        if (operation.equals("scan")) {
          scans.add("SCAN " + key + " " + i);
        } else {
          named.add(key);
        }
      }
      Set<String> keys = firstOperations.keySet();
      List<String> positions = keys.stream()
          .filter(key -> !named.contains(key))
          .filter(key -> keys.stream()
              .anyMatch(other -> other.matches(key + (key.matches(".*\\d") ? "\\D.*" : ".+"))))
          .toList();
      List<String> records = keys.stream()
          .filter(key -> !positions.contains(key) && !"put".equals(firstOperations.get(key)))
          .map(key -> key + " 8")
          .toList();

      Trace trace = imported(new ImportOptions(null, 1, 8, 10, false), csv.toString());

      Map<String, Long> notes = trace.summary().notes();
      long assumed = notes.entrySet().stream()
          .filter(note -> note.getKey().startsWith("assumed"))
          .mapToLong(Map.Entry::getValue)
          .sum();
      assertThat(preloaded(trace)).as("seed %d", seed).isEqualTo(records).hasSize((int) assumed);
      assertThat(notes.getOrDefault(PREFIX, 0L)).as("seed %d", seed).isEqualTo(positions.size());
      assertThat(operations(trace).stream().filter(each -> each.startsWith("SCAN")).toList())
          .as("seed %d", seed).isEqualTo(scans);
    });
  }
}
