package org.rumbench.report;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TableBlock;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.rumbench.analysis.answer.RunAnswer;
import org.rumbench.analysis.answer.StudyView;
import org.rumbench.analysis.answer.Subtitle;
import org.rumbench.analysis.whatif.WhatIf;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;
import org.rumbench.result.Cell;
import org.rumbench.result.RunRecord;
import org.rumbench.result.StoredRun;
import org.rumbench.result.VariantCells;

/// The first screen of a site: one run's table of workloads, and links to the main reports.
///
/// The page below it may have the same table for readers of its Markdown, as text or as a chart. That copy is removed.
public final class SiteLead {
  private final String directory;
  private final RunRecord run;
  private final RunAnswer answer;
  /// The paragraphs and rows of the table as Markdown, in the form that [#texts] gives them.
  private final Set<String> exported;

  private SiteLead(String directory, RunRecord run, RunAnswer answer, String markdown) {
    this.directory = directory;
    this.run = run;
    this.answer = answer;
    this.exported = children(ManualPage.parse(markdown)).flatMap(this::texts).collect(Collectors.toSet());
  }

  /// Empty if the points of the run are no workloads. `directory` is its place in the site.
  public static Optional<SiteLead> of(String directory, StoredRun run, List<StudyView> studies) {
    RunAnswer answer = WhatIf.answer(run.record(), studies);
    return Optional.of(answer).filter(each -> each.table().hasDesignsAcross()).map(each -> new SiteLead(
        directory, VariantCells.defaults(run.record()), each, TableExport.MARKDOWN.of(run, studies)));
  }

  /// For the page at the root of the site; `reports` are the directories of the runs to link to.
  String html(Collection<String> reports) {
    String links = Stream.concat(Stream.of(directory), reports.stream()).distinct()
        .map(name -> "<a href=\"" + Text.escape(IndexPage.report("./", name)) + "\">" + Text.escape(name) + "</a>")
        .collect(Collectors.joining(" "));
    return "<section class=\"opening\">\n<p class=\"reports\"><b>Reports</b> " + links + "</p>\n"
        + Page.paragraph("question", run.experiment().question())
        + "<p class=\"note\"><b>" + source() + "</b> · " + Text.escape(new Subtitle(run).line()) + "</p>\n"
        + AnswerSection.table(answer) + "</section>\n";
  }

  private String source() {
    if (run.cells().stream().anyMatch(Cell::isSimulated)) {
      return "Simulated, so times are modelled";
    }
    return run.cells().stream().anyMatch(Cell::hasEmulatedDisk) ? "Measured on an emulated disk" : "Measured";
  }

  /// Removes the blocks that would show the table, or some of its rows, a second time.
  void removeCopies(Node document) {
    for (Node block : children(document).toList()) {
      List<String> texts = texts(block).toList();
      if (isChart(block)) {
        ManualPage.captionOf(block).unlink();
        block.unlink();
      } else if (!texts.isEmpty() && exported.containsAll(texts)) {
        block.unlink();
      }
    }
  }

  private boolean isChart(Node block) {
    return block.getFirstChild() instanceof Image image && image.getNext() == null
        && List.of(directory + ".table.svg", directory + ".first-screen.svg").contains(ManualPage.fileOf(image));
  }

  /// The text of a paragraph, or the values of each row in a table's body, without the row's names.
  private Stream<String> texts(Node block) {
    if (block instanceof TableBlock) {
      int columns = answer.table().columns().size();
      return children(block).skip(1).flatMap(SiteLead::children)
          .map(row -> children(row).map(ManualPage::text).toList())
          .map(cells -> cells.subList(Math.max(0, cells.size() - columns), cells.size()).toString());
    }
    return block instanceof Paragraph ? Stream.of(ManualPage.text(block)) : Stream.empty();
  }

  private static Stream<Node> children(Node parent) {
    return Stream.iterate(parent.getFirstChild(), child -> child != null, Node::getNext);
  }
}
