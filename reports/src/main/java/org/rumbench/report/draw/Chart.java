package org.rumbench.report.draw;

import java.util.List;

/// A drawing that can be laid out at any width.
@FunctionalInterface
public interface Chart {
  /// Draws it for the page, where its wide and narrow versions share their lines and so their height.
  Svg draw(double width);

  /// Draws it for a column of a paper.
  default Svg drawForPrint(double width) {
    return draw(width);
  }

  /// What it plots.
  default List<PlottedValue> values() {
    return List.of();
  }

  /// A sentence on its whiskers, unless they are the usual interval or range of the repeats.
  default String whiskers() {
    return "";
  }
}
