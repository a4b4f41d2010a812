package org.rumbench.reference.rocksdb;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// RocksDB reads the leading digits of a number and one letter, and ignores the rest: `64 MiB` is 64. So a number is
/// converted to plain digits here, or refused with an [IllegalArgumentException].
final class OptionNumbers {
  private static final Pattern WHOLE = Pattern.compile("[+-]?\\d{1,20}");
  private static final Pattern DECIMAL =
      Pattern.compile("[+-]?(?:\\d{1,30}\\.?\\d{0,30}|\\.\\d{1,30})(?:[eE][+-]?\\d{1,2})?");
  /// As RocksDB writes a fraction under such a locale: with six places, which no grouping of digits has.
  private static final Pattern DECIMAL_COMMA = Pattern.compile("-?\\d{1,30},\\d{6}");
  private static final Pattern SIZE =
      Pattern.compile("(\\d{1,20}(?:\\.\\d{1,20})?) ?(?:([KMGT])(?:i?B)?|B)", Pattern.CASE_INSENSITIVE);
  /// For these `10m` would be 10 times 2^20.
  private static final Pattern DURATION =
      Pattern.compile("ttl|.*(?<!_per)_(?:sec|secs|seconds|ms|micros|usec|interval|delay|age|age_for_warm)");
  private static final Pattern LIST =
      Pattern.compile("(?:[+-]?\\d{1,20}|true|false)?(?::(?:[+-]?\\d{1,20}|true|false)){0,99}");

  private OptionNumbers() {}

  /// The value as RocksDB must be given it. `usual` is a value that RocksDB has written for the option.
  static String converted(OptionEntry entry, String usual) {
    if (usual.equals("true") || usual.equals("false")) {
      return bool(entry);
    }
    if (WHOLE.matcher(usual).matches()) {
      return whole(entry);
    }
    if (isNumber(usual) && DECIMAL_COMMA.matcher(entry.value()).matches()) {
      return entry.value().replace(',', '.');
    }
    if (isNumber(usual) && !isNumber(entry.value())) {
      throw entry.refused("which is not a number; write one such as "
          + new BigDecimal(usual).stripTrailingZeros().toPlainString());
    }
    return usual.matches("\\d+(:\\d+)+") ? list(entry) : entry.value();
  }

  /// The same for an option that RocksDB does not write, whose kind is therefore unknown.
  static String converted(OptionEntry entry) {
    String name = entry.name();
    boolean isNumeric = entry.value().matches("(?s)[+-]?\\.?\\d.*") && !entry.value().matches("\\d+(:\\d+)+");
    boolean isFraction = name.matches(".*(ratio|fraction).*")
        || (entry.value().matches("[+-]?\\d*\\.\\d+") && !name.matches(".*(size|capacity|cache)|.*bytes.*"));
    return !isNumeric ? entry.value() : converted(entry, isFraction ? "0.5" : "0");
  }

  static boolean isNumber(String text) {
    return DECIMAL.matcher(text).matches();
  }

  private static String bool(OptionEntry entry) {
    return switch (entry.value().toLowerCase(Locale.ROOT)) {
      case "true", "1" -> "true";
      case "false", "0" -> "false";
      default -> throw entry.refused("which is not a boolean; write true or false");
    };
  }

  static String whole(OptionEntry entry) {
    if (WHOLE.matcher(entry.value()).matches()) {
      return new BigInteger(entry.value()).toString();
    }
    if (DURATION.matcher(entry.name()).matches() && !entry.name().matches(".*_restart_interval")) {
      throw entry.refused("but RocksDB knows no units of time; write digits only");
    }
    Matcher size = SIZE.matcher(entry.value());
    if (!size.matches()) {
      throw entry.refused("of which RocksDB would read only the start; write digits, with K, M, G or T if you like");
    }
    int power = size.group(2) == null ? 0 : 1 + "KMGT".indexOf(size.group(2).toUpperCase(Locale.ROOT));
    return new BigDecimal(size.group(1)).multiply(BigDecimal.valueOf(1024).pow(power))
        .setScale(0, RoundingMode.HALF_UP).toPlainString();
  }

  /// Numbers between colons. Versions 6.11 to 6.20 write them in braces.
  static String list(OptionEntry entry) {
    String numbers = entry.value().replaceAll("\\{(\\d{1,20})}", "$1");
    if (!LIST.matcher(numbers).matches()) {
      throw entry.refused("which is not a list of numbers; write digits, separated by ':'");
    }
    return numbers;
  }
}
