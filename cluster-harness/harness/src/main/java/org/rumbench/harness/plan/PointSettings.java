package org.rumbench.harness.plan;

import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Assignment.Layer;

/// The settings of one point, each with its origin: a default, the workload file, a [Layer] or a [Rule]. One owner.
///
/// A rule yields to what the experiment or the user set, unless it says otherwise. A second rule that changes a setting
/// is a bug, and throws.
public final class PointSettings {
  private final List<Assignment> assignments;
  private final Configuration stated;
  private final Map<String, Set<Layer>> layers;
  private final Set<String> ofWorkloadFile;
  private final SortedMap<String, Rule> rules = new TreeMap<>();
  private Configuration current;

  /// `layers` has those that set each key, and `ofWorkloadFile` the keys whose values are the workload file's.
  public PointSettings(
      List<Assignment> assignments, Configuration stated, Map<String, Set<Layer>> layers, Set<String> ofWorkloadFile) {
    this.assignments = assignments;
    this.stated = stated;
    this.layers = layers;
    this.ofWorkloadFile = ofWorkloadFile;
    this.current = stated;
  }

  /// Settings without an experiment, as of a node or a YCSB client.
  public static PointSettings of(Configuration settings, Collection<String> given) {
    Map<String, Set<Layer>> layers = new HashMap<>();
    given.forEach(key -> layers.put(key, EnumSet.of(Layer.SETTINGS)));
    return new PointSettings(List.of(), settings, layers, Set.of());
  }

  /// For a trial whose results are not kept.
  public PointSettings copy() {
    PointSettings copy = new PointSettings(assignments, stated, layers, ofWorkloadFile);
    copy.rules.putAll(rules);
    copy.current = current;
    return copy;
  }

  /// Every value given for the point, from the lowest precedence to the highest.
  public List<Assignment> assignments() {
    return assignments;
  }

  /// The values after the rules so far.
  public Configuration current() {
    return current;
  }

  /// The values before any rule.
  public Configuration stated() {
    return stated;
  }

  /// Whether the experiment or the user sets a key.
  public boolean isSet(String key) {
    return layers.containsKey(key);
  }

  /// Whether this layer or a higher one sets a key.
  public boolean isSet(String key, Layer lowest) {
    return isSet(key, lowest, Layer.COMMAND_LINE);
  }

  boolean isSet(String key, Layer lowest, Layer highest) {
    return EnumSet.range(lowest, highest).stream().anyMatch(layers.getOrDefault(key, Set.of())::contains);
  }

  /// Whether the point or its sweep sets a key.
  public boolean isVaried(String key) {
    return isSet(key, Layer.POINT, Layer.SWEEP);
  }

  /// The keys that this layer or a higher one sets, with their stated values.
  public SortedMap<String, String> setFrom(Layer lowest) {
    SortedMap<String, String> texts = new TreeMap<>(stated.texts());
    texts.keySet().removeIf(key -> !isSet(key, lowest));
    return texts;
  }

  public boolean isOfWorkloadFile(String key) {
    return ofWorkloadFile.contains(key);
  }

  /// Whether a key is neither set nor derived.
  public boolean isOpen(String key) {
    return !isSet(key) && !rules.containsKey(key);
  }

  public Optional<Rule> ruleOf(String key) {
    return Optional.ofNullable(rules.get(key));
  }

  /// Why each derived value is what it is.
  public SortedMap<String, String> reasons() {
    SortedMap<String, String> reasons = new TreeMap<>();
    rules.forEach((key, rule) -> {
      if (!current.text(key).equals(stated.texts().get(key))) {
        reasons.put(key, rule.reason);
      }
    });
    return reasons;
  }

  /// Gives a key its value, unless it is set.
  public void derive(Rule rule, String key, Object value) {
    derive(rule, Map.of(key, value.toString()));
  }

  /// Gives their values to the keys that are not set.
  public void derive(Rule rule, Map<String, String> values) {
    Map<String, String> unset = new HashMap<>(values);
    unset.keySet().removeIf(this::isSet);
    replace(rule, unset);
  }

  /// Gives their values to the keys that are open: for a rule that also yields to the earlier ones.
  public void deriveOpen(Rule rule, Map<String, String> values) {
    Map<String, String> open = new HashMap<>(values);
    open.keySet().removeIf(key -> !isOpen(key));
    replace(rule, open);
  }

  /// Gives their values to the keys that neither the layer `kept` nor a higher one sets.
  public void deriveBelow(Layer kept, Rule rule, Map<String, String> values) {
    Map<String, String> lower = new HashMap<>(values);
    lower.keySet().removeIf(key -> isSet(key, kept));
    replace(rule, lower);
  }

  /// Gives keys the only values that can work. Refuses another value of a sweep or the command line.
  public void force(Rule rule, Map<String, String> values, String reason) {
    new TreeMap<>(values).forEach((key, text) -> UserException.require(
        !isSet(key, Layer.SWEEP) || stated.text(key).equals(text),
        key + " is " + stated.text(key) + ", but " + reason + "; leave it out"));
    replace(rule, values);
  }

  /// Gives keys their values, whoever set them. `KeyEffects` names a value that is lost.
  public void replace(Rule rule, Map<String, String> values) {
    values.forEach((key, text) -> {
      Rule author = rules.computeIfAbsent(key, _ -> rule);
      if (author != rule && !text.equals(current.text(key))) {
        throw new IllegalStateException(key + " is derived by both " + author + " and " + rule);
      }
    });
    current = values.isEmpty() ? current : current.with(values);
  }

  /// Takes over what a pure function of the current settings has changed.
  public void replace(Rule rule, Configuration changed) {
    Map<String, String> values = new HashMap<>(changed.texts());
    values.entrySet().removeAll(current.texts().entrySet());
    replace(rule, values);
  }

  /// Removes those of these keys that only the workload file has set.
  public void dropFromWorkloadFile(Set<String> keys) {
    SortedMap<String, String> texts = new TreeMap<>(current.texts());
    texts.keySet().removeIf(key -> keys.contains(key) && ofWorkloadFile.contains(key));
    current = new Configuration(texts);
  }
}
