package org.rumbench.harness.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Redaction;

/// Options that reach every JVM of this machine's user from the environment, and so the measured JVMs too.
public final class OutsideOptions {
  /// The variables from which a JVM or its launcher takes options.
  private static final List<String> VARIABLES = List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS");

  private static final Pattern COLLECTOR = Pattern.compile("-XX:[+]Use\\w+GC\\b");

  private OutsideOptions() {}

  /// Refuses a garbage collector among them: the measured JVMs get theirs from `jvm.gc`, and would not start with two.
  public static void checkCollector() {
    for (String option : present()) {
      if (COLLECTOR.matcher(option).find()) {
        throw new UserException(option + " chooses a garbage collector for every JVM; remove it and set jvm.gc");
      }
    }
  }

  /// Whether a line of a JVM's output repeats these options, as "Picked up JAVA_TOOL_OPTIONS" does. Such a line must not
  /// become the stored reason of a failure.
  public static boolean isEcho(String line) {
    return VARIABLES.stream().flatMap(variable -> System.getenv().getOrDefault(variable, "").lines())
        .anyMatch(options -> !options.isBlank() && line.contains(options.strip()));
  }

  /// Each variable that is set, as `NAME=text`, redacted.
  public static List<String> present() {
    List<String> present = new ArrayList<>();
    for (String variable : VARIABLES) {
      String text = System.getenv(variable);
      if (text != null && !text.isBlank()) {
        present.add(variable + "=" + Redaction.jvmOptions(text));
      }
    }
    return present;
  }
}
