package org.rumbench.workload.system;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The lines of a properties file, by the rules of `java.util.Properties`, with three differences: names are read in lower
/// case, a name with two values is refused, and an escape without its digits, as in the path of a Windows user, is text.
public final class PropertyLines {
  /// A backslash with what follows it.
  private static final Pattern ESCAPE = Pattern.compile("\\\\(u[0-9a-fA-F]{4}|.|$)", Pattern.DOTALL);

  private static final Pattern QUOTED_LINE = Pattern.compile("(?m)^\\s*\"([^\"\\r\\n]*[=:][^\"\\r\\n]*)\"[ \\t]*$");
  private static final Pattern WINDOWS_DIRECTORY =
      Pattern.compile("(?m)^([^#!\\r\\n]*[=:]\\s*[A-Za-z]:\\\\[^\\r\\n]*?)\\\\$");

  private PropertyLines() {}

  /// The properties by name; `source` is for the message of an [IllegalArgumentException].
  static Map<String, String> parse(String source, String text) {
    Map<String, String> result = new TreeMap<>();
    asWritten(source, text).forEach((name, value) -> result.put(name.toLowerCase(Locale.ROOT), value));
    return result;
  }

  /// The same with the names as written, which matters to the properties of a binding.
  public static Map<String, String> asWritten(String source, String text) {
    Map<String, String> result = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    Properties collecting = new Properties() {
      private static final long serialVersionUID = 1L;

      @Override
      public synchronized Object put(Object key, Object value) {
        String earlier = result.putIfAbsent(key.toString(), value.toString());
        if (earlier != null && !earlier.strip().equals(value.toString().strip())) {
          throw new IllegalArgumentException(
              "workload " + source + ": " + key + " is set twice, as " + earlier + " and as " + value + "; keep one");
        }
        return value;
      }
    };
    load(text, collecting);
    return result;
  }

  private static void load(String text, Properties target) {
    try {
      target.load(new StringReader(withoutBrokenEscapes(unquoted(text))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Spreadsheets put a whole line in quotes. And a directory of a Windows user ends in what would join the next line.
  private static String unquoted(String text) {
    String lines = QUOTED_LINE.matcher(text).replaceAll("$1");
    return WINDOWS_DIRECTORY.matcher(lines).replaceAll("$1\\\\\\\\");
  }

  /// `Properties` refuses a whole file for a backslash before the word `users`.
  private static String withoutBrokenEscapes(String text) {
    return ESCAPE.matcher(text).replaceAll(escape -> {
      String written = escape.group();
      return Matcher.quoteReplacement(written.equals("\\u") ? "\\\\u" : written);
    });
  }
}
