package org.rumbench.result;

import org.jspecify.annotations.Nullable;

/// What a design's own cost model said of a figure, before the design ran, beside the measured one.
///
/// @param kind the figure.
/// @param forecast what the model said, for records overwritten uniformly as often as was measured.
/// @param measured what was measured; absent when nothing was.
/// @param measuredOverForecastRatio measured over forecast.
public record ForecastFigure(
    ForecastKind kind,
    double forecast,
    @Nullable Double measured,
    @Nullable Double measuredOverForecastRatio) {

  /// Returns a forecast together with the figure that a cell has measured.
  public static ForecastFigure of(ForecastKind kind, double forecast, Cell cell) {
    Double measured = measured(kind, cell);
    return new ForecastFigure(kind, forecast, measured, measured == null || forecast == 0 ? null : measured / forecast);
  }

  /// Returns what a cell has measured for a figure, over the work by which designs are compared; null if nothing.
  static @Nullable Double measured(ForecastKind kind, Cell cell) {
    Amplification settled = cell.comparable(Layer.ENGINE).orElse(null);
    if (settled == null) {
      return null;
    }
    SpaceUse space = cell.space();
    WriteAmplification write = settled.write();
    ReadAmplification read = settled.read();
    return switch (kind) {
      case WRITE_AMPLIFICATION -> write == null ? null : write.issuedOverAcceptedRatio();
      case FILTERS_PER_READ -> read == null ? null : read.filtersPerRead();
      case SOURCES_PER_READ -> read == null ? null : read.sourcesPerRead();
      case SETTLED_SPACE -> settled.space().allocatedOverLiveRatio();
      case AVERAGE_SPACE -> space == null ? null : Ratio.of(space.averageBytes(), (double) settled.space().liveBytes());
      case PEAK_SPACE -> space == null || space.replicaPeak() != null
          ? SpaceUse.peak(cell, SpaceUse::peakOfReplica)
          : space.peakOfSum(settled.space().liveBytes());
    };
  }
}
