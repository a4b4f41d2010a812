package org.rumbench.analysis.verdict;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.rumbench.analysis.text.Units;
import org.rumbench.result.Goal;
import org.rumbench.result.RunRecord;

/// A swept option or setting whose values are quantities.
///
/// @param key    its name in the labels of cells
/// @param unit   of the positions; empty for a count or a ratio
/// @param values the swept texts by position
public record SweepAxis(String key, String unit, NavigableMap<Double, String> values) {
  /// The options of `run` whose name does not end with their unit.
  private static final Map<String, String> OPTION_UNITS =
      Map.of("data", "B", "memory", "MiB", "rate", "op/s", "reads", "%");
  /// Sizes are given in the largest of these that divides them all.
  private static final List<String> LARGER_UNITS = List.of("GiB", "GB", "MiB", "MB", "KiB");

  /// The axis over which a run answers: of those swept, the one with the most values. A run with named points has none.
  public static Optional<SweepAxis> of(RunRecord run) {
    List<String> keys = SweptKeys.all(run);
    return keys.stream().filter(_ -> !keys.contains(Goal.POINT)).flatMap(key -> of(run, key).stream())
        .max(Comparator.comparingInt(axis -> axis.values.size()));
  }

  /// Empty if it has fewer than two values, or one that is a name.
  public static Optional<SweepAxis> of(RunRecord run, String key) {
    List<String> texts = SweptKeys.values(run, key);
    String own = Optional.ofNullable(OPTION_UNITS.get(key)).or(() -> Units.ofSetting(key)).orElse("");
    try {
      String unit = own.equals("B")
          ? LARGER_UNITS.stream().filter(larger -> divides(larger, texts)).findFirst().orElse(own)
          : own;
      double unitSize = unit.equals(own) ? 1 : Units.parse("1" + unit, own);
      NavigableMap<Double, String> values = new TreeMap<>();
      texts.forEach(text -> values.put(parse(text, own) / unitSize, text));
      boolean isAxis = values.size() == texts.size() && texts.size() > 1;
      return isAxis ? Optional.of(new SweepAxis(key, unit, values)) : Optional.empty();
    } catch (IllegalArgumentException isName) {
      return Optional.empty();
    }
  }

  private static boolean divides(String unit, List<String> sizes) {
    return sizes.stream().allMatch(size -> Units.parse(size, "B") % Units.parse("1" + unit, "B") == 0);
  }

  private static double parse(String text, String unit) {
    return switch (unit) {
      case "%" -> new BigDecimal(text.replace("%", "").strip())
          .movePointRight(text.endsWith("%") ? 0 : 2).doubleValue();
      case "s" -> Units.parse(text.replaceFirst("m$", "min"), unit);
      default -> Units.parse(text, unit);
    };
  }

  /// The name as the user gave it, without the group of a setting.
  public String name() {
    return key.substring(key.lastIndexOf('.') + 1);
  }

  /// Name and unit.
  public String title() {
    return name() + (unit.isEmpty() ? "" : ", " + unit + (key.endsWith("PerSecond") ? "/s" : ""));
  }

  /// Where a swept text lies.
  public double at(String text) {
    return values.entrySet().stream().filter(each -> each.getValue().equals(text)).findFirst().orElseThrow().getKey();
  }

  /// A position without its unit.
  public static String label(double position) {
    return position == Math.rint(position)
        ? String.format(Locale.ROOT, "%,.0f", position)
        : BigDecimal.valueOf(position).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }
}
