package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Lines over a common pair of axes, with intervals where points have them.
///
/// @param label  meaning of the whole drawing
/// @param x      horizontal axis
/// @param yTitle name and unit of the vertical axis
/// @param isLogY whether the vertical axis is logarithmic
/// @param series lines
/// @param ends   labels to the right of the lines
/// @param dropped bands behind the lines, if the horizontal axis is time
public record LineChart(
    String label, Axis x, String yTitle, boolean isLogY, List<Series> series, List<End> ends,
    List<DroppedRounds> dropped)
    implements Chart {
  /// The label of a point that is drawn as a ring around it.
  public static final String RING = "○";
  /// The label of a point that is drawn as a cross beside the name of its series, which has no markers.
  public static final String CROSS = "×";
  /// Room for the labels of the vertical axis.
  static final double LEFT = 52;

  private static final int SPARSE_MARKERS = 3;
  private static final double HEIGHT = 340;
  private static final double TOP = 30;
  private static final double BOTTOM = 44;
  private static final double RIGHT = 16;
  /// Distance between marks of different lines at one value.
  private static final double APART = 6;
  private static final double LETTER = 12;
  /// Length of the stroke from the end of a line to its label.
  private static final double LEADER = 14;

  /// A chart without bands.
  public LineChart(String label, Axis x, String yTitle, boolean isLogY, List<Series> series, List<End> ends) {
    this(label, x, yTitle, isLogY, series, ends, List.of());
  }

  /// A chart without labels at the ends of its lines.
  public LineChart(String label, Axis x, String yTitle, boolean isLogY, List<Series> series) {
    this(label, x, yTitle, isLogY, series, List.of());
  }

  /// The label at the end of a line.
  public record End(String text, Series line) {
    private Point point() {
      return line.points.getLast();
    }
  }

  /// How the points of a line lie to each other and to those of the other lines.
  public enum Points {
    /// Where their values are.
    EXACT,
    /// The same for percentiles, by their number of nines: 2 is p99.
    NINES,
    /// Those of one value side by side, so that intervals do not hide each other.
    SPREAD,
    /// Side by side, and without a line between them: values that are names have nothing in between.
    APART
  }

  /// A horizontal axis.
  ///
  /// @param title   name and unit
  /// @param ticks   marks in order; its ends are the first and the last
  /// @param isLog   whether equal distances are equal ratios
  /// @param points  how points lie on it
  public record Axis(String title, List<Scale.Tick> ticks, boolean isLog, Points points) {
    /// A name or a percentile, where the axis shows those.
    private Object valueAt(double place) {
      if (points == Points.APART) {
        return ticks.stream().filter(tick -> tick.value() == place).map(Scale.Tick::label).findFirst().orElse("");
      }
      return points == Points.NINES ? Math.rint(1e8 * (1 - Math.pow(10, -place))) / 1e6 : place;
    }

    private Scale scale(double from, double to) {
      double low = ticks.getFirst().value();
      double high = ticks.getLast().value();
      return isLog ? new Scale(low, high, from, to, true) : Scale.between(low, high, from, to);
    }
  }

  /// A line: points of x, y and, where known, the ends of an interval.
  ///
  /// @param column the heading under which the data table has its values; empty if each point has a whole row
  public record Series(String name, String style, boolean hasMarkers, List<Point> points, String column) {
    /// A line of whose points each has a whole row.
    public Series(String name, String style, boolean hasMarkers, List<Point> points) {
      this(name, style, hasMarkers, points, "");
    }

    private TableCells cells() {
      return new TableCells(column, points.stream().map(Point::row).toList());
    }
  }

  /// A point with an interval that may be missing, a label that may be empty, and its row in the data table.
  public record Point(double x, double y, @Nullable Double low, @Nullable Double high, String label, int row) {
    public static Point of(double x, double y, int row) {
      return new Point(x, y, null, null, "", row);
    }

    private double top() {
      return high == null ? y : Math.max(y, high);
    }

    private double bottom() {
      return low == null ? y : Math.min(y, low);
    }
  }

  @Override
  public Svg draw(double width) {
    return draw(width, HEIGHT);
  }

  @Override
  public Svg drawForPrint(double width) {
    // A title that is too long for the column wraps upwards.
    List<String> lines = yTitle.isEmpty() ? List.of("") : Text.lines(yTitle, width - LEFT);
    Svg chart = titled(lines.getLast()).draw(width, Math.min(HEIGHT, 100 + 0.4 * width));
    if (lines.size() == 1) {
      return chart;
    }
    double above = Svg.LINE * (lines.size() - 1);
    Svg titled = new Svg(width, chart.height() + above, label).with(0, above, chart);
    for (int line = 0; line < lines.size() - 1; line++) {
      titled.label("axis", LEFT - 6, TOP - 10 + Svg.LINE * line, "start", lines.get(line));
    }
    return titled;
  }

  @Override
  public List<PlottedValue> values() {
    return series.stream().flatMap(each -> each.points.stream()
        .map(point -> new PlottedValue(
            each.name + (List.of("", RING, CROSS).contains(point.label) ? "" : " (" + point.label + ")"),
            x.valueAt(point.x), point.y, point.low, point.high))).toList();
  }

  /// The same with another title of the vertical axis.
  LineChart titled(String title) {
    return new LineChart(label, x, title, isLogY, series, ends, dropped);
  }

  /// Draws the chart in a box.
  public Svg draw(double width, double height) {
    return draw(width, height, series);
  }

  /// The same with a vertical axis that has room for `scaled`.
  Svg draw(double width, double height, List<Series> scaled) {
    double right = ends.stream().mapToDouble(end -> LEADER + 4 + Text.width(end.text)).reduce(RIGHT, Math::max);
    Scale across = x.scale(LEFT, width - Math.min(right, width / 3));
    boolean areLong = x.points == Points.APART && !Svg.fits(across, x.ticks);
    double bottom = height - BOTTOM - (areLong ? Svg.LINE : 0);
    Scale up = vertical(scaled, bottom);
    Svg svg = new Svg(width, height, label).verticalAxis(up, LEFT, across.to(), yTitle);
    dropped.forEach(band -> band.draw(svg, across, TOP, bottom));
    drawEnds(svg, across, up);
    if (areLong) {
      svg.horizontalAxisOfNames(across, x.ticks, bottom, x.title);
    } else {
      svg.horizontalAxis(across, x.ticks, bottom, x.title);
    }
    svg.plot(up, "");
    if (series.stream().noneMatch(Series::hasMarkers)) {
      svg.shared(across, () -> series.forEach(each -> draw(svg, each, across, up, 0, new ArrayList<>())));
      drawSparseMarkers(svg, across, up);
      return svg.endPlot();
    }
    int marked = (int) series.stream().filter(Series::hasMarkers).count();
    int place = 0;
    List<double[]> labels = new ArrayList<>();
    for (Series each : series) {
      double shift = each.hasMarkers && x.points != Points.EXACT ? APART * (place - (marked - 1) / 2.0) : 0;
      place += each.hasMarkers ? 1 : 0;
      draw(svg, each, across, up, shift, labels);
    }
    drawCrosses(svg, across, up);
    return svg.endPlot();
  }

  private void drawCrosses(Svg svg, Scale across, Scale up) {
    NamedCrosses crosses = new NamedCrosses(LEFT, TOP, svg.width(), up.from());
    for (Series each : series) {
      crosses.avoid(each.points.stream().map(point -> new double[] {across.at(point.x), up.at(point.y)}).toList());
      each.points.stream().filter(point -> point.label.equals(CROSS))
          .forEach(point -> crosses.add(each.name, each.style, across.at(point.x), up.at(point.y)));
    }
    crosses.draw(svg);
  }

  /// Labels that would overlap move up, and a stroke ties each to its line.
  private void drawEnds(Svg svg, Scale across, Scale up) {
    double lowestFree = up.from();
    double left = across.to() + LEADER;
    for (End end : ends.stream().sorted(Comparator.comparingDouble(each -> each.point().y)).toList()) {
      double y = Math.min(up.at(end.point().y), lowestFree);
      svg.line("leader " + end.line.style, across.at(end.point().x) + 3, up.at(end.point().y), left - 2, y);
      svg.label("entry " + Svg.design(end.line.style), left, y + 4, "start", end.text, svg.width() - left);
      lowestFree = y - Svg.LINE;
    }
  }

  /// Marks a few points of each dense line, staggered so that lines that coincide all show.
  private void drawSparseMarkers(Svg svg, Scale across, Scale up) {
    for (int line = 0; line < series.size(); line++) {
      Series each = series.get(line);
      double stagger = (line + 0.5) / series.size();
      if (Marker.isOfDesign(each.style) && !each.points.isEmpty()) {
        svg.markers(each.style, IntStream.range(0, SPARSE_MARKERS)
            .mapToObj(i -> each.points.get((int) ((i + stagger) * each.points.size() / SPARSE_MARKERS)))
            .map(point -> new double[] {across.at(point.x), up.at(point.y)}).toList());
      }
    }
  }

  /// Draws a line; `labels` are the places taken by labels of points, where no other may be.
  private void draw(Svg svg, Series each, Scale across, Scale up, double shift, List<double[]> labels) {
    List<double[]> path = new ArrayList<>();
    for (Point point : each.points) {
      double left = across.at(point.x) + shift;
      path.add(new double[] {left, up.at(point.y)});
      if (point.low != null && point.high != null) {
        svg.line(each.style + " whisker", left, up.at(point.low), left, up.at(point.high));
      }
    }
    svg.path((x.points == Points.APART ? "dots " : "line ") + each.style, path, each.cells());
    if (each.hasMarkers) {
      svg.markers(each.style, path);
      for (int i = 0; i < path.size(); i++) {
        Point point = each.points.get(i);
        double left = Math.min(path.get(i)[0] + 7, svg.width() - Text.width(point.label));
        double base = path.get(i)[1] - 6;
        boolean isFree = labels.stream().noneMatch(other -> Math.abs(other[1] - base) < LETTER
            && left < other[0] + Text.width(point.label) + LETTER && other[0] < left + Text.width(point.label) + LETTER);
        if (point.label.equals(RING)) {
          svg.circle(each.style + " ring", path.get(i)[0], path.get(i)[1], 8, "");
        } else if (!point.label.isEmpty() && isFree) {
          labels.add(new double[] {left, base});
          svg.label("tick " + Svg.design(each.style), left, base, "start", point.label);
        }
      }
    }
  }

  private Scale vertical(List<Series> scaled, double bottom) {
    double low = Double.POSITIVE_INFINITY;
    double high = 0;
    for (Series each : scaled) {
      for (Point point : each.points) {
        double least = point.bottom() > 0 ? point.bottom() : point.y;
        if (least > 0) {
          low = Math.min(low, least);
        }
        high = Math.max(high, point.top());
      }
    }
    return isLogY && high > 0
        ? Scale.log(low, high, bottom, TOP)
        : Scale.linear(high, bottom, TOP);
  }
}
