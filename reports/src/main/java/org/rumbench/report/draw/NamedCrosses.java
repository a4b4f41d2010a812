package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Draws single points of a [LineChart] as crosses, each with its name at the nearest place that covers nothing.
final class NamedCrosses {
  private static final double ARM = 4.5;
  /// The room that a line keeps on each side, and that a marker, a ring or a cross does.
  private static final double LINE_ROOM = 2;
  private static final double POINT_ROOM = 9;
  /// The distances at which a name is tried. A stroke ties it to its cross.
  private static final double NEAREST = 18;
  private static final double STEP = 10;
  private static final int DISTANCES = 12;
  private static final int DIRECTIONS = 16;

  private final Box plot;
  private final List<Box> taken = new ArrayList<>();
  private final List<Cross> crosses = new ArrayList<>();

  private record Cross(String name, String design, double x, double y) {}

  /// A name that begins or ends at `x` and `y`, on the side that faces its cross.
  private record Place(double x, double y, boolean isLeft, Box box) {}

  private record Box(double left, double top, double right, double bottom) {
    static Box around(double x, double y, double room) {
      return new Box(x - room, y - room, x + room, y + room);
    }

    boolean overlaps(Box other) {
      return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
    }

    boolean contains(Box other) {
      return left <= other.left && other.right <= right && top <= other.top && other.bottom <= bottom;
    }
  }

  /// Names stay within these edges.
  NamedCrosses(double left, double top, double right, double bottom) {
    plot = new Box(left, top, right, bottom);
  }

  /// Keeps the names off a line through `points`, and off their markers.
  void avoid(List<double[]> points) {
    for (int i = 0; i < points.size(); i++) {
      double[] to = points.get(i);
      taken.add(Box.around(to[0], to[1], POINT_ROOM));
      if (i > 0) {
        avoidLine(points.get(i - 1)[0], points.get(i - 1)[1], to[0], to[1]);
      }
    }
  }

  private void avoidLine(double fromX, double fromY, double toX, double toY) {
    double length = Math.hypot(toX - fromX, toY - fromY);
    for (double done = 0; done < length; done += 2 * LINE_ROOM) {
      taken.add(Box.around(fromX + (toX - fromX) * done / length, fromY + (toY - fromY) * done / length, LINE_ROOM));
    }
  }

  /// Adds a cross at one of the points to avoid.
  void add(String name, String style, double x, double y) {
    crosses.add(new Cross(name, Svg.design(style), x, y));
  }

  void draw(Svg svg) {
    for (Cross cross : crosses) {
      String style = "marker ends " + cross.design;
      for (double rise : new double[] {ARM, -ARM}) {
        svg.line(style, cross.x - ARM, cross.y - rise, cross.x + ARM, cross.y + rise);
      }
      name(svg, cross);
    }
  }

  /// Without a free place, the name takes the one that covers the least.
  private void name(Svg svg, Cross cross) {
    Place place = IntStream.range(0, DISTANCES * DIRECTIONS)
        .mapToObj(i -> place(cross, NEAREST + STEP * Math.floorDiv(i, DIRECTIONS), i % DIRECTIONS))
        .min(Comparator.comparing((Place each) -> !plot.contains(each.box))
            .thenComparingLong(each -> taken.stream().filter(each.box::overlaps).count()))
        .orElseThrow();
    taken.add(place.box);
    double distance = Math.hypot(place.x - cross.x, place.y - cross.y);
    double fromX = cross.x + (place.x - cross.x) * ARM / distance;
    double fromY = cross.y + (place.y - cross.y) * ARM / distance;
    svg.line("base " + cross.design, fromX, fromY, place.x, place.y);
    avoidLine(fromX, fromY, place.x, place.y);
    svg.label("entry " + cross.design, place.x + (place.isLeft ? -2 : 2), place.y + 4,
        place.isLeft ? "end" : "start", cross.name);
  }

  /// The directions begin at the right, and turn upwards.
  private static Place place(Cross cross, double distance, int direction) {
    double angle = 2 * Math.PI * direction / DIRECTIONS;
    double x = cross.x + distance * Math.cos(angle);
    double y = cross.y - distance * Math.sin(angle);
    double width = Text.width(cross.name) + 4;
    boolean isLeft = x < cross.x - 1;
    double left = isLeft ? x - width : x;
    return new Place(x, y, isLeft, new Box(left, y - Svg.LINE / 2, left + width, y + Svg.LINE / 2));
  }
}
