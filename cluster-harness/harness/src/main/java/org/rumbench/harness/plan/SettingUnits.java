package org.rumbench.harness.plan;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.analysis.text.Units;

/// Converts durations and sizes to the unit that ends the name of their setting: `2min` for `run.seconds` is 120.
public final class SettingUnits {
  private static final Pattern PERCENT = Pattern.compile("([0-9.]+) ?%");
  /// Cassandra's forms too.
  private static final Pattern PERCENTILE = Pattern.compile("(?i)p?([0-9.]+) ?(%|p|percentile)?");

  private SettingUnits() {}

  /// A quantity with a unit as a bare number. Any other text is returned unchanged, for the caller to validate.
  public static String convert(String key, String text) {
    Matcher percentage = (key.endsWith("Percentile") ? PERCENTILE : PERCENT).matcher(text);
    if (key.matches(".*[pP]ercent(ile)?") && percentage.matches()) {
      return percentage.group(1);
    }
    Optional<String> unit = Units.ofSetting(key);
    if (unit.isEmpty() || text.isEmpty() || !Character.isLetter(text.charAt(text.length() - 1))) {
      return text;
    }
    try {
      String quantity = key.endsWith("PerSecond") ? text.replaceFirst("/s$", "")
          : unit.get().equals("s") ? text.replaceFirst("(?<=[0-9 ])m$", "min") : text;
      double value = Units.parse(quantity, unit.get());
      // No power of ten is a whole number of MiB.
      boolean isRounded = unit.get().equals("MiB") && value >= 50 && text.matches("(?i).*[kmgt]b");
      return BigDecimal.valueOf(isRounded ? Math.rint(value) : value).stripTrailingZeros().toPlainString();
    } catch (IllegalArgumentException e) {
      return text;
    }
  }

  /// The end of an error message that says which units a key takes; empty if none.
  public static String hint(String key) {
    return Units.ofSetting(key).filter(Units::isDurationOrSize)
        .map(unit -> " (in " + unit + "); it may be written as " + Units.expected(unit)).orElse("");
  }
}
