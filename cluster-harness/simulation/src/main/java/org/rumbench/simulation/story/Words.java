package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// A line as words, and words as text that a terminal can show.
///
/// Words stand apart by blanks. One that begins with a quote, `"` or `'`, goes on to the next one like it. A word that
/// begins with `#` begins a comment.
final class Words {
  private static final int MOST_SHOWN = 60;
  /// Stands for bytes that could not be decoded.
  private static final char UNDECODED = '\ufffd';

  private Words() {}

  /// The words of a line, comments left out.
  static List<String> of(String line) {
    List<String> words = new ArrayList<>();
    int at = afterBlanks(line, 0);
    while (at < line.length() && line.charAt(at) != '#') {
      char first = line.charAt(at);
      boolean isQuoted = first == '"' || first == '\'';
      int end = isQuoted ? line.indexOf(first, at + 1) : endOfWord(line, at);
      if (end < 0) {
        throw new Mistake("a " + first + " is unmatched: close the quote");
      }
      words.add(line.substring(isQuoted ? at + 1 : at, end));
      if (words.getLast().indexOf(UNDECODED) >= 0) {
        throw new Mistake(shown(words.getLast()) + " has a character that is not UTF-8; save the file as UTF-8");
      }
      int next = isQuoted ? end + 1 : end;
      at = afterBlanks(line, next);
      if (at == next && at < line.length()) {
        throw new Mistake("a space is missing after the quoted " + shown(words.getLast()));
      }
    }
    return words;
  }

  private static int afterBlanks(String line, int from) {
    int at = from;
    while (at < line.length() && isBlank(line.charAt(at))) {
      at++;
    }
    return at;
  }

  private static int endOfWord(String line, int from) {
    int at = from;
    while (at < line.length() && !isBlank(line.charAt(at))) {
      at++;
    }
    return at;
  }

  private static boolean isBlank(char each) {
    return Character.isWhitespace(each) || each == '\u00a0';
  }

  /// A word as it can be shown in a line, and typed again: in quotes where it needs them, with control characters
  /// escaped, and cut when it is long.
  static String shown(String word) {
    int cut = word.length() <= MOST_SHOWN ? word.length() : word.offsetByCodePoints(0, MOST_SHOWN / 2);
    String rest = cut == word.length() ? "" : "... (" + word.length() + " characters)";
    return quoted(escaped(word.substring(0, cut))) + rest;
  }

  /// A text with what would steer a terminal, or cannot be seen, by its number.
  static String escaped(String text) {
    StringBuilder escaped = new StringBuilder();
    text.codePoints().forEach(each -> {
      if (isShowable(each)) {
        escaped.appendCodePoint(each);
      } else {
        escaped.append(String.format(Locale.ROOT, "\\u{%x}", each));
      }
    });
    return escaped.toString();
  }

  private static boolean isShowable(int each) {
    return switch (Character.getType(each)) {
      case Character.CONTROL, Character.FORMAT, Character.SURROGATE, Character.PRIVATE_USE, Character.UNASSIGNED,
          Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> false;
      default -> true;
    };
  }

  private static String quoted(String text) {
    boolean isPlain = !text.isEmpty() && "\"'#".indexOf(text.charAt(0)) < 0 && endOfWord(text, 0) == text.length();
    String quote = text.indexOf('"') < 0 ? "\"" : "'";
    return isPlain ? text : quote + text + quote;
  }
}
