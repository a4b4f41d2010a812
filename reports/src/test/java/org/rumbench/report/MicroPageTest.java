package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.rumbench.result.CacheState;
import org.rumbench.result.Provenance;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

class MicroPageTest {
  private static MicroResult put(String design, double nanos, double error) {
    return new MicroResult("EngineBenchmark.put", new TreeMap<>(Map.of("design", design)), "ns/op", nanos, error,
        new TreeMap<>(), new TreeMap<>(Map.of("forks", "1")));
  }

  private static MicroRun run(String id, MicroResult... results) {
    return run(id, List.of(), results);
  }

  private static MicroRun run(String id, List<String> recordings, MicroResult... results) {
    String day = id.equals("before") ? "01" : "02";
    return new MicroRun(id, new Provenance("c", false, 1, "h", "cpu", 2, 1, "k", "f", "25", List.of(), new TreeMap<>(),
        "2026-05-" + day + "T00:00:00Z", "./rumbench micro <b>", CacheState.WARM, List.of(), ""), List.of(results),
        List.of("EngineBenchmark.put {design=<none>}"), recordings,
        null, List.of("EngineBenchmark.get: no sample"));
  }

  @Test
  void showsScoresNextToRocksdbAndToAnEarlierRun() {
    String page = MicroPage.render(
        run("now", put("leveled", 300, 10), put("bitcask", 590, 10), put("rocksdb-leveled", 600, 10)),
        List.of(run("before", put("leveled", 400, 10), put("rocksdb-leveled", 605, 10))));
    assertThat(page).contains("<th scope=\"row\">leveled<td>300<td>10<td>0.500<td>-25.0 %")
        .contains("<th scope=\"row\">bitcask<td>590<td>10<td>0.983, no difference found<td>–")
        .contains("<th scope=\"row\">rocksdb-leveled<td>600<td>10<td>1<td>none found").contains("lower is better")
        .contains("micro &lt;b&gt;").contains("<li>EngineBenchmark.put {design=&lt;none&gt;}");
  }

  @Test
  void standsAloneWithoutEither() {
    assertThat(MicroPage.render(run("now", put("leveled", 300, 10)), List.of()))
        .contains("<th scope=\"row\">leveled<td>300<td>10<").doesNotContain("× rocksdb");
  }

  @Test
  void aProfiledRunLeadsToItsFlameGraphsAndIsComparedWithNone() {
    assertThat(MicroPage.render(run("now", List.of("put.flames.html"), put("leveled", 300, 10)),
            List.of(run("before", put("leveled", 400, 10)))))
        .contains("<a href=\"./put.flames.html\">").contains("compared with no others").doesNotContain("-25.0")
        .contains("<li>EngineBenchmark.get: no sample");
  }

  /// Goal: another collector or shorter iterations are no change of the code. Method: the last run had both, the one
  /// before was measured as this one.
  @Test
  void aScoreMeasuredInAnotherWayIsNoChange() {
    MicroResult other = new MicroResult("EngineBenchmark.put", new TreeMap<>(Map.of("design", "leveled")), "ns/op", 900,
        1.0, new TreeMap<>(), new TreeMap<>(Map.of("forks", "3", "JVM flags", "-Xint")));
    MicroRun now = run("now", put("leveled", 300, 10));
    assertThat(MicroPage.render(now, List.of(run("before", other))))
        .contains("<td>not compared: other JVM flags, forks<td>");
    MicroResult old = new MicroResult(other.benchmark(), other.parameters(), "ns/op", 900, 1.0, new TreeMap<>(), null);
    assertThat(MicroPage.render(now, List.of(run("before", old)))).contains("the earlier run does not say how");
    assertThat(MicroPage.render(now, List.of(run("before", put("leveled", 400, 10)), run("before", other))))
        .contains("<td>-25.0 %");
  }

  /// Bars have little room on a phone; the table has all.
  @Test
  void labelsNameOnlyWhatDiffers() {
    List<MicroResult> results = List.of("30", "100000").stream().map(bytes -> new MicroResult("LogFramingBenchmark.append",
        new TreeMap<>(Map.of("framing", "units", "payloadBytes", bytes)), "ns/op", 300, 1.0, new TreeMap<>(),
        null)).toList();
    assertThat(MicroPage.render(run("now", results.toArray(MicroResult[]::new)), List.of()))
        .contains(">payloadBytes=100000</text>").contains("<th scope=\"row\">framing=units, payloadBytes=100000<td>");
  }
}
