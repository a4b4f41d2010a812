package org.rumbench.harness.advise;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.engine.cost.Costs;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;

/// Finds the given engine options that no cost model reads, by trying other values. A list could go out of date.
final class IgnoredOptions {
  /// Some options matter only in a deep tree, so the values are also tried with so many times the memory as data.
  private static final double DEEP_RATIO = 64;

  private IgnoredOptions() {}

  /// Their keys as they were given. A text that has its default value is not named, since no other is known.
  static List<String> of(Scale real) {
    Question question = real.question();
    Scale deep = Scale.real(question.withData(DEEP_RATIO * question.memoryBytes()));
    return question.given().keySet().stream().filter(key -> isIgnored(key, real, deep)).toList();
  }

  private static boolean isIgnored(String key, Scale real, Scale deep) {
    boolean isTried = false;
    for (EngineFactory design : real.question().modelledDesigns()) {
      for (OptionSpec option : design.options()) {
        if (!key.equals(KeyNames.SHARED_PREFIX + option.name())
            && !key.equals(KeyNames.ENGINE_PREFIX + design.name() + "." + option.name())) {
          continue;
        }
        if (isRead(design, option, real) || isRead(design, option, deep)) {
          return false;
        }
        isTried |= option.kind() != OptionSpec.Kind.TEXT
            || !real.options(design, Map.of()).text(option.name()).equals(option.defaultValue());
      }
    }
    return isTried;
  }

  private static boolean isRead(EngineFactory design, OptionSpec option, Scale scale) {
    Costs given = scale.costs(design, Map.of());
    return otherValues(option, scale.options(design, Map.of())).anyMatch(text -> {
      try {
        return !scale.costs(design, Map.of(option.name(), text)).equals(given);
      } catch (UserException _) {
        return false; // The value is out of the option's range.
      }
    });
  }

  private static Stream<String> otherValues(OptionSpec option, EngineOptions given) {
    String name = option.name();
    return switch (option.kind()) {
      case LONG -> Stream.concat(Stream.of(option.defaultValue()),
          Stream.of(0.5, 2.0, 1024.0).map(factor -> given.times(name, factor)));
      case DOUBLE -> Stream.of(option.defaultValue(), Double.toString(given.doubleOf(name) / 2));
      case BOOLEAN -> Stream.of(Boolean.toString(!given.booleanOf(name)));
      case TEXT -> Stream.of(option.defaultValue());
    };
  }
}
