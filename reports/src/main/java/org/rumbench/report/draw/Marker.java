package org.rumbench.report.draw;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The symbol of a [Palette] class, which identifies a design in print without colour.
///
/// @param outline  SVG path data relative to the point
/// @param isHollow whether it is filled with the background
record Marker(String outline, boolean isHollow) {
  private static final Pattern DESIGN_LINE = Pattern.compile("s(\\d+) d\\d+\\b(?!.*forecast)");
  private static final List<String> OUTLINES = List.of(
      "m-3 0a3 3 0 1 0 6 0 3 3 0 1 0-6 0", // circle
      "m-3-3h6v6h-6z", // square
      "m0-4 4 7h-8z", // triangle
      "m0-4 4 4-4 4-4-4z", // diamond
      "m0 4 4-7h-8z", // triangle, down
      "m4 0-7 4v-8z", // triangle, right
      "m-4 0 7 4v-8z", // triangle, left
      "m-3-4h6l-6 8h6z", // hourglass
      "m-4-3v6l8-6v6z", // bow tie
      "m0-5 1 4 4 1-4 1-1 4-1-4-4-1 4-1z", // star
      "m-2-4h4v8h-4z"); // bar

  /// Whether a style is that of a design's measured line.
  static boolean isOfDesign(String style) {
    return DESIGN_LINE.matcher(style).lookingAt();
  }

  /// The marker of a style; a hollow circle if it is not a design's.
  static Marker of(String style) {
    Matcher matcher = DESIGN_LINE.matcher(style);
    int number = matcher.lookingAt() ? Integer.parseInt(matcher.group(1)) : OUTLINES.size();
    return new Marker(OUTLINES.get(number % OUTLINES.size()), number >= OUTLINES.size());
  }
}
