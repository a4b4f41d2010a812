package org.rumbench.analysis.answer;

import java.util.List;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.rumbench.analysis.metric.CellSummary;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.analysis.statistics.Estimate;
import org.rumbench.result.Aggregation;
import org.rumbench.result.MetricSpec;

/// How a study presents a run, independent of the medium. The terminal prints the finding, the tables and the notes;
/// the report also draws the charts and the details.
///
/// @param name    the study's name
/// @param title   heading of its section
/// @param finding the result in a sentence or two; may be empty
/// @param isLead  whether it answers the experiment's question, and so precedes the core metrics
/// @param blocks  what follows the finding
/// @param isOpen  whether the report shows the blocks unfolded, as it always does for a study that leads
public record StudyView(String name, String title, String finding, boolean isLead, List<Block> blocks, boolean isOpen) {
  /// Copies the list.
  public StudyView {
    blocks = List.copyOf(blocks);
  }

  /// A view that is open only if it leads.
  public StudyView(String name, String title, String finding, boolean isLead, List<Block> blocks) {
    this(name, title, finding, isLead, blocks, isLead);
  }

  /// A part of a view.
  ///
  /// A chart lists the cells that it has `drawn`. Its caption and its warnings come from those alone.
  public sealed interface Block {}

  /// The metrics whose cards are the study's chart on the first screen. Without it, that is its first chart.
  public record Headline(List<Metric> metrics) implements Block {}

  /// A column of words for the table of the first screen, which follows its first metric.
  public record Labels(String title, Function<CellSummary, String> text) implements Block {}

  /// An explanation in plain text.
  public record Note(String text) implements Block {}

  /// A block that the report folds and the terminal omits.
  public record Details(String title, Block content) implements Block {}

  /// A row per metric and a column per design and point.
  ///
  /// @param referencePoint the point against which the first screen holds the others; empty if there is none
  public record MetricTable(String caption, List<CellSummary> columns, List<Metric> rows, String referencePoint)
      implements Block {
    /// A table without a reference point.
    public MetricTable(String caption, List<CellSummary> columns, List<Metric> rows) {
      this(caption, columns, rows, "");
    }

    /// Drops the metrics that no column has.
    public MetricTable {
      rows = rows.stream()
          .filter(metric -> columns.stream().flatMap(column -> column.cells().stream())
              .anyMatch(cell -> metric.of(cell).isPresent()))
          .toList();
    }

    /// A table of a study's metrics.
    public static MetricTable of(String caption, List<CellSummary> columns, List<MetricSpec> rows) {
      return new MetricTable(caption, columns, rows.stream().map(Metric::stored).toList());
    }

    /// How the repeats were aggregated.
    public String rule() {
      return columns.stream().allMatch(column -> column.cells().size() == 1)
          ? "one repeat"
          : "median of the repeats unless stated";
    }

    /// The heading of a row.
    public String heading(Metric metric) {
      boolean isWorst = metric.spec().aggregation() == Aggregation.WORST
          && columns.stream().anyMatch(column -> column.cells().size() > 1);
      return metric.spec().heading() + (isWorst ? " (worst repeat)" : "");
    }
  }

  /// A line chart. `xTicks` label the horizontal axis and include both its ends; without any, it has round ones
  /// from 0.
  public record Curves(
      String title, String xTitle, SortedMap<Double, String> xTicks, String yUnit, boolean isLogY, List<Line> lines,
      boolean isLogX, List<CellSummary> drawn) implements Block {
    /// A chart with a linear horizontal axis.
    public Curves(
        String title, String xTitle, SortedMap<Double, String> xTicks, String yUnit, boolean isLogY, List<Line> lines,
        List<CellSummary> drawn) {
      this(title, xTitle, xTicks, yUnit, isLogY, lines, false, drawn);
    }
  }

  /// One line, y by x. It has the colour of its design, unless the chart has several lines of a single design.
  /// Forecasts are dotted, and follow the measured lines.
  public record Line(String name, String design, SortedMap<Double, Estimate> points, boolean isForecast) {
    /// The design of a line that marks a bound.
    public static final String TARGET = "target";

    /// A measured line.
    public Line(String name, String design, SortedMap<Double, Estimate> points) {
      this(name, design, points, false);
    }
  }

  /// One cost over another. Each design's points are joined unless another of them is as good in both.
  public record Frontier(String title, String xTitle, String yTitle, List<Dot> dots, List<CellSummary> drawn)
      implements Block {}

  /// A point of a [Frontier]: one setting of a design.
  public record Dot(String design, String setting, double x, double y, boolean isDefault) {
    /// Whether another of its design's `dots` is better in one cost and no worse in the other.
    public boolean isDominated(List<Dot> dots) {
      return dots.stream().anyMatch(other ->
          other.design.equals(design) && other.x <= x && other.y <= y && (other.x < x || other.y < y));
    }
  }

  /// A grid of short texts, each in the colour of a design. The terminal prints it as a table.
  public record Grid(
      String title, String columnTitle, List<String> columns, List<GridRow> rows, List<CellSummary> drawn)
      implements Block {
    /// The same as a table.
    public TextRows asRows() {
      return new TextRows(title, Stream.concat(Stream.of(columnTitle), columns.stream()).toList(), rows.stream()
          .map(row -> Stream.concat(Stream.of(row.name), row.tiles.stream().map(Tile::words)).toList()).toList());
    }
  }

  /// A row of a [Grid], with a tile for each column.
  public record GridRow(String name, List<Tile> tiles) {}

  /// One place of a [Grid]. It has the colour of `design`, or none if that is empty.
  public record Tile(String design, String text, String detail) {
    /// Both texts in one line.
    public String words() {
      return detail.isEmpty() ? text : text + " (" + detail + ")";
    }
  }

  /// A table of texts; the first column names the rows, and the last may be long. The report never folds one that
  /// `isLog`, and on a narrow screen gives its last column a line of its own.
  public record TextRows(String caption, List<String> headings, List<List<String>> rows, boolean isLog)
      implements Block {
    /// A table that is folded if it is long.
    public TextRows(String caption, List<String> headings, List<List<String>> rows) {
      this(caption, headings, rows, false);
    }
  }

  /// Stacked bars; parts of the same name have the same colour.
  public record Stacks(String title, String unit, List<Bar> bars, List<CellSummary> drawn) implements Block {}

  /// One bar of a design: values by the name of the part.
  public record Bar(String name, String design, SequencedMap<String, Double> parts) {}
}
