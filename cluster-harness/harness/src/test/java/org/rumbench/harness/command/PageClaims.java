package org.rumbench.harness.command;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.result.StoredRun;

/// Holds a page against its part of `results/published/claims.txt`, whose head describes the format.
final class PageClaims {
  private static final Pattern SOURCE = Pattern.compile("\\{(.+?)}");
  /// Its decimal point must not pass for the full stop of a quotation.
  private static final String NUMBER = "(\\d(?:[\\d,.]*\\d)?)(?![,.]?\\d)";
  private static final Pattern DECIMAL = Pattern.compile("(?<![\\w.-])\\d+[.,]\\d+(?![.\\d]*\\.\\d)");

  private final List<String> faults = new ArrayList<>();
  private final StringBuilder filled;
  private String unquoted;

  /// `claims` are the lines for this page alone.
  PageClaims(String page, String claims, Map<String, StoredRun> runs) {
    filled = new StringBuilder(page);
    unquoted = page;
    QuotedRun run = null;
    for (String line : statements(claims)) {
      if (line.startsWith("run ")) {
        run = new QuotedRun(requireNonNull(runs.get(line.substring("run ".length())), line));
      } else if (line.startsWith("> ")) {
        fill(line.substring(2), new QuotedNumbers(requireNonNull(run), runs, faults));
      } else {
        RankingClaim.parse(line).counterExamples(requireNonNull(run)).forEach(pair -> faults.add(line + ": " + pair));
      }
    }
    DECIMAL.matcher(unquoted.replaceAll("(?s)```.*?```|`[^`]*`|Maven [\\d.]+", "")).results()
        .forEach(found -> faults.add("a number without a source: " + found.group()));
  }

  /// The part of the file on one page.
  static String of(String page, String file) {
    return file.split("(?m)^page " + Pattern.quote(page) + "$", 2)[1].split("(?m)^page ", 2)[0];
  }

  /// Without comments, and with each quotation in one line.
  private static List<String> statements(String claims) {
    return Pattern.compile("(?m)^> .*(\n> .*)*|^[a-z].*").matcher(claims).results()
        .map(found -> found.group().replace("\n> ", " ")).toList();
  }

  private void fill(String quotation, QuotedNumbers numbers) {
    List<String> sources = SOURCE.matcher(quotation).results().map(found -> found.group(1)).toList();
    Pattern pattern = pattern(quotation, sources);
    List<MatchResult> places = pattern.matcher(filled.toString()).results().toList();
    if (places.size() != 1) {
      faults.add("the page has this " + places.size() + " times instead of once: " + quotation);
      return;
    }
    for (int i = sources.size(); i > 0; i--) {
      filled.replace(places.getFirst().start(i), places.getFirst().end(i), numbers.of(sources.get(i - 1)));
    }
    unquoted = pattern.matcher(unquoted)
        .replaceFirst(Matcher.quoteReplacement(SOURCE.matcher(quotation).replaceAll("")));
  }

  /// Matches the quotation with any numbers, and unless it is a row, with any line breaks.
  private static Pattern pattern(String quotation, List<String> sources) {
    String[] texts = SOURCE.split(quotation, -1);
    boolean isRow = quotation.startsWith("|");
    String space = isRow ? " " : "\\s+";
    StringBuilder pattern = new StringBuilder(isRow ? "(?m)^" : "");
    for (int i = 0; i < texts.length; i++) {
      pattern.append(Stream.of(texts[i].split(" ", -1)).map(Pattern::quote).collect(Collectors.joining(space)));
      if (i < sources.size()) {
        // Cells end before the closing bar of their row.
        pattern.append(QuotedNumbers.isOneNumber(sources.get(i)) ? NUMBER : "(.*[^|\\s])");
      }
    }
    return Pattern.compile(pattern.toString());
  }

  /// The page with the numbers of the runs.
  String filled() {
    return filled.toString();
  }

  /// Missing quotations, and what contradicts the others.
  List<String> faults() {
    return faults;
  }
}
