package org.rumbench.harness.run;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.answer.ValueTable.Column;
import org.rumbench.analysis.answer.ValueTable.Field;
import org.rumbench.analysis.answer.ValueTable.Row;
import org.rumbench.analysis.metric.Ageings;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.metric.OfferedRate;
import org.rumbench.analysis.verdict.Obstacle;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.warning.CpuContention;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.result.RunRecord;

/// Joins the two parts of a quickstart into the one table that ends it in the terminal. That table has the simulated
/// tails, unless an older quickstart has measured ones that can be ranked.
final class QuickstartTable {
  private static final int MOST_SENTENCES = 4;
  private static final Field NOT_SIMULATED = new Field(List.of(), "not simulated");

  private QuickstartTable() {}

  /// The simulation must have a table.
  static RunAnswer answer(AnsweredRun run, TailSimulation simulation) {
    RunRecord record = run.completed().record();
    if (run.stored().hasOnlySimulatedTails()) {
      return withSimulatedTails(run.answer(), simulation, "The tails assume");
    }
    return ranksTails(record, run.answer().table())
        ? withMeasuredTails(run.answer(), simulation)
        : withSimulatedTails(WhatIf.answer(withoutTails(record, run.answer().table()), run.studies()), simulation,
            "Measured tails cannot be ranked. Modelled ones assume");
  }

  /// The conditions that both parts share. A quickstart with another workload has no simulation.
  static String heading(TailSimulation simulation) {
    return "YCSB A (half reads, half overwrites): " + TailSimulation.setup(simulation.table().rivals().run());
  }

  /// A tail that is mostly a wait for a CPU does not belong to its design, however clear the difference is.
  private static boolean ranksTails(RunRecord record, ValueTable table) {
    return CpuContention.sentences(record, table.metrics()).isEmpty()
        && table.ranked().filter(value -> value.metric().isLatency())
            .flatMap(value -> Stream.ofNullable(value.placing().toBest())).anyMatch(PairVerdict::isDecided);
  }

  /// Its answer has neither the no-op engine nor a warning that affects only the tails.
  private static RunRecord withoutTails(RunRecord record, ValueTable table) {
    List<String> keys = table.metrics().stream().filter(metric -> !metric.isLatency()).map(Metric::key).toList();
    return new RunRecord(record.schemaVersion(), record.id(), record.provenance(),
        record.experiment().withFigures(keys), record.floor(), record.cells(), record.digest());
  }

  private static RunAnswer withMeasuredTails(RunAnswer measured, TailSimulation simulation) {
    ValueTable table = measured.table();
    boolean hasFloor = table.rows().stream().anyMatch(row -> row.design().equals(ValueTable.FLOOR));
    List<String> notes = notes(table,
        "Times are measured, the tails" + OfferedRate.suffix(table.rivals().summaries(), Metric.READ_P99) + ".",
        hasFloor ? "The no-op engine stores nothing." : "",
        "The report adds modelled tails for cloud disks.");
    List<String> missing = isFinished(simulation) ? List.of() : List.of(simulation.sentences().getFirst());
    return new RunAnswer(measured.findings(), sentences(measured, missing, measured.warnings()), measured.details(),
        table.withNotes(notes), measured.warnings(), measured.metrics(), null, null);
  }

  /// The note on the tails begins with `lead`.
  private static RunAnswer withSimulatedTails(RunAnswer measured, TailSimulation simulation, String lead) {
    ValueTable counts = measured.table();
    ValueTable tails = simulation.table();
    List<Column> headings = joined(headings(counts, "measured"), headings(tails, "modelled"));
    List<String> notes =
        notes(counts, lead + " cloud disks at " + TailSimulation.rate(tails.rivals().run()) + ", not your disk.");
    ValueTable table = new ValueTable(counts.rivals(), joined(counts.metrics(), tails.metrics()), counts.orientation(),
        headings, counts.rows().stream().map(row -> withTails(row, tails)).toList(), notes, "");
    List<String> ofTails = isFinished(simulation)
        ? simulation.sentences().stream().limit(1).toList()
        : simulation.sentences();
    List<Warning> warnings = joined(measured.warnings(), simulation.warnings());
    // The notes of the table say enough on where the counts come from.
    String details = measured.details().replace(Ageings.sentence(counts.rivals().run()).strip(), "").strip();
    return new RunAnswer(measured.findings(), sentences(measured, ofTails, warnings), details, table,
        warnings, measured.metrics(), null, null);
  }

  /// The sentences of an unfinished simulation begin with what is missing from it.
  private static boolean isFinished(TailSimulation simulation) {
    return simulation.state() == TailSimulation.State.FINISHED;
  }

  /// The last measured findings give way to warnings, because the table shows them too. The first always stays.
  private static List<String> sentences(RunAnswer measured, List<String> ofTails, List<Warning> warnings) {
    int ofWarnings = Warning.lines(warnings.stream().filter(each -> !each.isForDetails()).toList()).size();
    int room = Math.max(1, MOST_SENTENCES - ofTails.size() - ofWarnings);
    return joined(measured.sentences().stream().limit(room).toList(), ofTails);
  }

  /// The heading of each time begins with its `kind`.
  private static List<Column> headings(ValueTable table, String kind) {
    List<Column> headings = new ArrayList<>(table.columns());
    for (int i = 0; i < headings.size(); i++) {
      Column column = headings.get(i);
      if (table.metrics().get(i).isTimed()) {
        headings.set(i, new Column(kind + " " + RunText.unbroken(column.name()), column.unit()));
      }
    }
    return headings;
  }

  private static Row withTails(Row row, ValueTable tails) {
    List<Field> fields = tails.rows().stream().filter(each -> each.design().equals(row.design())).findFirst()
        .map(Row::fields).orElse(tails.columns().stream().map(_ -> NOT_SIMULATED).toList());
    return new Row(row.group(), row.name(), row.design(), joined(row.fields(), fields), row.label());
  }

  private static List<String> notes(ValueTable table, String... onTimes) {
    List<String> notes = new ArrayList<>();
    if (table.values().anyMatch(Value::isUncompared)) {
      notes.add(onlyLacksRepeats(table) ? "? needs more repeats." : "? means not compared.");
    }
    notes.add("Bytes and reads are counted per replica.");
    notes.addAll(List.of(onTimes));
    return notes.stream().filter(note -> !note.isEmpty()).toList();
  }

  private static boolean onlyLacksRepeats(ValueTable table) {
    return table.values().filter(Value::isUncompared)
        .allMatch(value -> value.verdicts().stream().anyMatch(pair -> pair.obstacle() == Obstacle.NEEDS_REPEATS));
  }

  private static <T> List<T> joined(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
