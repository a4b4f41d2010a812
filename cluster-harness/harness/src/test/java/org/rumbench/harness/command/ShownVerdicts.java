package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.analysis.answer.Value;
import org.rumbench.analysis.answer.ValueTable;
import org.rumbench.analysis.text.Units;
import org.rumbench.analysis.verdict.PairVerdict;
import org.rumbench.analysis.verdict.Placing;
import org.rumbench.harness.run.AnsweredRun;
import org.rumbench.harness.run.RunText;
import org.rumbench.report.ReportPage;
import org.rumbench.report.TableExport;

/// Reads the values and their verdicts from each output of a run as a reader would, and compares them with the CSV.
final class ShownVerdicts {
  private static final String NUMBER = "-?\\d(?:[\\d,]*\\d)?(?:\\.\\d+)?(?:e[-+]\\d+)?";
  private static final String TIE = "no significant difference";
  private static final String UNCOMPARED = "not compared";
  private static final String BOLD = "bold";
  private static final String OF_A_PAIR = ".*\\d against \\d.*";
  private static final Pattern WORDS =
      Pattern.compile("best compared|best|worse|better|not compared|no significant difference|~|^[\\d.,]+x(?= |$)");

  private record Shown(String number, String verdict) {}

  private ShownVerdicts() {}

  /// Returns how many values have a verdict.
  static int assertOneForEachValue(AnsweredRun run) throws IOException {
    return assertOneForEachValue(run, ReportPage.render(run.completed(), run.studies()));
  }

  /// The same for a run whose page has been drawn.
  static int assertOneForEachValue(AnsweredRun run, String page) {
    String id = run.completed().record().id();
    ValueTable table = run.answer().table();
    List<Shown> all = find(",(-?[\\d.E-]+),([a-z ]*),(?:true|false),", export(TableExport.CSV, run))
        .map(each -> new Shown(Units.number(Double.parseDouble(each.group(1))), each.group(2))).toList();
    List<Shown> values = all.subList(0, (int) table.values().count());
    table.values().forEach(value -> assertAgreesWithItsPairs(id, value));

    String markdown = export(TableExport.MARKDOWN, run).replaceAll("(?m)^.*\n\\|---.*\n", "");
    List<Shown> marks = marks(markdown, "\\| .*", " \\|( |$)");
    assertThat(marks).as("Markdown of %s", id).zipSatisfy(all, ShownVerdicts::assertMarkFits);
    assertThat(marks(export(TableExport.LATEX, run), "\\S.* & .*", " & | \\\\\\\\$"))
        .as("LaTeX of %s", id).containsExactlyInAnyOrderElementsOf(marks);

    List<MatchResult> cells = find("<td title=\"([^\"]*)\">(.*?)(?=<span|<td|<tr|</t)", page).toList();
    if (!cells.isEmpty()) {
      List<Shown> tips = cells.stream().flatMap(cell -> Stream.of(cell.group(1).split("; ", -1)))
          .flatMap(tip -> find("^" + NUMBER, tip).map(number -> new Shown(number.group(), verdict(tip)))).toList();
      assertThat(tips).as("page of %s", id).startsWith(all.toArray(Shown[]::new));
      assertThat(cells.stream().flatMap(cell -> find("<b>(" + NUMBER + ")", cell.group(2))).map(each -> each.group(1)))
          .as("bold in the page of %s", id).containsExactlyElementsOf(numbers(marks, BOLD));
    }

    assertTerminalHas("details of " + id, RunText.render(run), ranked(table), all);
    String screen = RunText.firstScreen(run);
    if (table.hasDesignsAcross()) {
      assertThat(marks(screen, "  \\S.*  .*", "  +"))
          .as("first screen of %s", id).startsWith(marks.subList(0, values.size()).toArray(Shown[]::new));
    } else {
      assertTerminalHas("first screen of " + id, screen, ranked(run.briefAnswer().table()), all);
    }
    return (int) all.stream().filter(each -> !each.verdict.isEmpty()).count();
  }

  private static List<Shown> ranked(ValueTable table) {
    return table.ranked().map(value -> new Shown(Units.number(value.median()), value.verdict())).toList();
  }

  /// The report's section on pairs shows these.
  private static void assertAgreesWithItsPairs(String id, Value value) {
    PairVerdict toBest = value.placing().toBest();
    if (value.placing().kind() == Placing.Kind.NO_DIFFERENCE && toBest != null) {
      assertThat(toBest.isCompared() && !toBest.isDecided()).as("tie of %s in %s", value.design(), id).isTrue();
    }
    if (value.isLeading()) {
      assertThat(value.verdicts()).as("pairs of %s in %s", value.design(), id).noneMatch(PairVerdict::isWorse);
    }
  }

  private static void assertMarkFits(Shown mark, Shown value) {
    assertThat(mark.number).isEqualTo(value.number);
    assertThat(mark.verdict).as("mark of %s", value).isIn(switch (value.verdict) {
      case "best" -> List.of(BOLD);
      case TIE -> List.of(BOLD, "");
      case UNCOMPARED -> List.of(UNCOMPARED);
      default -> List.of("");
    });
  }

  /// Each ranked value has its verdict, and none has another one in any table.
  private static void assertTerminalHas(String where, String text, List<Shown> ranked, List<Shown> all) {
    List<Shown> shown = inTerminal(text.lines().filter(line -> !line.matches(OF_A_PAIR)).toList());
    List<Shown> left = new ArrayList<>(shown);
    assertThat(ranked.stream().filter(each -> !each.verdict.isEmpty() && !left.remove(each))).as(where).isEmpty();
    List<String> numbers = ranked.stream().map(Shown::number).toList();
    assertThat(shown.stream().filter(each -> !each.verdict.isEmpty() && numbers.contains(each.number)))
        .as(where).isSubsetOf(all);
  }

  /// A verdict follows its value, or stands in the lines below it.
  private static List<Shown> inTerminal(List<String> lines) {
    List<Shown> shown = new ArrayList<>();
    String value = "(?:(?<=  )|(?<=/ )|(?<=[a-z~] \\())(" + NUMBER + ")\\*?(?=[ ,]|$)";
    for (int line = 0; line < lines.size(); line++) {
      for (MatchResult number : find(value, lines.get(line)).toList()) {
        String beside = lines.get(line).substring(number.end())
            .replaceFirst("^ +\\(" + NUMBER + "\\*?\\??\\)", "").strip();
        String words = verdict(beside.split("  | / |(?<=[a-z~]) \\(", 2)[0]);
        for (int below = line + 1; words.isEmpty() && below < lines.size() && lines.get(below).matches("(   |late).*");
            below++) {
          String next = lines.get(below);
          words = next.length() > number.start() ? verdict(cellAt(next, number.start())) : "";
        }
        shown.add(new Shown(number.group(1), words));
      }
    }
    return shown;
  }

  /// A ratio on a line of its own is no verdict: its words follow.
  private static String cellAt(String line, int column) {
    return line.substring(column).split("  ", 2)[0].replaceFirst("^[\\d.,]+x", "");
  }

  /// A ratio without words is worse.
  private static String verdict(String text) {
    List<String> words = WORDS.matcher(text).results().map(MatchResult::group).toList();
    if (words.isEmpty()) {
      return "";
    }
    return words.getLast().endsWith("x") ? "worse" : words.getLast().replace("~", TIE);
  }

  /// The numbers in the fields of the lines that match `row`, each as bold, not compared or plain.
  private static List<Shown> marks(String text, String row, String separator) {
    return text.lines().filter(line -> line.matches(row))
        .flatMap(line -> Stream.of(line.strip().split(separator, -1)).skip(1))
        .map(field -> field.replaceAll("^\\\\parbox.*?raggedleft |\\\\\\*|\\{\\*}", ""))
        .map(field -> field.replaceAll("\\*\\*(?=-?\\d)|\\\\textbf\\{", "[").replace("*", ""))
        .filter(field -> field.matches("\\[?" + NUMBER + "([]}?\\\\].*| [(/].*)?"))
        .flatMap(field -> find("(?<![\\w.,])(\\[)?((?>" + NUMBER + "))(?![×x$])(\\?)?", field))
        .map(each -> new Shown(each.group(2), mark(each)))
        .toList();
  }

  private static String mark(MatchResult value) {
    if (value.group(1) != null) {
      return BOLD;
    }
    return value.group(3) == null ? "" : UNCOMPARED;
  }

  private static List<String> numbers(List<Shown> values, String verdict) {
    return values.stream().filter(each -> each.verdict.equals(verdict)).map(Shown::number).toList();
  }

  private static String export(TableExport format, AnsweredRun run) {
    return format.of(run.completed(), run.studies());
  }

  private static Stream<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results();
  }
}
