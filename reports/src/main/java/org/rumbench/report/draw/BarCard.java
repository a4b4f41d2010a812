package org.rumbench.report.draw;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Small bars of one figure, one per design.
///
/// @param title what it is
/// @param unit  its unit, and which way is better
/// @param nameWidth room for the names of the bars
/// @param bars  from top to bottom
public record BarCard(String title, String unit, double nameWidth, List<Bar> bars) implements AnswerPicture.Card {
  private static final double ROW = 20;
  static final double BAR = 13;
  /// Room for the names of designs.
  public static final double DESIGN = 96;
  /// Style of a value with a warning.
  public static final String DOUBTFUL = "doubtful";
  private static final double VALUE = 52;
  private static final double MAX_NAME_FRACTION = 0.55;
  /// The padding on both sides.
  private static final double FRAME = 24;
  /// A bar with a warning is cut at this multiple of the longest one without.
  private static final double MAX_DOUBTFUL_LENGTH = 1.5;

  /// One design.
  ///
  /// @param value   median; NaN when there is none
  /// @param text    the value as it is written
  /// @param low     lower end of the interval or range of the repeats, drawn over the bar; null with one repeat
  /// @param high    upper end
  /// @param isFirst whether it leads, as far as the repeats can tell
  public record Bar(String design, String style, double value, String text, @Nullable Double low,
      @Nullable Double high, boolean isFirst) {
    private double end() {
      return high == null ? value : Math.max(value, high);
    }

    private boolean isSoundDesign() {
      return !style.contains(DOUBTFUL) && !style.startsWith("floor");
    }

    Stream<PlottedValue> plotted(String series, String point) {
      return Double.isNaN(value) ? Stream.empty() : Stream.of(new PlottedValue(series, point, value, low, high));
    }
  }

  @Override
  public double leastWidth() {
    return nameWidth / MAX_NAME_FRACTION + FRAME;
  }

  @Override
  public double height() {
    return ROW * bars.size() - (ROW - BAR);
  }

  @Override
  public Svg draw(double width, double height) {
    Svg svg = new Svg(width, height, title);
    Room room = Room.of(width, nameWidth, bars);
    for (int i = 0; i < bars.size(); i++) {
      draw(svg, heading(), bars.get(i), room, ROW * i);
    }
    return svg;
  }

  @Override
  public Svg drawForPrint(double width) {
    return Room.of(width, nameWidth, bars).withAxis(draw(width, height()), heading(), bars);
  }

  @Override
  public List<PlottedValue> values() {
    return bars.stream().flatMap(bar -> bar.plotted(bar.design, "")).toList();
  }

  /// What bars with one scale share.
  ///
  /// @param width   of the whole drawing
  /// @param names   room for names, left of the bars
  /// @param values  room for values, right of the bars
  /// @param largest the value at the end of the scale
  record Room(double width, double names, double values, double largest) {
    public static Room of(double width, double nameWidth, List<Bar> bars) {
      double values = bars.stream().mapToDouble(bar -> 1.08 * Text.width(bar.text) + 4).reduce(VALUE, Math::max);
      double longest = longest(bars.stream());
      double sound = longest(bars.stream().filter(Bar::isSoundDesign));
      return new Room(width, Math.min(nameWidth, MAX_NAME_FRACTION * width), values,
          sound > 0 ? Math.min(longest, MAX_DOUBTFUL_LENGTH * sound) : longest);
    }

    private static double longest(Stream<Bar> bars) {
      return bars.mapToDouble(Bar::end).filter(value -> !Double.isNaN(value)).max().orElse(0);
    }

    Svg withAxis(Svg drawn, String title, List<Bar> bars) {
      Scale scale = Scale.between(0, largest, names, width - values);
      String cut = longest(bars.stream()) > largest ? " · » is cut short" : "";
      return drawn.aboveAxis(scale, scale.ticks(), title + cut);
    }

    private double length(double value) {
      return largest <= 0 ? 0 : (width - names - values) * Math.min(value, largest) / largest;
    }
  }

  /// Draws a bar between its name and its value. `heading` begins its tooltip.
  public static void draw(Svg svg, String heading, Bar bar, Room room, double top) {
    String design = Svg.design(bar.style);
    double names = room.names;
    svg.label("name " + (bar.isFirst ? "first " : "") + design, 0, top + BAR - 2, "start", bar.design, names);
    if (!Double.isNaN(bar.value)) {
      svg.rectangle("small " + bar.style, names, top, Math.max(1, room.length(bar.value)), BAR,
          heading + "\n" + bar.design + ": " + bar.text);
      if (bar.end() > room.largest) {
        svg.label("value " + design, names + room.length(room.largest) - 2, top + BAR - 2, "end", "»");
      }
      if (bar.low != null && bar.high != null && room.largest > 0) {
        double from = names + room.length(bar.low);
        double to = names + room.length(bar.high);
        svg.line("ends " + design, from, top + BAR / 2, to, top + BAR / 2)
            .line("ends " + design, from, top + 3, from, top + BAR - 3)
            .line("ends " + design, to, top + 3, to, top + BAR - 3);
      }
    }
    svg.label((bar.isFirst ? "value first " : "plainvalue ") + design, room.width, top + BAR - 2, "end", bar.text);
  }
}
