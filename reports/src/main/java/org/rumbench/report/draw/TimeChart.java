package org.rumbench.report.draw;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.rumbench.analysis.text.PhaseNames;
import org.rumbench.result.Compaction;
import org.rumbench.result.Event;
import org.rumbench.result.EventKind;
import org.rumbench.result.LatencySummary;
import org.rumbench.result.Phase;
import org.rumbench.result.TimelineRow;

/// One cell over time: throughput, response percentiles on a logarithmic axis, and a lane per kind of event.
///
/// @param label meaning of the whole drawing
/// @param rows seconds of the cell in order
/// @param events events of the cell
/// @param whole  those of the rows that cover their whole second, whose counts are rates
/// @param begins when each phase began: its seconds count from there
/// @param axes   the ends of the axes
/// @param dropped the dropped rounds of all phases
public record TimeChart(
    String label, List<TimelineRow> rows, List<Event> events, List<TimelineRow> whole, Map<String, Double> begins,
    Axes axes, List<DroppedRounds> dropped)
    implements Chart {
  /// The ends of the axes, the same for charts that are compared by eye.
  ///
  /// @param peakRate       most operations in a second
  /// @param leastMillis    shortest response drawn
  /// @param greatestMillis longest response
  /// @param endSeconds     end of the longest cell
  public record Axes(double peakRate, double leastMillis, double greatestMillis, double endSeconds) {
    /// Room for all these rows and events.
    public static Axes of(List<TimelineRow> rows, List<Event> events) {
      return new Axes(rows.stream().mapToDouble(TimelineRow::okOperations).max().orElse(1),
          rows.stream().filter(row -> row.p50Nanos() > 0).mapToDouble(row -> row.p50Nanos() / 1e6).min().orElse(0.1),
          rows.stream().mapToDouble(row -> row.maxNanos() / 1e6).max().orElse(1),
          Math.max(rows.stream().mapToDouble(row -> row.second() + 1.0).max().orElse(1),
              events.stream().mapToDouble(Event::endSeconds).max().orElse(1)));
    }
  }

  private static final String PHASE = "phase";
  private static final String THROUGHPUT = "answered, op/s";
  private static final String P50 = "p50, ms";
  private static final String P99 = "p99, ms";
  private static final String MAX = "max, ms";
  /// The first columns of the data table, which has a row for each of [#whole]: those that the chart draws.
  public static final List<String> COLUMNS = List.of("second", PHASE, THROUGHPUT, "unsuccessful", P50, P99, MAX);

  private static final double LEFT = 78;
  private static final double RIGHT = 12;
  private static final double PANEL = 110;
  private static final double GAP = 40;
  private static final double TOP = 34;
  private static final double LANE = 15;

  @Override
  public List<PlottedValue> values() {
    List<PlottedValue> values = new ArrayList<>();
    for (TimelineRow row : whole) {
      values.add(new PlottedValue(THROUGHPUT, middle(row), row.okOperations()));
      Stream.of(Map.entry(P50, millis(row, 0.5, row.p50Nanos())),
              Map.entry(P99, millis(row, 0.99, row.p99Nanos())), Map.entry(MAX, row.maxNanos() / 1e6))
          .filter(each -> each.getValue() > 0)
          .forEach(each -> values.add(new PlottedValue(each.getKey(), middle(row), each.getValue())));
    }
    events.forEach(event -> values.add(
        new PlottedValue(name(event.kind()) + ", s", event.beginSeconds(), event.endSeconds() - event.beginSeconds())));
    return values;
  }

  @Override
  public Svg draw(double width) {
    List<EventKind> lanes = lanes();
    double lanesTop = TOP + PANEL + GAP + PANEL + 14;
    double bottom = lanesTop + LANE * lanes.size() + 4;
    Scale x = Scale.between(0, axes.endSeconds, LEFT, width - RIGHT);
    Svg svg = new Svg(width, bottom + 40, label);
    phases(svg, x, bottom);
    dropped.forEach(band -> band.draw(svg, x, TOP, bottom));
    Scale rate = Scale.linear(axes.peakRate, TOP + PANEL, TOP);
    svg.verticalAxis(rate, LEFT, width - RIGHT, THROUGHPUT);
    svg.plot(rate, PHASE)
        .shared(x, () -> line(svg, x, rate, "line s0", THROUGHPUT, TimelineRow::okOperations)).endPlot();
    for (TimelineRow row : rows) {
      if (row.notOkOperations() > 0) {
        svg.circle("error", x.at(middle(row)), rate.from() - 3, 3,
            row.notOkOperations() + " unsuccessful operations in second " + row.second());
      }
    }
    double latencyTop = TOP + PANEL + GAP;
    Scale latency = Scale.log(axes.leastMillis, axes.greatestMillis, latencyTop + PANEL, latencyTop);
    svg.verticalAxis(latency, LEFT, width - RIGHT, "latency, ms: p50, p99, max");
    svg.plot(latency, PHASE).shared(x, () -> {
      line(svg, x, latency, "line s2 solid", P50, row -> millis(row, 0.5, row.p50Nanos()));
      line(svg, x, latency, "line s6 solid", P99, row -> millis(row, 0.99, row.p99Nanos()));
      line(svg, x, latency, "line s11 solid thin", MAX, row -> row.maxNanos() / 1e6);
    }).endPlot();
    events(svg, x, lanes, lanesTop);
    return svg.horizontalAxis(x, x.ticks(), bottom, "seconds since the start of the cell");
  }

  /// 0, which leaves a gap, if the second has too few operations for the percentile.
  private static double millis(TimelineRow row, double percentile, long nanos) {
    return LatencySummary.supports(row.okOperations(), percentile) ? nanos / 1e6 : 0;
  }

  private List<EventKind> lanes() {
    List<EventKind> lanes = new ArrayList<>();
    for (EventKind kind : EventKind.values()) {
      if (events.stream().anyMatch(event -> event.kind() == kind)) {
        lanes.add(kind);
      }
    }
    return lanes;
  }

  private void phases(Svg svg, Scale x, double bottom) {
    Map<String, long[]> spans = new LinkedHashMap<>();
    for (TimelineRow row : rows) {
      long[] span = spans.computeIfAbsent(row.phase(), key -> new long[] {row.second(), row.second()});
      span[1] = Math.max(span[1], row.second() + 1);
    }
    List<String> names = List.copyOf(spans.keySet());
    List<long[]> seconds = List.copyOf(spans.values());
    for (int i = 0; i < names.size(); i++) {
      // Two phases share the second in which they meet. The later one gets it, so that no band covers a name.
      long end = i + 1 < names.size() ? Math.min(seconds.get(i)[1], seconds.get(i + 1)[0]) : seconds.get(i)[1];
      double left = x.at((double) seconds.get(i)[0]);
      double right = x.at((double) end);
      if (i % 2 == 1) {
        svg.rectangle("band", left, 0, right - left, bottom, "");
      }
      String name = PhaseNames.of(names.get(i));
      if (right - left > Text.width(name)) {
        svg.label("phase", (left + right) / 2, 10, "middle", name);
      }
    }
  }

  private void line(Svg svg, Scale x, Scale y, String style, String column, ToDoubleFunction<TimelineRow> figure) {
    List<double[]> path = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    String phase = "";
    for (int number = 0; number < whole.size(); number++) {
      TimelineRow row = whole.get(number);
      double value = figure.applyAsDouble(row);
      // A rate of nothing is a rate; a response time of nothing is none, and leaves a gap.
      boolean isGap = y.isLog() && value <= 0;
      if (!row.phase().equals(phase) || isGap) {
        svg.path(style + paused(y, phase), path, new TableCells(column, numbers));
        path = new ArrayList<>();
        numbers = new ArrayList<>();
        phase = row.phase();
      }
      if (!isGap) {
        path.add(new double[] {x.at(middle(row)), y.at(value)});
        numbers.add(number);
      }
    }
    svg.path(style + paused(y, phase), path, new TableCells(column, numbers));
  }

  /// The warm-up waits for background work, so its throughput is grey: the dips are no stalls.
  private static String paused(Scale y, String phase) {
    return !y.isLog() && (phase.equals(Phase.WARM_UP) || phase.equals(Phase.JIT_WARM_UP)) ? " paused" : "";
  }

  /// Of the second that a row covers: those of a phase begin with the phase, and rows have them rounded down.
  private double middle(TimelineRow row) {
    double begin = begins.getOrDefault(row.phase(), 0.0);
    return row.second() + begin - Math.floor(begin) + 0.5;
  }

  private void events(Svg svg, Scale x, List<EventKind> lanes, double top) {
    for (int lane = 0; lane < lanes.size(); lane++) {
      svg.label("lane", LEFT - 6, top + lane * LANE + 10, "end", name(lanes.get(lane)));
      svg.line("grid", LEFT, top + lane * LANE + 6, x.to(), top + lane * LANE + 6);
    }
    svg.shared(x, () -> {
      for (int lane = 0; lane < lanes.size(); lane++) {
        marks(svg, x, lanes.get(lane), top + lane * LANE + 6);
      }
    });
  }

  /// The events of a kind as one path, for there can be thousands: a stroke for each, and what it was.
  private void marks(Svg svg, Scale x, EventKind kind, double y) {
    StringBuilder path = new StringBuilder();
    StringJoiner tips = new StringJoiner("|");
    for (Event event : events) {
      if (event.kind() == kind) {
        double left = x.at(event.beginSeconds());
        path.append('M').append(Text.coordinate(left)).append(' ').append(Text.coordinate(y)).append('h')
            .append(Text.coordinate(Math.max(1.5, x.at(event.endSeconds()) - left)));
        tips.add(String.format(Locale.ROOT, "%s, %.2f s to %.2f s%s", event.node(), event.beginSeconds(),
            event.endSeconds(), detail(event)));
      }
    }
    svg.marks("event " + kind.name().toLowerCase(Locale.ROOT), path.toString(), name(kind), tips.toString());
  }

  private static String detail(Event event) {
    Compaction compaction = event.compaction();
    if (compaction == null) {
      return event.writtenBytes() == 0 ? "" : ", " + Text.bytes(event.writtenBytes());
    }
    // A bar would end the tooltip.
    return (", " + compaction.title() + ", " + Text.bytes(compaction.inputBytes()) + " in, "
        + Text.bytes(event.writtenBytes()) + " written" + (compaction.reason().isEmpty() ? "" : ": ")
        + compaction.reason()).replace('|', '¦');
  }

  /// Name of an event kind for people.
  public static String name(EventKind kind) {
    return switch (kind) {
      case FLUSH -> "flush";
      case COMPACTION -> "compaction";
      case MERGE -> "merge";
      case COLLECTION -> "vlog GC";
      case GC_PAUSE -> "JVM pause";
      case STALL -> "stall";
      case FAULT -> "fault";
      case RECOVERY -> "recovery";
      case CATCH_UP -> "catching up";
      case MEMBERSHIP -> "rebalance";
    };
  }
}
