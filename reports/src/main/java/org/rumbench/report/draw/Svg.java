package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A drawing under construction: scalable, coloured by classes of the charts' style sheet, labelled for screen readers.
public final class Svg {
  /// Height of a line of labels below an axis.
  static final double LINE = 14;
  private static final Pattern DESIGN = Pattern.compile("\\bd\\d+\\b");

  private final double width;
  private final double height;
  private final String label;
  private final StringBuilder text = new StringBuilder();
  private final List<Shared> shared = new ArrayList<>();

  /// A part that drawings of other widths have too, only stretched: its place in the text, and its ends across.
  private record Shared(int begin, int end, Scale x) {}

  /// Begins a drawing of the given size whose meaning is `label`.
  public Svg(double width, double height, String label) {
    this.width = width;
    this.height = height;
    this.label = label;
  }

  public double width() {
    return width;
  }

  public double height() {
    return height;
  }

  public String label() {
    return label;
  }

  /// Of a style, the class that names a design; empty when it has none.
  public static String design(String style) {
    Matcher matcher = DESIGN.matcher(style);
    return matcher.find() ? matcher.group() : "";
  }

  /// Places another drawing in this one.
  public Svg with(double x, double y, Svg other) {
    text.append("<g transform=\"translate(").append(Text.coordinate(x)).append(' ').append(Text.coordinate(y))
        .append(")\">\n");
    int moved = text.length();
    other.shared.forEach(part -> shared.add(new Shared(part.begin + moved, part.end + moved, part.x)));
    text.append(other.text).append("</g>\n");
    return this;
  }

  /// This drawing with another one below it.
  public Svg above(Svg lower, double gap) {
    return new Svg(width, height + gap + lower.height, label).with(0, 0, this).with(0, height + gap, lower);
  }

  /// Begins the lines of a pair of axes. The page's script finds the height of the plot in `y`.
  ///
  /// @param context the heading of a column of the data table that every tooltip quotes; may be empty
  Svg plot(Scale y, String context) {
    text.append("<g class=\"plot\" data-y=\"").append(y.text())
        .append(context.isEmpty() ? "" : "\" data-context=\"" + Text.escape(context)).append("\">\n");
    return this;
  }

  /// Ends what [#plot] began.
  Svg endPlot() {
    text.append("</g>\n");
    return this;
  }

  /// Draws what looks the same at every width, only stretched between the ends of `x`: lines and bars, no text or dots.
  Svg shared(Scale x, Runnable drawing) {
    int begin = text.length();
    drawing.run();
    shared.add(new Shared(begin, text.length(), x));
    return this;
  }

  public Svg line(String style, double x1, double y1, double x2, double y2) {
    text.append("<line class=\"").append(style).append("\" x1=\"").append(Text.coordinate(x1)).append("\" y1=\"")
        .append(Text.coordinate(y1)).append("\" x2=\"").append(Text.coordinate(x2)).append("\" y2=\"")
        .append(Text.coordinate(y2)).append("\"/>\n");
    return this;
  }

  /// Draws a rectangle with a tooltip, which may be empty.
  public Svg rectangle(String style, double x, double y, double width, double height, String tip) {
    text.append("<rect class=\"").append(style).append("\" x=\"").append(Text.coordinate(x)).append("\" y=\"")
        .append(Text.coordinate(y)).append("\" width=\"").append(Text.coordinate(Math.max(0, width)))
        .append("\" height=\"").append(Text.coordinate(height)).append("\"");
    return tipped(tip, "rect");
  }

  /// Draws the [Marker] of a style at each point.
  Svg markers(String style, List<double[]> points) {
    Marker marker = Marker.of(style);
    text.append("<path class=\"marker ").append(style).append(marker.isHollow() ? " hollow" : "").append("\" d=\"");
    for (double[] point : points) {
      text.append('M').append(Text.coordinate(point[0])).append(' ').append(Text.coordinate(point[1]))
          .append(marker.outline());
    }
    text.append("\"/>\n");
    return this;
  }

  Svg circle(String style, double x, double y, double radius, String tip) {
    text.append("<circle class=\"").append(style).append("\" cx=\"").append(Text.coordinate(x)).append("\" cy=\"")
        .append(Text.coordinate(y)).append("\" r=\"").append(Text.coordinate(radius)).append("\"");
    return tipped(tip, "circle");
  }

  /// Draws text; `anchor` is start, middle or end. What would leave the drawing is moved into it.
  public Svg label(String style, double x, double y, String anchor, String label) {
    return label(style, x, y, anchor, label, Double.POSITIVE_INFINITY);
  }

  /// The same within `room`. Text that is too long for it gets narrower letters, so that none is cut.
  public Svg label(String style, double x, double y, String anchor, String label, double room) {
    double natural = Text.width(label) * letters(style);
    double length = Math.clamp(Math.min(room, width), Math.min(1, natural), natural);
    double left = anchor.equals("start") ? x : anchor.equals("middle") ? x - length / 2 : x - length;
    double at = x + Math.clamp(left, 0, Math.max(0, width - length)) - left;
    double scale = length < natural ? Math.max(0.01, Math.round(100 * length / natural) / 100.0) : 1;
    text.append("<text class=\"").append(style.strip())
        .append(scale < 1 ? "\" transform=\"scale(" + scale + " 1)" : "")
        .append("\" x=\"").append(Text.coordinate(at / scale)).append("\" y=\"")
        .append(Text.coordinate(y)).append(anchor.equals("start") ? "" : "\" text-anchor=\"" + anchor).append("\">")
        .append(Text.escape(label)).append("</text>\n");
    return this;
  }

  /// Draws centred text within `room`, of whose `parts` every second one stands out.
  public Svg mixedLabel(String style, double x, double y, String anchor, List<String> parts, double room) {
    double natural = Text.width(String.join("", parts)) * letters(style);
    double scale = Math.clamp(Math.floor(100 * room / natural) / 100, 0.01, 1);
    text.append("<text class=\"").append(style).append(scale < 1 ? "\" transform=\"scale(" + scale + " 1)" : "")
        .append("\" x=\"").append(Text.coordinate(x / scale)).append("\" y=\"").append(Text.coordinate(y))
        .append("\" text-anchor=\"").append(anchor).append("\">");
    for (int index = 0; index < parts.size(); index++) {
      String part = Text.escape(parts.get(index));
      text.append(index % 2 == 0 ? part : "<tspan class=\"leading\">" + part + "</tspan>");
    }
    text.append("</text>\n");
    return this;
  }

  /// How much larger the letters of a style are than the usual ones.
  private static double letters(String style) {
    return switch (style.split(" ", 2)[0]) {
      case "unit", "remark", "lane", "phase" -> 0.92;
      case "name", "value", "plainvalue" -> 1.08;
      case "title" -> 1.25;
      default -> 1;
    };
  }

  /// Draws a line through points, whose values are in `cells`.
  Svg path(String style, List<double[]> points, TableCells cells) {
    if (points.isEmpty()) {
      return this;
    }
    text.append("<path class=\"").append(style).append("\" d=\"");
    char command = 'M';
    for (double[] point : points) {
      text.append(command).append(Text.coordinate(point[0])).append(' ').append(Text.fineCoordinate(point[1]));
      command = 'L';
    }
    text.append('"').append(cells.attributes()).append("/>\n");
    return this;
  }

  /// Draws a finished path of strokes; `tips` say what each is, separated by bars.
  public Svg marks(String style, String path, String name, String tips) {
    text.append("<path class=\"").append(style).append("\" d=\"").append(path).append("\" data-name=\"")
        .append(Text.escape(name)).append("\" data-tips=\"").append(Text.escape(tips)).append("\"/>\n");
    return this;
  }

  /// Draws horizontal grid lines with their labels left of the plot.
  Svg verticalAxis(Scale scale, double left, double right, String title) {
    StringBuilder grid = new StringBuilder();
    for (Scale.Tick tick : scale.ticks()) {
      double y = scale.at(tick.value());
      grid.append('M').append(Text.coordinate(left)).append(' ').append(Text.coordinate(y)).append('H').append(Text.coordinate(right));
      label("tick", left - 6, y + 4, "end", tick.label());
    }
    text.append("<path class=\"grid\" d=\"").append(grid).append("\"/>\n");
    return label("axis", left - 6, scale.to() - 10, "start", title, width - left + 6);
  }

  /// Draws ticks with their labels below the plot; a label that would touch the one before it is left out, the last
  /// never.
  Svg horizontalAxis(Scale scale, List<Scale.Tick> ticks, double bottom, String title) {
    scale(scale, ticks, bottom);
    labels(scale, ticks, bottom + 17);
    return label("axis", scale.to(), bottom + 34, "end", title);
  }

  /// This drawing with an axis below it, whose title wraps.
  Svg aboveAxis(Scale scale, List<Scale.Tick> ticks, String title) {
    List<String> lines = Text.lines(title, width);
    double bottom = height + 8;
    Svg svg = new Svg(width, bottom + 26 + LINE * lines.size(), title).with(0, 2, this);
    svg.scale(scale, ticks, bottom);
    svg.labels(scale, ticks, bottom + 17);
    for (int line = 0; line < lines.size(); line++) {
      svg.label("axis", (scale.from() + scale.to()) / 2, bottom + 34 + LINE * line, "middle", lines.get(line));
    }
    return svg;
  }

  /// As [#horizontalAxis], with the labels on two lines in turn, and so [#LINE] higher: names, of which none may be left
  /// out, need the room.
  Svg horizontalAxisOfNames(Scale scale, List<Scale.Tick> ticks, double bottom, String title) {
    scale(scale, ticks, bottom);
    List<Scale.Tick> named = named(ticks);
    for (int line = 0; line < 2; line++) {
      int rest = line;
      labels(scale, IntStream.range(0, named.size()).filter(i -> i % 2 == rest).mapToObj(named::get).toList(),
          bottom + 17 + line * LINE);
    }
    return label("axis", scale.to(), bottom + 34 + LINE, "end", title);
  }

  /// Whether all labels fit next to each other.
  static boolean fits(Scale scale, List<Scale.Tick> ticks) {
    double free = 0;
    for (Scale.Tick tick : named(ticks)) {
      double half = Text.width(tick.label()) / 2;
      if (scale.at(tick.value()) - half < free) {
        return false;
      }
      free = scale.at(tick.value()) + half + 4;
    }
    return true;
  }

  private static List<Scale.Tick> named(List<Scale.Tick> ticks) {
    return ticks.stream().filter(tick -> !tick.label().isEmpty()).toList();
  }

  private void scale(Scale scale, List<Scale.Tick> ticks, double bottom) {
    text.append("<path class=\"grid\" d=\"");
    for (Scale.Tick tick : ticks) {
      text.append('M').append(Text.coordinate(scale.at(tick.value()))).append(' ').append(Text.coordinate(bottom))
          .append("v4");
    }
    text.append("\"/>\n");
    line("base", scale.from(), bottom, scale.to(), bottom);
  }

  private void labels(Scale scale, List<Scale.Tick> ticks, double base) {
    List<Scale.Tick> named = named(ticks);
    double last = named.isEmpty() ? 0 : Text.width(named.getLast().label());
    double lastLeft = named.isEmpty() ? width : Math.min(scale.at(named.getLast().value()) - last / 2, width - last);
    double free = 0;
    for (Scale.Tick tick : named) {
      double length = Text.width(tick.label());
      double left = Math.clamp(scale.at(tick.value()) - length / 2, 0, Math.max(0, width - length));
      if ((left >= free && left + length + 4 <= lastLeft) || tick.equals(named.getLast())) {
        label("tick", scale.at(tick.value()), base, "middle", tick.label());
        free = left + length + 4;
      }
    }
  }

  /// The drawing as part of a page, which has the style.
  String inline() {
    return element("", "", text);
  }

  /// The drawing as part of a page, which has the style; what it shares is named after `id`.
  String inline(String id) {
    StringBuilder parts = new StringBuilder();
    int done = 0;
    for (int i = 0; i < shared.size(); i++) {
      Shared part = shared.get(i);
      parts.append(text, done, part.begin).append("<g id=\"").append(id).append('-').append(i).append("\">\n")
          .append(text, part.begin, part.end).append("</g>\n");
      done = part.end;
    }
    return element("", "", parts.append(text, done, text.length()));
  }

  /// The drawing as a narrow version of another one on the same page: what both share is taken from there.
  String inlineLike(Svg wide, String id) {
    StringBuilder parts = new StringBuilder();
    int done = 0;
    for (int i = 0; i < shared.size(); i++) {
      Scale own = shared.get(i).x;
      Scale other = wide.shared.get(i).x;
      double stretch = (own.to() - own.from()) / (other.to() - other.from());
      parts.append(text, done, shared.get(i).begin).append("<use href=\"#").append(id).append('-').append(i)
          .append("\" transform=\"matrix(").append((float) stretch).append(" 0 0 1 ")
          .append(Text.fineCoordinate(own.from() - stretch * other.from())).append(" 0)\"/>\n");
      done = shared.get(i).end;
    }
    return element("", "", parts.append(text, done, text.length()));
  }

  /// The drawing as a file that stands alone.
  public String file() {
    return element(" xmlns=\"http://www.w3.org/2000/svg\"", "<title>" + Text.escape(label) + "</title><style>\n" + ChartStyle.ALONE + "</style>\n",
        text);
  }

  /// The drawing as a file on white, with its size in millimetres.
  String fileForPrint() {
    String file = new Svg(width, height, label).rectangle("paper", 0, 0, width, height, "").with(0, 0, this).file();
    return file.replaceFirst("width=\"[^\"]*\" height=\"[^\"]*\"",
        "width=\"" + Text.fineCoordinate(width * ColumnWidth.MILLIMETRES_PER_PIXEL) + "mm\" height=\""
            + Text.fineCoordinate(height * ColumnWidth.MILLIMETRES_PER_PIXEL) + "mm\"");
  }

  private String element(String name, String style, CharSequence content) {
    return "<svg" + name + " viewBox=\"0 0 " + Text.coordinate(width) + " "
        + Text.coordinate(height) + "\" width=\"" + Text.coordinate(width) + "\" height=\"" + Text.coordinate(height)
        + "\" role=\"img\" aria-label=\"" + Text.escape(label) + "\">\n" + style + content + "</svg>";
  }

  private Svg tipped(String tip, String element) {
    text.append(tip.isEmpty() ? "/>\n" : "><title>" + Text.escape(tip) + "</title></" + element + ">\n");
    return this;
  }
}
