package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.cost.KeyModel;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.sizing.DataSize;
import org.rumbench.harness.run.TextTable;
import org.rumbench.workload.WorkloadSpec;
import org.rumbench.workload.trace.Trace;

/// The answer of `advise --keys`: a [KeyForecast] for each design, as text.
public final class KeyAdvice {
  private static final String LIMITS = "Each design's compaction policy ran on the keys without values. All records "
      + "have the mean size, a delete frees nothing, compaction keeps up, and there is no clock. Under YCSB A, "
      + "leveled and size-tiered came within 10 % of measured runs; see docs/advise.md.";

  private KeyAdvice() {}

  /// For the question's workload at its size. With `isPlan`, only the question is checked and described.
  public static String of(Question question, boolean isPlan) {
    Scale real = new Scale(question, question.workload(), question.dataBytes());
    long records = real.workload().loadedRecords(real.records());
    UserException.require(real.records() <= WorkloadSpec.MAX_RECORDS, String.format(Locale.ROOT,
        "--keys: --data holds %,d records, above the limit of 2^30; lower it, or leave out --keys", real.records()));
    Configuration settings = DataSize.withRecords(question.plan().base(), records);
    List<EngineFactory> designs = designs(question);
    return AdviceText.question(real) + notes(question.notes()) + (isPlan
        ? ""
        : table(designs, real.workload().hasFixedKeys(), design -> KeyForecast.of(design, settings, () -> {})));
  }

  /// For the keys of a trace, as they are.
  public static String of(Question question, Trace trace, boolean isPlan) {
    List<EngineFactory> designs = designs(question);
    return String.format(Locale.ROOT, "node      %s of memory\ntrace     %,d operations on %,d keys\n",
        AdviceText.memory(question.memoryBytes()), trace.summary().operations(), trace.keyCount())
        + notes(trace.summary().warnings())
        + (isPlan ? "" : table(designs, false, design -> KeyForecast.of(design, question.plan().base(), trace)));
  }

  private static String notes(List<String> notes) {
    return notes.stream().map(AdviceText::wrapped).collect(Collectors.joining());
  }

  private static List<EngineFactory> designs(Question question) {
    List<EngineFactory> designs = question.plan().designs().stream().map(Engines::named)
        .filter(design -> design instanceof KeyModel || question.given().containsKey("engines")).toList();
    designs.forEach(design -> UserException.require(design instanceof KeyModel,
        "--keys: " + design.name() + " is no LSM tree with a compaction policy; leave it out of --set engines"));
    return designs;
  }

  private static String table(
      List<EngineFactory> designs, boolean hasSpace, Function<EngineFactory, KeyForecast> forecasts) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("design", "write amp.", "write amp. of the load", "space amp. of the SSTables"));
    for (EngineFactory design : designs) {
      try {
        KeyForecast forecast = forecasts.apply(design);
        rows.add(List.of(design.name(), number(forecast.write()), number(forecast.loadWrite()),
            number(hasSpace ? forecast.space() : Double.NaN)));
      } catch (IllegalArgumentException | IllegalStateException e) {
        throw new UserException("engine." + design.name() + ": " + e.getMessage());
      }
    }
    return "\nFORECAST from keys alone\n" + TextTable.render(rows, 1) + "\n" + AdviceText.wrapped(LIMITS);
  }

  private static String number(double value) {
    return AdviceText.number(Double.isFinite(value) ? value : null);
  }
}
