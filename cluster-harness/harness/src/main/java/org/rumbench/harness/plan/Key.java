package org.rumbench.harness.plan;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Setting.Kind;

/// The one declaration of a setting: its type, its bounds, where it takes effect, and which commands accept it.
///
/// The methods that add to a declaration change the key and return it. Call them only where the constant is declared.
public final class Key<T> {
  /// Who accepts a key besides `run`, and for how long its value holds.
  public enum Trait {
    NODE,
    YCSB,
    /// Equal on all nodes, and fixed for the life of the cluster.
    FIXED_PER_CLUSTER,
    /// Fixed for the life of a node's directory.
    FIXED_PER_DIRECTORY,
    /// Its "off" holds even where the feature does not exist, and so gets no notice.
    SWITCH
  }

  private static final Pattern OFF = Pattern.compile("0(\\.0*)?|false|-|none|off");

  public final Setting setting;
  private final Set<Trait> traits = EnumSet.noneOf(Trait.class);
  /// For someone who varies a key that is read once per run; null for the others.
  public @Nullable String perRunAdvice;
  public Consumer<Configuration> rangeCheck = _ -> {};
  private final Function<String, T> parser;
  private final List<Function<Configuration, @Nullable String>> conditions = new ArrayList<>();
  private final Map<String, String> synonyms = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private long limit = Long.MAX_VALUE;

  private Key(Setting setting, Function<String, T> parser) {
    this.setting = setting;
    this.parser = parser;
  }

  /// A plain setting, read as text.
  public static Key<String> of(Setting setting) {
    return new Key<>(setting, text -> text);
  }

  public static Key<String> text(String name, String value, String description) {
    return of(new Setting(name, Kind.TEXT, value, List.of(), description));
  }

  public static Key<String> choice(String name, String value, List<String> choices, String description) {
    return of(new Setting(name, Kind.CHOICE, value, choices, description));
  }

  /// A whole number, zero or more.
  public static Key<Long> count(String name, long value, String description) {
    return new Key<>(new Setting(name, Kind.COUNT, Long.toString(value), List.of(), description), Long::valueOf);
  }

  /// A whole number, one or more.
  public static Key<Long> positive(String name, long value, String description) {
    return new Key<>(new Setting(name, Kind.POSITIVE, Long.toString(value), List.of(), description), Long::valueOf);
  }

  /// A number, zero or more.
  public static Key<Double> decimal(String name, String value, String description) {
    return new Key<>(new Setting(name, Kind.DECIMAL, value, List.of(), description), Double::valueOf);
  }

  public static Key<Boolean> bool(String name, boolean value, String description) {
    return new Key<>(new Setting(name, Kind.BOOLEAN, Boolean.toString(value), List.of(), description), Boolean::valueOf);
  }

  /// Accepts another name for a choice. Runs record the choice.
  public Key<T> withSynonym(String synonym, String choice) {
    synonyms.put(synonym, choice);
    return this;
  }

  /// Refuses a greater value as soon as it is given.
  public Key<T> atMost(long max) {
    limit = max;
    return this;
  }

  /// Refuses an effective value outside these bounds, wherever the key takes effect.
  public Key<T> within(long min, long max) {
    rangeCheck = settings -> require(
        whyUnused(settings) != null || (settings.doubleOf(name()) >= min && settings.doubleOf(name()) <= max), settings,
        String.format(Locale.ROOT, "must be from %,d to %,d", min, max));
    return this;
  }

  /// It takes effect only if `other` is on.
  public Key<T> onlyIf(Key<?> other) {
    return onlyIf(other::isOn, other + " is " + (other.setting.kind() == Kind.TEXT ? "not set"
        : other.setting.kind() == Kind.CHOICE ? other.setting.defaultValue()
        : other.setting.kind() == Kind.BOOLEAN ? "false" : "0"));
  }

  /// It takes effect only where `holds`; `otherwise` words the notice. Later conditions are reported first.
  public Key<T> onlyIf(Predicate<Configuration> holds, String otherwise) {
    conditions.addFirst(settings -> holds.test(settings) ? null : otherwise);
    return this;
  }

  /// It takes effect only on targets with a capability.
  public Key<T> onlyOn(Predicate<TargetKind> capability) {
    conditions.addFirst(
        settings -> capability.test(settings.target()) ? null : "target is " + settings.text(KeyNames.TARGET));
    return this;
  }

  public Key<T> with(Trait... more) {
    traits.addAll(List.of(more));
    return this;
  }

  public Key<T> perRun(String advice) {
    perRunAdvice = advice;
    return this;
  }

  public String name() {
    return setting.key();
  }

  public String defaultText() {
    return setting.defaultValue();
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /// Its value; the default in a configuration that is older than the key.
  public T in(Configuration settings) {
    return parser.apply(textIn(settings));
  }

  /// Whether its value is other than zero, `false`, `none` or `off`; for a text, other than its default.
  public boolean isOn(Configuration settings) {
    String text = textIn(settings);
    return setting.kind() == Kind.DECIMAL ? Double.parseDouble(text) != 0
        : setting.kind() == Kind.TEXT ? !text.equals(setting.defaultValue()) : !isOff(text);
  }

  public static boolean isOff(String text) {
    return OFF.matcher(text).matches();
  }

  private String textIn(Configuration settings) {
    return settings.texts().getOrDefault(name(), setting.defaultValue());
  }

  /// Why a cell with these settings does not read it; null if it does.
  public @Nullable String whyUnused(Configuration settings) {
    return has(Trait.SWITCH) && !isOn(settings) ? null
        : conditions.stream().map(each -> each.apply(settings)).filter(Objects::nonNull).findFirst().orElse(null);
  }

  /// As [Setting#checked], within the limit.
  public String checked(String given, String origin) {
    String text = setting.checked(synonyms.getOrDefault(given.strip(), given), origin);
    if (limit < Long.MAX_VALUE && Double.parseDouble(text) > limit) {
      throw new UserException(String.format(Locale.ROOT, "%s: %s is %s, above the limit of %,d; lower it", origin, this,
          setting.kind() == Kind.DECIMAL ? text : String.format(Locale.ROOT, "%,d", Long.parseLong(text)), limit));
    }
    return text;
  }

  /// Refuses with "KEY needs `what`" unless `holds`.
  public void needs(boolean holds, String what) {
    UserException.require(holds, this + " needs " + what);
  }

  /// Refuses with "KEY is VALUE, but `otherwise`" unless `holds`.
  public void require(boolean holds, Configuration settings, String otherwise) {
    UserException.require(holds, this + " is " + textIn(settings) + ", but " + otherwise);
  }

  /// Its name.
  @Override
  public String toString() {
    return name();
  }
}
