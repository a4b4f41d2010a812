package org.rumbench.harness.machine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.rumbench.workload.KnownProperties;

/// Removes possible secrets from what a run records. A secret cannot be recognised by its name, so this keeps the values
/// that are known to be harmless and replaces all others.
public final class Redaction {
  /// Replaces a value.
  public static final String MASK = "REDACTED";

  private static final String PROPERTY = "workload.ycsb.";
  /// The boundary between the `key=value` pairs that describe a point or an alias.
  private static final Pattern NEXT_SETTING = Pattern.compile("; (?=[\\w.-]+=)");
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*+\"?|'[^']*+'?)++");
  private static final Pattern HARMLESS_OPTION = Pattern.compile(String.join("|",
      "-XX:[+-]\\w+", "-XX:\\w+=[\\d.]+[kKmMgGtT]?", "-X[a-z]+(\\d+[kKmMgGtT]?|:[a-z]+)?", "-D[\\w.-]+(=true|=false)?",
      "-(ea|da|esa|dsa|server|verbose:\\w+)", "--enable-preview",
      "--(add-\\w+|enable-native-access|sun-misc-unsafe-memory-access)=[\\w./,=-]+"));
  private static final Pattern OPTION_NAME = Pattern.compile("-(XX:)?[\\w.-]+[=:]");

  private Redaction() {}

  /// The value to record for a setting.
  public static String setting(String key, String value) {
    if (key.startsWith("point.") || key.startsWith("alias.")) {
      return NEXT_SETTING.splitAsStream(value).map(Redaction::assignment).collect(Collectors.joining("; "));
    }
    return key.startsWith(PROPERTY) && !KnownProperties.contains(key.substring(PROPERTY.length())) ? MASK : value;
  }

  /// The text to record for a setting written as `key=value`.
  public static String assignment(String text) {
    String[] parts = text.split("=", 2);
    return parts.length < 2 ? text : parts[0] + "=" + setting(parts[0].strip(), parts[1]);
  }

  /// The text to record for JVM options that are separated by white space and may be quoted.
  public static String jvmOptions(String options) {
    return WORD.matcher(options).results().map(word -> jvmOption(word.group().replaceAll("[\"']", "")))
        .collect(Collectors.joining(" "));
  }

  /// The text to record for one JVM option.
  public static String jvmOption(String option) {
    if (HARMLESS_OPTION.matcher(option).matches()) {
      return option;
    }
    Matcher name = OPTION_NAME.matcher(option);
    return name.lookingAt() ? name.group() + MASK : MASK;
  }
}
