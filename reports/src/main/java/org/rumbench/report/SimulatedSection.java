package org.rumbench.report;

import java.util.stream.Collectors;
import org.rumbench.analysis.answer.TailSimulation;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;

/// Puts the simulated answer of a quickstart beside the measured one, each under its heading.
final class SimulatedSection {
  private SimulatedSection() {}

  /// `measured` is finished HTML. `view` is of the measured run, so that a design has one colour.
  static String beside(String measured, View view, TailSimulation simulation) {
    String sentences =
        simulation.sentences().stream().map(each -> Page.paragraph("answer", each)).collect(Collectors.joining());
    if (!simulation.hasTable()) {
      return measured + sentences;
    }
    String simulated = sentences + WarningLine.html(simulation.warnings())
        + new BarTable(view, simulation.table()).html("simulated-tails-data-table");
    return "<div class=\"parts\">\n" + part(TailSimulation.MEASURED, measured) + part(simulation.heading(), simulated)
        + "</div>\n";
  }

  private static String part(String heading, String content) {
    return "<div><h2>" + Text.escape(heading) + "</h2>\n" + content + "</div>\n";
  }
}
