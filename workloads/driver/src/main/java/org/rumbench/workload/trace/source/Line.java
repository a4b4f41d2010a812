package org.rumbench.workload.trace.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.Locale;

/// A line in a shared buffer and the fields that a reader finds in it. A malformed field is an
/// [IllegalArgumentException].
final class Line {
  private static final int MAX_QUOTED_BYTES = 40;
  private static final int MAX_FIELDS = 1 << 21;

  byte[] bytes = new byte[0];
  int start;
  int end;
  private int[] bounds = new int[32];
  private int fields;

  void wrap(byte[] bytes, int start, int end) {
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    fields = 0;
  }

  /// Whether it has only whitespace and separators, like an empty row of a spreadsheet.
  boolean isBlank() {
    for (int i = start; i < end; i++) {
      if (!isSpace(i) && bytes[i] != ',' && bytes[i] != ';') {
        return false;
      }
    }
    return true;
  }

  /// The start of the line: enough to recognize its format.
  String head() {
    return new String(bytes, start, Math.min(end - start, 4096), ISO_8859_1).stripTrailing();
  }

  /// Splits at whitespace into at most `limit` fields; the last one takes the rest.
  void splitWords(int limit) {
    fields = 0;
    for (int i = skipSpace(start, end); i < end; i = skipSpace(i, end)) {
      int from = i;
      i = fields + 1 == limit ? end : i;
      while (i < end && !isSpace(i)) {
        i++;
      }
      addTrimmed(from, i);
    }
  }

  /// Splits a CSV row. Fields are trimmed, and quoted ones are unescaped in place.
  void splitCsv(char separator) {
    fields = 0;
    for (int i = start; i <= end; i++) {
      int from = i;
      while (i < end && bytes[i] != separator) {
        i++;
      }
      from = skipSpace(from, i);
      if (from < i && bytes[from] == '"') {
        i = addQuoted(from + 1, separator);
      } else {
        addTrimmed(from, i);
      }
    }
  }

  private int addQuoted(int from, char separator) {
    int to = from;
    for (int i = from; i < end; i++) {
      if (bytes[i] == '"' && (++i == end || bytes[i] != '"')) {
        add(from, to);
        for (; i < end && bytes[i] != separator; i++) {
          if (!isSpace(i)) {
            throw new IllegalArgumentException("text after the closing quote of column " + fields);
          }
        }
        return i;
      }
      bytes[to++] = bytes[i];
    }
    throw new IllegalArgumentException("no closing quote in column " + (fields + 1));
  }

  int skipSpace(int from, int to) {
    while (from < to && isSpace(from)) {
      from++;
    }
    return from;
  }

  private boolean isSpace(int index) {
    return bytes[index] == ' ' || bytes[index] == '\t';
  }

  private void addTrimmed(int from, int to) {
    while (to > from && isSpace(to - 1)) {
      to--;
    }
    add(from, to);
  }

  void clearFields() {
    fields = 0;
  }

  void add(int from, int to) {
    if (2 * fields == bounds.length) {
      if (fields >= MAX_FIELDS) {
        throw new IllegalArgumentException("more than " + MAX_FIELDS + " columns or arguments");
      }
      bounds = Arrays.copyOf(bounds, 2 * bounds.length);
    }
    bounds[2 * fields] = from;
    bounds[2 * fields++ + 1] = to;
  }

  int fields() {
    return fields;
  }

  int from(int field) {
    return bounds[2 * field];
  }

  int to(int field) {
    return bounds[2 * field + 1];
  }

  int length(int field) {
    return to(field) - from(field);
  }

  String text(int field) {
    return new String(bytes, from(field), length(field), ISO_8859_1);
  }

  String upperCase(int field) {
    return text(field).toUpperCase(Locale.ROOT);
  }

  /// A field as an error message shows it: short and printable.
  String quoted(int field) {
    String text = length(field) > MAX_QUOTED_BYTES ? text(field).substring(0, MAX_QUOTED_BYTES) + "..." : text(field);
    return "'" + text.replaceAll("[^ -~]", "?") + "'";
  }

  /// A whole number from 0 to `max`; `name` is for the error message.
  long number(int field, String name, long max) {
    return number(field, name, 0, max);
  }

  /// `min` is not negative.
  long number(int field, String name, long min, long max) {
    long value = digits(from(field), to(field));
    if (value < 0) {
      value = wholeDecimal(text(field));
    }
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          name + " is " + quoted(field) + "; expected a whole number from " + min + " to " + max);
    }
    return value;
  }

  /// Data frames write 17 as `17.0`. Returns -1 for anything else, such as the ambiguous `17.000`.
  private static long wholeDecimal(String text) {
    return text.matches("\\d{1,18}\\.0") ? Long.parseLong(text, 0, text.length() - 2, 10) : -1;
  }

  /// The value of 1 to 18 decimal digits, or -1 for anything else.
  long digits(int from, int to) {
    long value = 0;
    for (int i = from; i < to; i++) {
      if (bytes[i] < '0' || bytes[i] > '9') {
        return -1;
      }
      value = value * 10 + bytes[i] - '0';
    }
    return to > from && to - from <= 18 ? value : -1;
  }

  /// The value of two hexadecimal digits, or a negative number for anything else.
  int hexByte(int index) {
    return index + 2 > end ? -1 : Character.digit(bytes[index] & 0xff, 16) << 4
        | Character.digit(bytes[index + 1] & 0xff, 16);
  }
}
