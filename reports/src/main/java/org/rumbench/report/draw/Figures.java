package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The charts of a page: each drawn for wide and for narrow screens, with its legend in the drawing and its data as a
/// table. Each can be exported as a file.
///
/// A chart's `conditions` are sentences on the cells that it draws. They end its caption wherever it is saved.
public final class Figures {
  private static final double WIDE = 1100;
  private static final double TEXT = 760;
  private static final double HALF = 560;
  private static final double NARROW = 370;
  private static final int LONGEST_NAME = 90;

  private final SequencedMap<String, Export> exports = new LinkedHashMap<>();
  private final List<String> answer = new ArrayList<>();
  private final String whiskers;
  private @Nullable String slide;
  private int count;

  /// `whiskers` is a sentence for the captions of charts that do not explain their own.
  public Figures(String whiskers) {
    this.whiskers = whiskers;
  }

  /// An entry of a legend: a colour class and a name.
  public record Key(String style, String name) {}

  private record Export(String caption, double width, List<Key> legend, Chart drawing, @Nullable Table data) {}

  /// Returns a full-width figure.
  public String wide(String title, String conditions, List<Key> legend, Chart drawing, Table data) {
    return wide(title, title, conditions, legend, drawing, data);
  }

  /// The same with a file name that is made from `name`.
  public String wide(String name, String title, String conditions, List<Key> legend, Chart drawing, Table data) {
    Export export = new Export(caption(title, conditions, legend, drawing), WIDE, legend, drawing, data);
    return figure(name, title, "", export);
  }

  /// Returns a figure of half the width; `style` says which design it is of, and may be empty.
  public String half(String title, String conditions, String style, List<Key> legend, Chart drawing, Table data) {
    Export export = new Export(caption(title, conditions, legend, drawing), HALF, legend, drawing, data);
    return figure(title, title, style, export);
  }

  /// Returns a full-width figure that does not show its title, and is no file of its own.
  public String plain(String title, String conditions, List<Key> legend, Chart drawing, Table data) {
    return "<figure>\n" + drawings(drawing, legend, WIDE)
        + data(fileName(title.replace(";", "")), caption(title, conditions, legend, drawing), data) + "</figure>\n";
  }

  private String figure(String name, String title, String style, Export export) {
    String file = keep(name, export);
    return "<figure" + (style.isEmpty() ? "" : " class=\"" + style + "\"") + ">\n<figcaption>" + Text.escape(title)
        + "</figcaption>\n" + drawings(export.drawing, export.legend, export.width)
        + data(file, export.caption, Objects.requireNonNull(export.data)) + "</figure>\n";
  }

  private String drawings(Chart drawing, List<Key> legend, double width) {
    String id = "f" + count++;
    Svg wide = Legend.above(drawing.draw(width), legend);
    Svg narrow = Legend.above(drawing.draw(NARROW), legend);
    return "<div class=\"wide\">" + wide.inline(id) + "</div>\n<div class=\"narrow\">" + narrow.inlineLike(wide, id)
        + "</div>\n";
  }

  /// A folded table of values that no chart draws. The page's script saves it as CSV under this name.
  public static String data(String name, Table data) {
    return "<details class=\"data\" data-name=\"" + name + "\"><summary>Data table</summary>\n" + data.unfolded()
        + "</details>\n";
  }

  /// The folded table, from which the page's script takes tooltips and CSV, with the name and caption for saving.
  private static String data(String name, String caption, Table data) {
    return "<details class=\"data\" data-name=\"" + name + "\" data-caption=\"" + Text.escape(caption)
        + "\"><summary>Data table</summary>\n" + data.unfolded() + "</details>\n";
  }

  private String caption(String title, String conditions, List<Key> legend, Chart drawing) {
    List<String> sentences = new ArrayList<>(List.of(title.replaceFirst("(?<![.?])$", ".")));
    if (drawing.values().stream().anyMatch(value -> value.low() != null)) {
      sentences.add(drawing.whiskers().isEmpty() ? whiskers : drawing.whiskers());
    }
    legend.stream().filter(key -> key.style.equals(Legend.WARNING)).forEach(key -> sentences.add(key.name + "."));
    sentences.add(conditions);
    return String.join(" ", sentences);
  }

  /// Registers a chart for export, under a file name made from `name`; `width` is its default in pixels.
  public void keep(
      String name, String title, String conditions, double width, List<Key> legend, Chart drawing,
      @Nullable Table data) {
    var _ = keep(name, new Export(caption(title, conditions, legend, drawing), width, legend, drawing, data));
  }

  /// Registers a card for export.
  public void keep(String name, String conditions, List<Key> legend, AnswerPicture.Card card, Table data) {
    keep(name, card.heading(), conditions, HALF, legend, new AnswerPicture.Alone(card), data);
  }

  /// Returns its file name, without the suffix.
  private String keep(String title, Export export) {
    String name = fileName(title);
    String free = name;
    for (int number = 2; exports.containsKey(free + ".svg"); number++) {
      free = name + "-" + number;
    }
    exports.put(free + ".svg", export);
    return free;
  }

  private static String fileName(String title) {
    String words = title.split("[;.] ", 2)[0].toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9.=]+", "-")
        .replaceAll("^[-.]+|[-.]+$", "");
    return words.isEmpty() ? "figure" : words.substring(0, Math.min(LONGEST_NAME, words.length()));
  }

  /// Counts the chart that was registered last among the few that answer the run's question.
  public void markLastAsAnswer() {
    answer.add(exports.lastEntry().getKey());
  }

  /// Lets the chart that was registered last stand for those few, except in a printed column, which it would not fit.
  public void markLastAsSlide() {
    slide = exports.lastEntry().getKey();
  }

  /// The file names of the answer.
  public List<String> answer(@Nullable ColumnWidth column) {
    return slide != null && column == null ? List.of(slide) : List.copyOf(answer);
  }

  /// The chart that was registered last, with its legend.
  public Chart last() {
    Export last = exports.lastEntry().getValue();
    return width -> Legend.above(last.drawing.draw(width), last.legend);
  }

  /// The charts so far by file name, in the order of the page: for a column, or else at their size on the page.
  public SequencedMap<String, String> files(@Nullable ColumnWidth column) {
    SequencedMap<String, String> files = new LinkedHashMap<>();
    exports.forEach((name, export) -> files.put(name, column == null
        ? Legend.above(export.drawing.draw(export.width), export.legend).file()
        : Legend.above(export.drawing.drawForPrint(column.pixels()), export.legend).fileForPrint()));
    return files;
  }

  /// The wanted charts in their layout for print, by file name: as HTML for wide and narrow screens.
  public SequencedMap<String, String> embedded(Predicate<String> isWanted) {
    SequencedMap<String, String> charts = new LinkedHashMap<>();
    exports.forEach((name, export) -> {
      if (isWanted.test(name)) {
        String data = export.data == null ? "" : data(name.replaceFirst("\\.svg$", ""), export.caption, export.data);
        charts.put(name, embedded(export, "wide", TEXT) + embedded(export, "narrow", NARROW) + data);
      }
    });
    return charts;
  }

  private static String embedded(Export export, String screen, double width) {
    Svg chart = Legend.above(export.drawing.drawForPrint(width), export.legend);
    return "<div class=\"" + screen + "\">" + chart.inline() + "</div>\n";
  }

  /// For each chart its caption as text, and the values that it plots as CSV, by file name.
  public SequencedMap<String, String> companions() {
    SequencedMap<String, String> files = new LinkedHashMap<>();
    exports.forEach((name, export) -> {
      List<PlottedValue> values = export.drawing.values();
      if (!values.isEmpty()) {
        files.put(name.replaceFirst("svg$", "csv"), PlottedValue.csv(values));
      }
      files.put(name.replaceFirst("svg$", "txt"), export.caption + "\n");
    });
    return files;
  }
}
