package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.LatencySummary;

/// How stored text and figures are written on a page: escaped, with units, with three to four significant digits.
public final class Text {
  private static final double KIBI = 1024;

  private Text() {}

  /// Escapes text for element content and quoted attributes.
  public static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length() + 16);
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case '&' -> escaped.append("&amp;");
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '"' -> escaped.append("&quot;");
        case '\'' -> escaped.append("&#39;");
        default -> escaped.append(c);
      }
    }
    return escaped.toString();
  }

  /// A figure as the sentences write it; a dash if there is none.
  public static String number(double value) {
    return Double.isFinite(value) ? Units.number(value) : "–";
  }

  /// A count with thousands separators.
  public static String count(long value) {
    StringBuilder text = new StringBuilder().append(value);
    for (int place = text.length() - 3; place > (value < 0 ? 1 : 0); place -= 3) {
      text.insert(place, ',');
    }
    return text.toString();
  }

  /// Bytes with a binary unit.
  public static String bytes(double bytes) {
    String[] units = {"B", "KiB", "MiB", "GiB", "TiB"};
    int unit = 0;
    double value = bytes;
    while (Math.abs(value) >= KIBI && unit < units.length - 1) {
      value /= KIBI;
      unit++;
    }
    return number(value) + " " + units[unit];
  }

  /// Bytes with a binary unit.
  public static String bytes(long bytes) {
    return bytes((double) bytes);
  }

  /// Nanoseconds in milliseconds, without unit.
  public static String millis(double nanos) {
    return number(nanos / 1e6);
  }

  /// Nanoseconds in milliseconds, without unit.
  public static String millis(long nanos) {
    return millis((double) nanos);
  }

  /// A percentile such as 0.99 in milliseconds, or a dash if fewer than ten of `count` samples lie beyond it.
  public static String percentile(long count, double percentile, long nanos) {
    return LatencySummary.supports(count, percentile) ? millis(nanos) : "–";
  }

  /// A coordinate of a drawing, to a tenth.
  static String coordinate(double value) {
    return fixed(Math.round(value * 10), 10);
  }

  /// The height of a point, to a hundredth.
  static String fineCoordinate(double value) {
    return fixed(Math.round(value * 100), 100);
  }

  /// Pages have many thousands of them, too many for a formatter.
  private static String fixed(long parts, int unit) {
    long whole = Math.abs(parts) / unit;
    long rest = Math.abs(parts) % unit;
    String decimals = rest == 0 ? "" : rest * 10 % unit == 0 ? "." + rest * 10 / unit : "." + (rest < 10 ? "0" : "") + rest;
    return (parts < 0 ? "-" : "") + whole + decimals;
  }

  /// About how long a text is in the small letters of charts: none of the usual fonts is wider.
  public static double width(String text) {
    double width = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      width += "ijl.,:;|'!()[] ".indexOf(c) >= 0 ? 4.4 : "ftr-/".indexOf(c) >= 0 ? 5.2 : "mwMW%@".indexOf(c) >= 0 ? 11.6
          : Character.isUpperCase(c) || c > 0x2e7f ? 9.2 : 7.6;
    }
    return width;
  }

  /// The words of a text in lines that each have that much room.
  public static List<String> lines(String text, double room) {
    List<String> lines = new ArrayList<>();
    String line = "";
    for (String word : text.split("\\s+", -1)) {
      String longer = line.isEmpty() ? word : line + " " + word;
      if (!line.isEmpty() && width(longer) > room) {
        lines.add(line);
        longer = word;
      }
      line = longer;
    }
    lines.add(line);
    return lines;
  }

  /// An ISO time without what is shorter than a second.
  public static String moment(String time) {
    return time.replaceFirst("(:[0-9]{2})\\.[0-9]+", "$1").replace('T', ' ');
  }
}
