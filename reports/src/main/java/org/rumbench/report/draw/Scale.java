package org.rumbench.report.draw;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Mapping of values to pixels along one axis, with its ticks.
///
/// @param low value at `from`
/// @param high value at `to`
/// @param from pixel of the low end
/// @param to pixel of the high end
/// @param isLog whether equal distances are equal ratios
public record Scale(double low, double high, double from, double to, boolean isLog) {
  private static final int TICKS = 5;
  /// Labels at 1, 2 and 5 that would be closer give way to those at the powers of ten.
  private static final double MIN_TICK_PIXELS = 15;
  /// The height of a label.
  private static final double MIN_LABEL_PIXELS = 12;

  /// A mark on an axis.
  public record Tick(double value, String label) {}

  /// A linear scale from zero to a round number at or above the largest value.
  public static Scale linear(double largest, double from, double to) {
    double step = step(largest);
    return new Scale(0, Math.max(step, Math.ceil(largest / step - 1e-9) * step), from, to, false);
  }

  /// A linear scale between two values.
  static Scale between(double low, double high, double from, double to) {
    return new Scale(low, high > low ? high : low + 1, from, to, false);
  }

  /// A logarithmic scale between the nearest ticks at 1, 2 or 5 times a power of ten; values must be positive.
  static Scale log(double smallest, double largest, double from, double to) {
    double least = Math.max(1e-9, smallest);
    double low = roundValues(least / 10, least).max().orElseThrow();
    double most = Math.max(largest, 1.5 * low);
    return new Scale(low, roundValues(most, 10 * most).min().orElseThrow(), from, to, true);
  }

  /// 1, 2 and 5 times the powers of ten, in order.
  private static DoubleStream roundValues(double low, double high) {
    return IntStream.rangeClosed((int) Math.floor(Math.log10(low)), (int) Math.ceil(Math.log10(high))).boxed()
        .flatMapToDouble(exponent -> IntStream.of(1, 2, 5)
            .mapToDouble(lead -> BigDecimal.valueOf(lead, -exponent).doubleValue()))
        .filter(value -> value >= low * (1 - 1e-9) && value <= high * (1 + 1e-9));
  }

  /// Pixel of a value; values outside are drawn at the edge.
  public double at(double value) {
    double clamped = Math.clamp(value, low, high);
    double share =
        isLog ? Math.log(clamped / low) / Math.log(high / low) : (clamped - low) / (high - low);
    return from + share * (to - from);
  }

  /// The scale as text: both pixels, both values, and `log` when it is one.
  public String text() {
    return Text.coordinate(from) + " " + Text.coordinate(to) + " " + low + " " + high + (isLog ? " log" : "");
  }

  /// Round values along the scale.
  public List<Tick> ticks() {
    List<Tick> ticks = new ArrayList<>();
    if (isLog) {
      boolean hasRoom = Math.abs(to - from) * Math.log(2) / Math.log(high / low) >= MIN_TICK_PIXELS;
      List<Tick> all = roundValues(low, high).mapToObj(value -> new Tick(value, label(value))).toList();
      List<Tick> decades = all.stream().filter(tick -> tick.label.matches("[0.]*10*[kM]?")).toList();
      ticks.addAll(hasRoom || decades.size() < 2 ? all : withTop(decades, all.getLast()));
    } else {
      double step = step(high - low);
      for (double value = Math.ceil(low / step) * step; value <= high + step * 1e-6; value += step) {
        ticks.add(new Tick(value, label(value)));
      }
    }
    return ticks;
  }

  /// No value may lie above the last tick. A power of ten that is too close below it gives way.
  private List<Tick> withTop(List<Tick> decades, Tick top) {
    Stream<Tick> below = decades.stream()
        .filter(tick -> tick.equals(decades.getFirst()) || Math.abs(at(tick.value) - to) >= MIN_LABEL_PIXELS);
    return decades.contains(top) ? decades : Stream.concat(below, Stream.of(top)).toList();
  }

  /// An axis that reaches 10k has all its thousands in that form.
  private String label(double value) {
    if (value != 0 && Math.abs(value) < 0.1) {
      return BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
    }
    if (value >= 1_000 && high >= 10_000) {
      return value >= 1e6 ? trimmed(value / 1e6) + "M" : trimmed(value / 1e3) + "k";
    }
    return trimmed(value);
  }

  private static String trimmed(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(4)).stripTrailingZeros().toPlainString();
  }

  private static double step(double range) {
    if (range <= 0) {
      return 1;
    }
    double raw = range / TICKS;
    double decade = Math.pow(10, Math.floor(Math.log10(raw)));
    double lead = raw / decade;
    return decade * (lead <= 1 ? 1 : lead <= 2 ? 2 : lead <= 5 ? 5 : 10);
  }
}
