package org.rumbench.analysis.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.MetricChoice;
import org.rumbench.analysis.text.Groups;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;

/// The sentences above a [WorkloadTable]: on writes and space, on reads and throughput, and on tails. They name the
/// best of the designs that the table marks, and state no trend, because workloads have no order.
final class WorkloadText {
  private record Subject(String noun, List<Metric> metrics) {
    Subject(String noun, Metric... metrics) {
      this(noun, List.of(metrics));
    }
  }

  private WorkloadText() {}

  static List<String> sentences(RunRecord run, ValueTable table) {
    String timing = run.cells().stream().anyMatch(Cell::isSimulated) ? "modelled " : "";
    Metric throughput = MetricChoice.of(run, Metric.MAX_THROUGHPUT);
    Metric reads = MetricChoice.of(run, Metric.REQUEST_FILE_READS);
    List<String> sentences = Stream.of(
            sentence(table, new Subject("write amplification", Metric.ENGINE_WRITE, Metric.ENGINE_WRITE_LOAD),
                new Subject("mean space amplification", Metric.ENGINE_SPACE_MEAN)),
            sentence(table, new Subject(MetricChoice.countsDiskReads(reads) ? "disk reads" : "file reads", reads),
                new Subject(timing + "throughput", List.copyOf(WorkloadTable.withLoad(throughput)))),
            sentence(table, new Subject(timing + "read p99", Metric.READ_P99), new Subject("p99.9", Metric.READ_P999)))
        .filter(sentence -> !sentence.isEmpty()).toList();
    return sentences.isEmpty() ? List.of("The table gives the costs under each workload.") : sentences;
  }

  private static String sentence(ValueTable table, Subject first, Subject second) {
    String clauses = Stream.of(first, second).flatMap(subject -> clause(table, subject).stream())
        .collect(Collectors.joining("; "));
    return clauses.isEmpty() ? "" : "Best value " + clauses + ".";
  }

  private static Optional<String> clause(ValueTable table, Subject subject) {
    List<Value> values = table.values().filter(value -> subject.metrics.contains(value.metric())).toList();
    if (values.stream().noneMatch(value -> isUnbeaten(value) || value.isUncompared())) {
      return Optional.empty();
    }
    boolean namesTies = table.rivals().run().experiment().hasDistinctRows();
    boolean areAllCompared = values.stream().noneMatch(Value::isUncompared);
    String leads = Groups.grouped(leaders(values, namesTies), Value::design).entrySet().stream()
        .map(design -> design.getKey() + " (" + workloads(design.getValue()) + ")")
        .collect(Collectors.joining(", "));
    if (leads.isEmpty()) {
      boolean isCompared = values.stream().anyMatch(WorkloadText::isUnbeaten);
      String tie = Placing.Kind.NO_DIFFERENCE.words() + (areAllCompared ? "" : " where compared");
      return Optional.of("in " + subject.noun + ": " + (isCompared ? tie : Placing.Kind.NOT_COMPARED.words()));
    }
    String remark = areAllCompared ? "" : ", among those compared";
    return Optional.of("in " + subject.noun + ": " + leads + remark);
  }

  /// The best of the compared values, in each workload in which some design is worse, and with `namesTies` also those
  /// without a significant difference from it. Those with a warning are named only if there are no others.
  private static List<Value> leaders(List<Value> values, boolean namesTies) {
    Comparator<Value> byCost =
        Comparator.comparingDouble(value -> (value.metric().isMoreBetter() ? -1 : 1) * value.median());
    List<Value> all = Groups.grouped(values, Value::point).values().stream()
        .filter(row -> row.stream().anyMatch(value -> value.placing().kind() == Placing.Kind.WORSE))
        .flatMap(row -> row.stream().filter(WorkloadText::isUnbeaten).sorted(byCost).limit(namesTies ? row.size() : 1))
        .toList();
    List<Value> certain = all.stream().filter(value -> !value.hasWarning()).toList();
    return certain.isEmpty() ? all : certain;
  }

  private static boolean isUnbeaten(Value value) {
    return Set.of(Placing.Kind.BEST, Placing.Kind.BEST_COMPARED, Placing.Kind.NO_DIFFERENCE)
        .contains(value.placing().kind()) && !value.isOfBaseline();
  }

  private static String workloads(List<Value> values) {
    List<String> names = values.stream()
        .map(value -> value.point().replaceAll("^YCSB |(?<=^Updates) \\(.*", "") + (value.hasWarning() ? "*" : ""))
        .toList();
    return String.join(names.stream().anyMatch(name -> name.contains(",")) ? "; " : ", ", names);
  }
}
