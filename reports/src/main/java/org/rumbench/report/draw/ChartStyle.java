package org.rumbench.report.draw;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The charts' part of the style sheet, as a page uses it and as a drawing needs it that stands alone.
final class ChartStyle {
  private static final Pattern COLOUR = Pattern.compile("--([a-z0-9-]+): ([^;]+);");
  private static final String RULES = "/* Rules */";

  /// With the palettes for light and dark.
  static final String PAGE = Page.resource("charts.css");

  /// With the light colours written out: few programs other than browsers know variables.
  static final String ALONE = alone();

  private ChartStyle() {}

  private static String alone() {
    int rules = PAGE.indexOf(RULES);
    String text = PAGE.substring(rules + RULES.length()).strip() + "\n";
    Matcher colours = COLOUR.matcher(PAGE.substring(0, PAGE.indexOf('}')));
    while (colours.find()) {
      text = text.replace("var(--" + colours.group(1) + ")", colours.group(2));
    }
    return text;
  }
}
