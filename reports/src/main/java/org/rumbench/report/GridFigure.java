package org.rumbench.report;

import java.util.List;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.report.draw.Table;
import org.rumbench.report.draw.TileChart;

/// Draws a [StudyView.Grid].
final class GridFigure {
  private GridFigure() {}

  static String html(View view, StudyView.Grid grid) {
    StudyView.TextRows texts = grid.asRows();
    Table data = new Table(grid.title(), texts.headings());
    texts.rows().forEach(row -> data.row(row.getFirst(), row.subList(1, row.size())));
    List<TileChart.Row> rows = grid.rows().stream()
        .map(row -> new TileChart.Row(row.name(), row.tiles().stream().map(tile -> tile(view, tile)).toList()))
        .toList();
    return view.figures().wide(grid.title(), view.conditions().of(grid.drawn()), List.of(),
        new TileChart(grid.title(), grid.columns(), rows), data);
  }

  private static TileChart.Tile tile(View view, StudyView.Tile tile) {
    return new TileChart.Tile(tile.design().isEmpty() ? "" : view.style(tile.design()), tile.text(), tile.detail());
  }
}
