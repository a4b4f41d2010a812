package org.rumbench.harness.plan;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import org.rumbench.harness.UserException;

/// One key of an experiment: what `--set` takes, and what a run records.
///
/// @param key          dotted name
/// @param kind         how its text is read
/// @param defaultValue effective text when nothing sets it
/// @param choices      allowed texts of a CHOICE; empty otherwise
/// @param description  meaning, unit and range, in one sentence
public record Setting(String key, Kind kind, String defaultValue, List<String> choices, String description) {
  /// How a setting's text is read.
  public enum Kind {
    /// A whole number, zero or more.
    COUNT,
    /// A whole number, one or more.
    POSITIVE,
    /// Any whole number.
    LONG,
    /// A decimal number, zero or more.
    DECIMAL,
    /// `true` or `false`.
    BOOLEAN,
    /// One of the choices.
    CHOICE,
    /// Any text.
    TEXT
  }

  /// The text as runs record it, without spaces around it, in the setting's own letter case; refuses one that this
  /// setting cannot have, where `origin` says where it was given.
  public String checked(String given, String origin) {
    String text = given.strip();
    String number = SettingUnits.convert(key, text);
    try {
      return switch (kind) {
        case COUNT -> whole(text, 0, origin);
        case POSITIVE -> whole(text, 1, origin);
        case LONG -> Long.toString(Long.parseLong(number));
        case DECIMAL -> {
          double value = new BigDecimal(number).doubleValue();
          require(value >= 0 && Double.isFinite(value), text, origin, "a number of at least 0");
          yield number;
        }
        case BOOLEAN -> chosen(List.of("true", "false"), text, origin, "true or false");
        case CHOICE -> chosen(choices, text, origin, "one of " + String.join(", ", choices));
        case TEXT -> {
          require(!text.isEmpty(), text, origin, "non-empty");
          yield text;
        }
      };
    } catch (NumberFormatException e) {
      throw refusal(text, origin, (kind == Kind.DECIMAL ? "a number" : "a whole number") + SettingUnits.hint(key));
    }
  }

  /// Whether two texts are the same, or the same number.
  public static boolean isEqual(String a, String b) {
    try {
      return a.equals(b) || new BigDecimal(a).compareTo(new BigDecimal(b)) == 0;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private String whole(String text, long least, String origin) {
    long value = Long.parseLong(SettingUnits.convert(key, text));
    require(value >= least, text, origin, "a whole number of at least " + least);
    return Long.toString(value);
  }

  private String chosen(List<String> known, String text, String origin, String wanted) {
    return known.stream().filter(choice -> choice.replace('_', '-').equalsIgnoreCase(text.replace('_', '-')))
        .findFirst().orElseThrow(() -> refusal(text, origin, wanted));
  }

  private void require(boolean holds, String text, String origin, String wanted) {
    if (!holds) {
      throw refusal(text, origin, wanted);
    }
  }

  public UserException refusal(String text, String origin, String wanted) {
    return new UserException(
        String.format(Locale.ROOT, "%s: %s is '%s', but must be %s", origin, key, text, wanted));
  }
}
