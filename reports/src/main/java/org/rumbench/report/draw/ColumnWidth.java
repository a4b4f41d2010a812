package org.rumbench.report.draw;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The printed width of exported figures. They are laid out for it, so their text has the same size at every width.
public record ColumnWidth(double millimetres) {
  private static final double MILLIMETRES_PER_POINT = 25.4 / 72;
  /// Prints the charts' 12-pixel text at 8 pt.
  static final double MILLIMETRES_PER_PIXEL = MILLIMETRES_PER_POINT * 8 / 12;
  private static final Pattern LENGTH = Pattern.compile("(\\d+(?:\\.\\d+)?) ?(mm|cm|in|pt)");

  /// Refuses a width that leaves no room for the labels.
  public ColumnWidth {
    if (!(millimetres >= 70 && millimetres <= 400)) {
      throw new IllegalArgumentException("must be between 70mm and 400mm");
    }
  }

  /// Parses a length such as `85mm`, `8.5cm`, `3.33in` or `241pt`.
  public static ColumnWidth parse(String text) {
    Matcher length = LENGTH.matcher(text.strip().toLowerCase(Locale.ROOT));
    if (!length.matches()) {
      throw new IllegalArgumentException("expected a length in mm, cm, in or pt, such as 85mm");
    }
    return new ColumnWidth(Double.parseDouble(length.group(1)) * switch (length.group(2)) {
      case "cm" -> 10;
      case "in" -> 25.4;
      case "pt" -> MILLIMETRES_PER_POINT;
      default -> 1;
    });
  }

  double pixels() {
    return millimetres / MILLIMETRES_PER_PIXEL;
  }
}
