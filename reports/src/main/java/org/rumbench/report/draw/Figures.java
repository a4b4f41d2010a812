package org.rumbench.report.draw;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;
import java.util.function.DoubleFunction;
import org.jspecify.annotations.Nullable;
import org.rumbench.result.RunStore;

/// The charts of a page: each drawn for wide and for narrow screens, with its legend in the drawing and its data as a
/// table. The wide ones are kept as files of their own.
public final class Figures {
  private static final double WIDE = 1100;
  private static final double HALF = 560;
  private static final double NARROW = 370;
  private static final int LONGEST_NAME = 90;

  private final SequencedMap<String, String> files = new LinkedHashMap<>();
  private final boolean isLarge;
  private int count;

  /// With `isLarge` the page has so many figures that narrow screens get the wide drawings, only smaller.
  public Figures(boolean isLarge) {
    this.isLarge = isLarge;
  }

  /// An entry of a legend: a colour class and a name.
  public record Key(String style, String name) {}

  /// Returns a full-width figure.
  public String wide(String caption, List<Key> legend, DoubleFunction<Svg> drawing, Table data) {
    return figure(caption, "", WIDE, legend, drawing, data);
  }

  /// Returns a figure of half the width; `style` says which design it is of, and may be empty. Without `data` a link
  /// leads to the file that has it.
  public String half(String caption, String style, List<Key> legend, DoubleFunction<Svg> drawing, @Nullable Table data) {
    return figure(caption, style, HALF, legend, drawing, data);
  }

  /// Returns a full-width figure without a caption, which is no file of its own.
  public String plain(List<Key> legend, DoubleFunction<Svg> drawing, Table data) {
    return "<figure>\n" + drawings(Legend.above(drawing.apply(WIDE), legend), Legend.above(drawing.apply(NARROW), legend))
        + data(data) + "</figure>\n";
  }

  private String figure(
      String caption, String style, double width, List<Key> legend, DoubleFunction<Svg> drawing,
      @Nullable Table data) {
    Svg wide = Legend.above(drawing.apply(width), legend);
    keep(caption, wide);
    return "<figure" + (style.isEmpty() ? "" : " class=\"" + style + "\"") + ">\n<figcaption>" + Text.escape(caption)
        + "</figcaption>\n" + (isLarge ? wide.inline("f" + count++) + "\n" : drawings(wide, Legend.above(drawing.apply(NARROW), legend)))
        + data(data) + "</figure>\n";
  }

  private String drawings(Svg wide, Svg narrow) {
    String id = "f" + count++;
    return "<div class=\"wide\">" + wide.inline(id) + "</div>\n<div class=\"narrow\">" + narrow.inlineLike(wide, id)
        + "</div>\n";
  }

  private static String data(@Nullable Table data) {
    return data == null
        ? "<p class=\"note data\"><a href=\"./" + RunStore.TIMELINE_FILE + "\">Data of every second</a></p>\n"
        : "<details class=\"data\"><summary>Data table</summary>\n" + data.html() + "</details>\n";
  }

  /// Keeps a drawing as a file named after what it shows.
  public void keep(String caption, Svg drawing) {
    String words = caption.split("[;.] ", 2)[0].toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.=]+", "-")
        .replaceAll("^[-.]+|[-.]+$", "");
    String name = words.isEmpty() ? "figure" : words.substring(0, Math.min(LONGEST_NAME, words.length()));
    String free = name;
    for (int number = 2; files.containsKey(free + ".svg"); number++) {
      free = name + "-" + number;
    }
    files.put(free + ".svg", drawing.file());
  }

  /// The drawings so far by file name, in the order of the page.
  public SequencedMap<String, String> files() {
    return Collections.unmodifiableSequencedMap(files);
  }
}
