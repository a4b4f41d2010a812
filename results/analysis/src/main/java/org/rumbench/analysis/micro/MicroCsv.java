package org.rumbench.analysis.micro;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.CsvText;
import org.rumbench.result.Provenance;
import org.rumbench.result.micro.MicroFork;
import org.rumbench.result.micro.MicroResult;
import org.rumbench.result.micro.MicroRun;

/// The scores of microbenchmarks as a table for other tools, with a column for each parameter and condition. A row can
/// be quoted alone, since it also has the machine, the source version and the run's warnings.
public final class MicroCsv {
  /// The level of the interval whose half is JMH's error.
  private static final double CONFIDENCE = 0.999;

  private MicroCsv() {}

  /// The text of the file. What a benchmark lacks is an empty field.
  public static String of(MicroRun run) {
    Map<String, Function<MicroResult, @Nullable Object>> columns = columns(run);
    StringBuilder csv = new StringBuilder(CsvText.line(columns.keySet().stream()));
    for (MicroResult result : run.results()) {
      csv.append(CsvText.line(columns.values().stream().map(column -> column.apply(result))));
    }
    return csv.toString();
  }

  private static Map<String, Function<MicroResult, @Nullable Object>> columns(MicroRun run) {
    Map<String, Function<MicroResult, @Nullable Object>> columns = new LinkedHashMap<>();
    columns.put("benchmark", MicroResult::benchmark);
    names(run, MicroResult::parameters).forEach(name -> columns.put(name, result -> result.parameters().get(name)));
    columns.put("mode", MicroGroup::mode);
    columns.put("score", MicroResult::score);
    columns.put("error", MicroResult::error);
    MicroPercentile.in(run).forEach(each -> columns.put(each.title(), result -> each.of(result).orElse(null)));
    columns.put("unit", MicroResult::unit);
    columns.put("forks", result -> MicroGroup.conditions(result).get("forks"));
    columns.put("disturbed-forks", result -> MicroGroup.forks(result).stream().filter(MicroFork::isDisturbed).count());
    columns.put("error-confidence", _ -> CONFIDENCE);
    columns.put("allocated-bytes-per-op", MicroAnswer::allocatedBytes);
    names(run, MicroGroup::conditions).forEach(name -> columns.putIfAbsent(
        name.toLowerCase(Locale.ROOT).replace(' ', '-'), result -> MicroGroup.conditions(result).get(name)));
    Provenance provenance = run.provenance();
    columns.put("cpu", _ -> provenance.cpu());
    columns.put("cpus", _ -> provenance.cores());
    columns.put("java", _ -> provenance.javaVersion());
    columns.put("commit", _ -> provenance.commit() + (provenance.isDirty() ? " with uncommitted changes" : ""));
    String warnings = String.join(" ", new MicroAnswer(run).warningsOfAllScores());
    columns.put("warnings", _ -> warnings);
    return columns;
  }

  private static Stream<String> names(MicroRun run, Function<MicroResult, Map<String, String>> values) {
    return run.results().stream().flatMap(result -> values.apply(result).keySet().stream()).distinct().sorted();
  }
}
