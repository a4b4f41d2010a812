package org.rumbench.harness.plan.experiment;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/// Builds a tree of [YamlValue]s from the parser's events, with aliases and merge keys (`<<`) resolved.
///
/// An alias replays the events of its anchor. The limits apply to the expanded tree, so they also stop recursive and
/// exponentially growing aliases.
public final class YamlDocument {
  private static final int MAX_VALUES = 100_000;
  private static final int MAX_CHARACTERS = 10_000_000;
  private static final int MAX_DEPTH = 32;
  private static final Pattern DECIMAL = Pattern.compile("-?(0|[1-9][0-9]*)(?=[.eE])(\\.[0-9]*)?([eE][-+]?[0-9]+)?");

  private final Path file;
  private final List<Event> events = new ArrayList<>();
  /// From the index of an alias to that of its anchor.
  private final Map<Integer, Integer> targets = new HashMap<>();
  private int position;
  private int values;
  private long characters;

  private YamlDocument(Path file) {
    this.file = file;
  }

  /// The root of the only document in `text`.
  public static YamlValue parse(Path file, String text) {
    YamlDocument document = new YamlDocument(file);
    try {
      document.scan(text);
    } catch (MarkedYamlEngineException e) {
      throw document.error(lineOf(e.getProblemMark()), "not YAML: " + e.getProblem());
    } catch (YamlEngineException | IllegalArgumentException e) {
      int offset = e instanceof ReaderException bad ? Math.max(0, text.indexOf(bad.getCodePoint())) : 0;
      throw document.error((int) text.substring(0, offset + 1).lines().count(), "not YAML: " + e.getMessage());
    }
    return document.root();
  }

  private void scan(String text) {
    Map<String, Integer> anchors = new HashMap<>();
    // One buffer for the whole text, so that no surrogate pair is split.
    for (Event event : new Parse(LoadSettings.builder().setBufferSize(text.length() + 1).build()).parseString(text)) {
      int line = lineOf(event.getStartMark());
      if (event instanceof AliasEvent alias) {
        Integer target = anchors.get(alias.getAlias().getValue());
        if (target == null) {
          throw error(line, "alias *" + alias.getAlias() + " has no anchor; define &" + alias.getAlias() + " before it");
        }
        targets.put(events.size(), target);
      } else if (event instanceof NodeEvent node) {
        node.getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), events.size()));
      } else if (!(event instanceof CollectionEndEvent)) {
        continue;
      }
      events.add(event);
      if (events.size() > 2 * MAX_VALUES) {
        throw tooLarge(line);
      }
    }
  }

  private YamlValue root() {
    YamlValue root = events.isEmpty() ? new YamlValue(file, 1, "", null, null, null) : next("", nextLine(), 0);
    while (position < events.size()) {
      YamlValue extra = next("", nextLine(), 0);
      if (!extra.isAbsent()) {
        throw extra.error("a second YAML document starts here; move it to its own file");
      }
    }
    return root;
  }

  private YamlValue next(String field, int line, int depth) {
    if (depth > MAX_DEPTH) {
      throw error(line, "nested more than " + MAX_DEPTH + " levels deep, or an alias contains itself");
    }
    characters += field.length();
    if (++values > MAX_VALUES || characters > MAX_CHARACTERS) {
      throw tooLarge(line);
    }
    Integer target = targets.get(position);
    Event event = events.get(position++);
    if (target != null) {
      int resume = position;
      position = target;
      YamlValue value = next(field, line, depth);
      position = resume;
      return value;
    }
    if (event instanceof ScalarEvent scalar) {
      characters += scalar.getValue().length();
      return new YamlValue(file, line, field, text(scalar), null, null);
    }
    if (event instanceof MappingStartEvent) {
      return new YamlValue(file, line, field, null, null, entries(field, depth + 1));
    }
    List<YamlValue> items = new ArrayList<>();
    while (!skipEnd()) {
      items.add(next(field + "[" + items.size() + "]", nextLine(), depth + 1));
    }
    return new YamlValue(file, line, field, null, items, null);
  }

  private Map<String, YamlValue> entries(String field, int depth) {
    Map<String, YamlValue> entries = new LinkedHashMap<>();
    Set<String> seen = new HashSet<>();
    while (!skipEnd()) {
      int line = nextLine();
      if (!(events.get(targets.getOrDefault(position, position)) instanceof ScalarEvent scalar)) {
        throw error(line, "a key" + (field.isEmpty() ? "" : " of " + field) + " must be a name, not a list or map");
      }
      position++;
      String key = scalar.getValue();
      if (!seen.add(key)) {
        throw error(line, YamlValue.child(field, key) + " is set twice; keep one");
      }
      if (key.equals("<<")) {
        YamlValue merged = next(field, line, depth);
        for (YamlValue each : Objects.requireNonNullElse(merged.items(), List.of(merged))) {
          if (!each.isMap()) {
            throw merged.error("<< takes a map or a list of maps");
          }
          each.map().forEach(entries::putIfAbsent);
        }
      } else {
        entries.put(key, next(YamlValue.child(field, key), line, depth));
      }
    }
    return entries;
  }

  /// Decimals are normalized, because they become part of cell ids: `0.50` and `0.5` are the same point.
  private static @Nullable String text(ScalarEvent scalar) {
    String text = scalar.getValue();
    if (!scalar.isPlain()) {
      return text;
    }
    if (text.isEmpty() || text.equals("null") || text.equals("~")) {
      return null;
    }
    return DECIMAL.matcher(text).matches() ? Double.toString(Double.parseDouble(text)) : text;
  }

  private boolean skipEnd() {
    boolean isEnd = events.get(position) instanceof CollectionEndEvent;
    position += isEnd ? 1 : 0;
    return isEnd;
  }

  private int nextLine() {
    return lineOf(events.get(position).getStartMark());
  }

  private static int lineOf(Optional<Mark> mark) {
    return mark.map(Mark::getLine).orElse(0) + 1;
  }

  private UserException tooLarge(int line) {
    return error(line, String.format(Locale.ROOT,
        "over the limit of %,d values or %,d characters, with aliases expanded", MAX_VALUES, MAX_CHARACTERS));
  }

  private UserException error(int line, String problem) {
    return new UserException(file + " line " + line + ": " + problem);
  }
}
