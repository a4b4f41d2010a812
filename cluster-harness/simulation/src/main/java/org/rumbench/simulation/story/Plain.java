package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.rumbench.cluster.version.Sibling;

/// Numbers and names in plain English. Stateless.
final class Plain {
  private static final int MOST_KEYS = 5;

  private Plain() {}

  /// `node 1`, or `nodes 1, 2 and 0`.
  static String nodes(List<Integer> ids) {
    return (ids.size() == 1 ? "node " : "nodes ") + listed(ids.stream().map(String::valueOf).toList());
  }

  /// `a`, `a and b`, `a, b and c`.
  static String listed(List<String> names) {
    int last = names.size() - 1;
    return last < 1 ? String.join("", names) : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
  }

  /// `1 hint`, `2 hints`.
  static String count(int number, String what) {
    return number + " " + what + (number == 1 ? "" : "s");
  }

  /// `"D3" and D4`: values as they can be typed, deletions as such.
  static String siblings(List<Sibling> siblings) {
    return listed(siblings.stream()
        .map(each -> each.isDelete() ? "a tombstone" : Words.shown(each.text())).toList());
  }

  /// A constant's name in words.
  static String words(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /// The first of some keys, each once.
  static String keys(List<String> keys) {
    List<String> names = new ArrayList<>(keys.stream().distinct().map(Words::shown).toList());
    if (names.size() > MOST_KEYS) {
      int others = names.size() - MOST_KEYS;
      names.subList(MOST_KEYS, names.size()).clear();
      names.add(others + " more");
    }
    return listed(names);
  }

  /// `32,768 B`.
  static String bytes(long bytes) {
    return String.format(Locale.ROOT, "%,d B", bytes);
  }

  /// `0.25 ms`.
  static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.2f ms", nanos / 1e6);
  }

  /// What happened so long after the beginning.
  static String at(long nanos, String what) {
    return String.format(Locale.ROOT, "%10s  %s", millis(nanos), what);
  }
}
