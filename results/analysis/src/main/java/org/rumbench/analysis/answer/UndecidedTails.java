package org.rumbench.analysis.answer;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.warning.CpuContention;
import org.rumbench.analysis.warning.RunWarnings;
import org.rumbench.analysis.warning.Warning;
import org.rumbench.result.RunRecord;

/// Says why a run on this machine's own disk has compared the tails of its designs, and cannot rank them.
final class UndecidedTails {
  private UndecidedTails() {}

  /// Empty if the table shows some tail as worse or better than another, or if none was compared.
  static Optional<String> sentence(RunRecord run, ValueTable table) {
    List<PairVerdict> pairs = table.ranked().flatMap(value -> value.verdicts().stream())
        .filter(pair -> pair.metric().isLatency()).toList();
    boolean isOfOnePoint = table.rows().stream().allMatch(row -> row.group().isEmpty())
        && pairs.stream().allMatch(pair -> pair.subject().sweep().equals(pair.reference().sweep()));
    boolean isOpen = pairs.stream()
        .anyMatch(pair -> pair.isCompared() && pair.outcome() == PairVerdict.Outcome.UNDECIDED);
    boolean isRanked = table.ranked().flatMap(value -> Stream.ofNullable(value.placing().toBest()))
        .anyMatch(pair -> pair.metric().isLatency() && pair.isDecided());
    if (!isOfOnePoint || !isOpen || isRanked
        || run.cells().stream().anyMatch(cell -> cell.isSimulated() || cell.hasEmulatedDisk())) {
      return Optional.empty();
    }
    return Optional.of(CpuContention.sentences(run, table.metrics()).isEmpty()
        ? "The measured tails cannot be ranked: they vary more within the run than between the designs."
        : "The measured tails cannot be ranked: on this machine's " + run.provenance().cores()
            + " cores, many slow requests wait for a CPU.");
  }

  /// Leaves the first screen one remark on tails that are mostly CPU wait: the [#sentence], or else
  /// the warning. A longer phase would not help them. Other causes stay, and so does the reason of every asterisk.
  static List<Warning> saidOnce(RunRecord run, ValueTable table, List<Warning> warnings) {
    if (warnings.stream().noneMatch(each -> each.summary().equals(CpuContention.SUMMARY))) {
      return warnings;
    }
    boolean hasSentence = sentence(run, table).isPresent();
    List<Warning> ofShortPhases = new RunWarnings(run, table.metrics()).ofShortPhases().toList();
    Predicate<Warning> isRepeated =
        each -> each.summary().equals(CpuContention.SUMMARY) ? hasSentence : ofShortPhases.contains(each);
    return warnings.stream().map(each -> isRepeated.test(each) ? each.forDetails() : each).toList();
  }
}
