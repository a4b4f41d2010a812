package org.rumbench.harness.plan.experiment;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.PhasePlan;

/// A YAML value that knows its place. Each accessor rejects a value of another shape with file, line and field.
/// A missing or null value reads as empty in every shape.
///
/// @param file    the file
/// @param line    from 1; for the value of a map, the line of its key
/// @param field   the path from the root, such as `phases[1].rate`
/// @param scalar  the text, if it is a scalar
/// @param items   the items, if it is a list
/// @param entries the entries in file order, if it is a map
public record YamlValue(
    Path file, int line, String field, @Nullable String scalar, @Nullable List<YamlValue> items,
    @Nullable Map<String, YamlValue> entries) {

  public boolean isAbsent() {
    return scalar == null && items == null && entries == null;
  }

  public boolean isMap() {
    return entries != null;
  }

  /// The scalar without surrounding space.
  public String text() {
    require(scalar != null, "a single value");
    return scalar == null ? "" : scalar.strip();
  }

  String textOr(String fallback) {
    return text().isEmpty() ? fallback : text();
  }

  boolean booleanOr(boolean fallback) {
    String text = textOr(Boolean.toString(fallback));
    if (!text.matches("(?i)true|false")) {
      throw error("write true or false");
    }
    return Boolean.parseBoolean(text);
  }

  /// The value of a setting, where a list is probably meant as a sweep. A mix may be a map, and hosts a list.
  public String settingText() {
    if (entries != null && isMix()) {
      return entries.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue().text())
          .collect(Collectors.joining(" "));
    }
    if (items != null && field.endsWith("nodes.hosts")) {
      return String.join(",", texts());
    }
    if (items != null) {
      throw new UserException(where() + ": " + field + " must be a single value; a list belongs under sweep");
    }
    return text();
  }

  boolean isMix() {
    return field.endsWith(PhasePlan.MIX);
  }

  public List<YamlValue> list() {
    require(items != null, "a list");
    return items == null ? List.of() : items;
  }

  List<String> texts() {
    return list().stream().map(YamlValue::text).toList();
  }

  public Map<String, YamlValue> map() {
    require(entries != null, "a map");
    return entries == null ? Map.of() : entries;
  }

  public YamlValue get(String key) {
    return map().getOrDefault(key, new YamlValue(file, line, child(field, key), null, null, null));
  }

  public boolean has(String key) {
    return !get(key).isAbsent();
  }

  /// Rejects a map with other keys than these.
  public void allowOnly(List<String> known) {
    map().forEach((key, value) -> {
      if (!known.contains(key)) {
        throw new UserException(
            value.where() + ": unknown field " + value.field + "; known: " + String.join(", ", known));
      }
    });
  }

  /// The tree as maps, lists and strings.
  public @Nullable Object plain() {
    if (entries == null) {
      return items == null ? scalar : items.stream().map(YamlValue::plain).toList();
    }
    Map<String, @Nullable Object> map = new LinkedHashMap<>();
    entries.forEach((key, value) -> map.put(key, value.plain()));
    return map;
  }

  public YamlValue withText(String text) {
    return new YamlValue(file, line, field, text, null, null);
  }

  public YamlValue withItems(List<YamlValue> others) {
    return new YamlValue(file, line, field, null, others, null);
  }

  public YamlValue withEntries(Map<String, YamlValue> others) {
    return new YamlValue(file, line, field, null, null, others);
  }

  /// This map with these texts, in place of its own entries of those names.
  public YamlValue withTexts(Map<String, String> texts) {
    Map<String, YamlValue> all = new LinkedHashMap<>(map());
    new TreeMap<>(texts).forEach((key, text) -> all.put(key, get(key).withText(text)));
    return withEntries(all);
  }

  /// The map with `change` applied to each entry.
  public YamlValue mapEntries(BiFunction<String, YamlValue, YamlValue> change) {
    Map<String, YamlValue> changed = new LinkedHashMap<>(map());
    changed.replaceAll(change);
    return withEntries(changed);
  }

  public String where() {
    return file + " line " + line;
  }

  public UserException error(String problem) {
    return new UserException(where() + ": " + (field.isEmpty() ? "" : field + ": ") + problem);
  }

  static String child(String field, String key) {
    return field.isEmpty() ? key : field + "." + key;
  }

  private void require(boolean hasShape, String shape) {
    if (!hasShape && !isAbsent()) {
      throw new UserException(where() + ": " + field + " must be " + shape + ", not "
          + (isMap() ? "a map" : items != null ? "a list" : "a single value"));
    }
  }
}
