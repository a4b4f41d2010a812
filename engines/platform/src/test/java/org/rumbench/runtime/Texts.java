package org.rumbench.runtime;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Patterns for assertions on long texts.
public final class Texts {
  private Texts() {}

  /// Matches a text that has these parts in this order. AssertJ's `containsSubsequence` takes quadratic time on a page.
  public static Pattern inOrder(String... parts) {
    return inOrder(List.of(parts));
  }

  /// The same for a list.
  public static Pattern inOrder(List<String> parts) {
    Stream<String> steps = parts.stream().map(part -> "(?>.*?" + Pattern.quote(part) + ")");
    return Pattern.compile(steps.collect(Collectors.joining("", "(?s)\\A", "")));
  }
}
