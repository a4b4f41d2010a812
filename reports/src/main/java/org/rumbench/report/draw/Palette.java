package org.rumbench.report.draw;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// Assigns the style classes `s0` to `s20`, each a colour, a dash pattern and a marker. A design's class follows from
/// its name, so that figures of different runs can stand side by side.
public final class Palette {
  /// The position is the class number. Append only: published figures depend on it.
  private static final List<String> BUILT_IN = List.of("leveled", "size-tiered", "bitcask", "wisckey", "memory",
      "time-window", "universal", "rocksdb-leveled", "lazy-leveled", "unified", "two-component", "rocksdb-universal",
      "rocksdb-blobdb", "sqlite", "mvstore");
  private static final int SPARE = 6;
  private static final int SIZE = BUILT_IN.size() + SPARE;
  private static final int DASH_PATTERNS = 6;

  private Palette() {}

  /// The class of one of a run's `designs`. A plugin gets a spare class by a hash of its name, or the next free one.
  public static String of(String design, List<String> designs) {
    if (BUILT_IN.contains(design)) {
      return "s" + BUILT_IN.indexOf(design);
    }
    Set<String> taken = new HashSet<>();
    designs.stream().filter(BUILT_IN::contains).forEach(each -> taken.add(of(each, designs)));
    designs.stream().filter(each -> !BUILT_IN.contains(each) && each.compareTo(design) < 0).distinct().sorted()
        .forEachOrdered(each -> taken.add(firstFree(each, taken)));
    return firstFree(design, taken);
  }

  private static String firstFree(String plugin, Set<String> taken) {
    int preferred = Math.floorMod(plugin.hashCode(), SPARE);
    return IntStream.range(0, SIZE).mapToObj(i -> spare(i < SPARE ? (preferred + i) % SPARE : i))
        .filter(style -> !taken.contains(style)).findFirst().orElse(spare(preferred));
  }

  /// The class of a series that does not stand for a design. Those of the main designs come last.
  public static String spare(int index) {
    return "s" + (SIZE - 1 - index % SIZE);
  }

  /// The style of one of several lines of a design. Beside other designs only the dash pattern varies; in a chart of a
  /// single design the lines take spare colours.
  public static String variant(String designStyle, int index, boolean isOnlyDesign) {
    return isOnlyDesign
        ? designStyle.replaceFirst("^s\\d+", spare(index))
        : designStyle + " v" + index % DASH_PATTERNS;
  }
}
