package org.rumbench.harness.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.result.Cell;
import org.rumbench.result.MarkKind;
import org.rumbench.result.Provenance;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;
import org.rumbench.study.frontier.MeasuredCurve;

/// The numbers that a `{SOURCE}` of [PageClaims] stands for.
///
/// - `POINT METRIC DESIGN` is a median. With `/ POINT METRIC DESIGN` it is the ratio of two.
/// - `basho KEYS RULES COLUMN` is a number of the [BashoTable], and may be either side of a ratio.
/// - `basho-version` is the version of Bitcask in that table.
/// - `row POINT METRIC` is a table cell for each of the four main designs; `rough` has two digits, not three.
/// - `table METRIC LABEL` is the row of the run's answer whose point has that label, with its leading values in bold.
/// - `forecast SIZE COLUMN` is the same from `advise`, for updates of that many GB. The column is `write` or `space`.
/// - `least METRIC DESIGN` and `most METRIC DESIGN` span the points without a rate limit, with two digits.
/// - `ratios PATTERN` spans the median ratios of the [InterfaceRatios] with such names.
/// - `jmh BENCHMARK` is a table cell for each of the four main designs: JMH's score and error, in µs.
/// - `beside DESIGN SYSTEM` is a real system's write and space amplification, and its writes over those of the
///   design's curve there: in `real-systems`, and then in `real-systems/uniform`. A system is an external engine or
///   `basho:RULES`.
/// - `equal-space DESIGN RIVAL` is the design's default writes over those of the rival's curve at the same space.
/// - `rate POINT` is the rate that every design is offered in the phase `run`.
/// - `data` is the size of the data, with its unit.
/// - `setup` is whether the run is simulated, or else on which CPU it was measured, and its commit.
/// - `machine` is the rest of the machine. All measured runs must share it, and all must have one repeat.
///
/// A warning that affects a number is added to `falseClaims`. [QuotedRun] says how points and variants are named.
record QuotedNumbers(QuotedRun quoted, Map<String, StoredRun> runs, List<String> falseClaims) {
  private static final List<String> DESIGNS = List.of("leveled", "size-tiered", "bitcask", "wisckey");
  private static final PublishedTable JMH = new PublishedTable("jmh/summary.csv");
  private static final String JMH_CLASS = "EngineBenchmark.";

  static boolean isOneNumber(String source) {
    return !source.matches("(row|rough|table|forecast|ratios|jmh|beside|data|machine|setup)( .*)?");
  }

  String of(String source) {
    String[] words = source.split(" ", -1);
    return switch (words[0]) {
      case "row" -> row(words[1], quoted.metric(words[2]), 3);
      case "rough" -> row(words[1], quoted.metric(words[2]), 2);
      case "table" -> ofAnswer(words[1], source.split(" ", 3)[2]);
      case "forecast" -> forecast(Integer.parseInt(words[1]), words[2]);
      case "least" -> rounded(unlimited(quoted.metric(words[1]), words[2]).getMin(), 2);
      case "most" -> rounded(unlimited(quoted.metric(words[1]), words[2]).getMax(), 2);
      case "basho-version" -> BashoTable.version();
      case "ratios" -> InterfaceRatios.span(words[1]);
      case "jmh" -> cells(DESIGNS.stream().map(design -> jmh(words[1], design)));
      case "beside" -> cells(Stream.of(
          in("real-systems").beside(words[1], words[2]), in("real-systems/uniform").beside(words[1], words[2])));
      case "equal-space" -> atEqualSpace(words[1], words[2]);
      case "rate" -> rate(words[1]);
      case "data" -> data();
      case "machine" -> machine();
      case "setup" -> setup();
      default -> number(source.split(" / ", 2));
    };
  }

  private String number(String[] terms) {
    return terms.length == 1 ? rounded(median(terms[0]), 3) : rounded(median(terms[0]) / median(terms[1]), 2);
  }

  private double median(String term) {
    String[] words = term.split(" ", 3);
    if (words[0].equals("basho")) {
      return BashoTable.number(term.substring("basho ".length()));
    }
    return median(quoted.metric(words[1]), quoted.summary(words[0], words[2]));
  }

  private double median(Metric metric, CellSummary summary) {
    String name = metric.key() + " of " + summary.name() + " in " + run().id();
    summary.doubts(metric).forEach(warning -> falseClaims.add(name + " has the warning " + warning));
    return summary.estimate(metric).orElseThrow(() -> new AssertionError("no " + name)).median();
  }

  private DoubleSummaryStatistics unlimited(Metric metric, String design) {
    return quoted.summaries().stream()
        .filter(each -> each.design().equals(design) && !each.sweep().containsValue("limited"))
        .mapToDouble(each -> median(metric, each)).summaryStatistics();
  }

  /// With the records, the memtables and the share of memory of `production-size`.
  private static String forecast(int gigabytes, String column) {
    String advice = AdviseOutput.output(0, "advise --plan --value-bytes 1000 --reads 0 --data " + gigabytes
        + "GB --memory " + gigabytes / 5 + "GB --set engine.*.memtableBytes=64m");
    int index = List.of("write", "reads", "space").indexOf(column);
    return cells(DESIGNS.stream().map(design -> rounded(AdviseOutput.column(advice, design, index), 3)));
  }

  private static String jmh(String benchmark, String design) {
    Map<String, String> row = Map.of("benchmark", JMH_CLASS + benchmark, "design", design, "unit", "ns/op");
    assertThat(JMH.column("disturbed-forks", row)).as("disturbed forks of %s", row).isSubsetOf("0");
    if (JMH.column("score", row).isEmpty()) {
      return "n/a";
    }
    return Stream.of("score", "error")
        .map(column -> rounded(Double.parseDouble(JMH.only(column, row)) / 1000, 2))
        .collect(Collectors.joining(" ± "));
  }

  private QuotedNumbers in(String name) {
    return new QuotedNumbers(new QuotedRun(requireNonNull(runs.get(name))), runs, falseClaims);
  }

  private String beside(String design, String system) {
    String[] parts = system.split(":", 2);
    if (parts[0].equals("basho")) {
      boolean isUniform = "uniform".equals(run().provenance().configuration().get("workload.distribution"));
      String row = (isUniform ? "uniform " : "zipfian ") + parts[1];
      return beside(design, BashoTable.number(row + " write"), BashoTable.number(row + " space"));
    }
    return beside(design, median("0 frontier.write " + system), median("0 frontier.space " + system));
  }

  private String beside(String design, double write, double space) {
    MeasuredCurve ours = MeasuredCurve.at(space, design, quoted.summaries());
    double ratio = write / ours.write();
    return cells(Stream.of(rounded(write, 3), rounded(space, 3),
        ours.isNearMiss() ? "under " + rounded(Math.ceil(100 * ratio) / 100, 3) : rounded(ratio, 2)));
  }

  private String atEqualSpace(String design, String rival) {
    MeasuredCurve curve = MeasuredCurve.at(median("0 frontier.space " + design), rival, quoted.summaries());
    assertThat(curve.isNearMiss()).as("the curve of %s ends before the space of %s", rival, design).isFalse();
    return rounded(median("0 frontier.write " + design) / curve.write(), 2);
  }

  private static String cells(Stream<String> texts) {
    return texts.collect(Collectors.joining(" | "));
  }

  private String row(String point, Metric metric, int digits) {
    return cells(DESIGNS.stream().map(design -> quoted.summary(point, design)).map(each -> {
      if (each.marks().contains(MarkKind.NOT_APPLICABLE)) {
        return "n/a";
      }
      return each.doubts(metric).contains(MarkKind.OVER_BUDGET) ? "over budget" : rounded(median(metric, each), digits);
    }));
  }

  private String ofAnswer(String metricKey, String point) {
    ValueTable table = RunAnswer.of(run(), Studies.views(quoted.stored())).table();
    assertThat(table.columns()).extracting(ValueTable.Column::name).isEqualTo(DESIGNS);
    List<Field> fields = table.rows().stream().map(ValueTable.Row::fields)
        .filter(row -> row.getFirst().first().metric().key().equals(metricKey))
        .filter(row -> row.getFirst().first().point().equals(point))
        .findFirst().orElseThrow(() -> new AssertionError("the table has no " + metricKey + " at " + point));
    fields.stream().flatMap(field -> field.values().stream()).filter(Value::hasWarning)
        .forEach(value -> falseClaims.add(metricKey + " of " + value.design() + " has a warning"));
    return cells(fields.stream().map(field -> field.text(UnaryOperator.identity(), value -> "**" + value + "**")));
  }

  private String rate(String point) {
    List<Double> rates = run().experiment().designs().stream()
        .map(design -> quoted.summary(point, design).shown().phase("run").orElseThrow().targetOperationsPerSecond())
        .distinct()
        .toList();
    assertThat(rates).as("rates of %s at %s", run().id(), point).hasSize(1);
    return rounded(rates.getFirst(), 4);
  }

  private String data() {
    long megabytes = Long.parseLong(run().provenance().configuration().get("workload.dataBytes")) / 1_000_000;
    return megabytes % 1000 == 0 ? megabytes / 1000 + " GB" : megabytes + " MB";
  }

  private String setup() {
    String cpu = run().provenance().cpu().replaceAll("\\(R\\)| Processor", "");
    String kind = isSimulated(run()) ? "simulated" : "measured on " + cpu;
    return cells(Stream.of(kind, "%.8s".formatted(run().provenance().commit())));
  }

  private static boolean isSimulated(RunRecord run) {
    return run.cells().stream().anyMatch(Cell::isSimulated);
  }

  private String machine() {
    String machine = machineOf(run().provenance());
    runs.forEach((name, each) -> {
      if (!isSimulated(each.record())) {
        assertThat(machineOf(each.record().provenance())).as("machine of %s", name).isEqualTo(machine);
      }
      assertThat(each.record().cells()).extracting(Cell::repeat).as("repeats of %s", name).containsOnly(1);
    });
    return machine;
  }

  private static String machineOf(Provenance source) {
    return String.format(Locale.ROOT, "%d cores, %.0f GiB and JDK %s", source.cores(),
        source.memoryBytes() / (double) (1 << 30), source.javaVersion().replaceFirst("\\+.*", ""));
  }

  private RunRecord run() {
    return quoted.record();
  }

  private static String rounded(double value, int digits) {
    BigDecimal near = BigDecimal.valueOf(value).round(new MathContext(digits));
    int decimals = value == 0 ? 0 : Math.max(0, digits - near.precision() + near.scale());
    return String.format(Locale.ROOT, "%,." + decimals + "f", near);
  }
}
