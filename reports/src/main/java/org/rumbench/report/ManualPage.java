package org.rumbench.report;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Heading;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Paragraph;
import org.commonmark.node.StrongEmphasis;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.commonmark.renderer.text.TextContentRenderer;
import org.rumbench.report.draw.Page;
import org.rumbench.report.draw.Text;

/// A Markdown page of the manual as a page of the site.
///
/// Raw HTML is dropped. A link to anything but the web or the site becomes its text, and so does an image that is no
/// chart. A section ends with links to the runs that it names as `published/NAME`.
public final class ManualPage extends AbstractVisitor {
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
  private static final String RUN_PREFIX = "published/";
  private static final Pattern WEB_OR_ANCHOR = Pattern.compile("(https?://|#).*");

  private final Targets targets;
  private final Set<String> runsOfSection = new LinkedHashSet<>();
  private final List<String> headings = new ArrayList<>();

  /// What a page can refer to.
  ///
  /// @param root   the path from the page to the root of the site; ends with a slash
  /// @param pages  the address of each page, by the path of its Markdown file; both relative to this page
  /// @param charts finished HTML, by the name of the chart's file
  /// @param runs   the directories of the site's runs
  public record Targets(String root, Map<String, String> pages, Map<String, String> charts, Set<String> runs) {}

  private ManualPage(Targets targets) {
    this.targets = targets;
  }

  /// Renders a page, whose first heading is its title.
  public static String render(String markdown, Targets targets) {
    ManualPage page = new ManualPage(targets);
    Node document = Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
    document.accept(page);
    document.appendChild(page.endOfSection());
    String body = HtmlRenderer.builder().extensions(EXTENSIONS).build().render(document)
        .replace("<table>", "<div class=\"scroll\" tabindex=\"0\"><table>")
        .replace("</table>", "</table></div>");
    return Page.manual("Rumbench: " + page.headings.stream().findFirst().orElse("manual"),
        new SiteNavigation(targets.root, true).html() + "<main>\n<p class=\"brand\">A benchmark for "
            + "storage-engine designs, alone or in a Dynamo-style cluster</p>\n" + body + "</main>\n");
  }

  @Override
  public void visit(Heading heading) {
    heading.insertBefore(endOfSection());
    visitChildren(heading);
    headings.add(TextContentRenderer.builder().build().render(heading).strip());
  }

  @Override
  public void visit(HtmlBlock html) {
    html.unlink();
  }

  @Override
  public void visit(HtmlInline html) {
    html.unlink();
  }

  @Override
  public void visit(Link link) {
    visitChildren(link);
    String destination = link.getDestination();
    String file = destination.split("#", 2)[0];
    String page = targets.pages.get(file);
    if (page != null) {
      link.setDestination(page + destination.substring(file.length()));
    } else if (!WEB_OR_ANCHOR.matcher(destination).matches()) {
      unwrap(link);
    }
  }

  @Override
  public void visit(Image image) {
    visitChildren(image);
    String chart = targets.charts.get(image.getDestination().replaceFirst(".*/", ""));
    boolean isAlone = image.getParent() instanceof Paragraph && image.getPrevious() == null && image.getNext() == null;
    if (chart != null && isAlone) {
      Node caption = captionOf(image.getParent());
      caption.insertBefore(block("<figure>"));
      caption.insertAfter(block(chart + "</figure>"));
      if (!caption.equals(image.getParent())) {
        image.getParent().unlink();
      }
    }
    unwrap(image);
  }

  /// The paragraph before a chart's if it begins with a bold title; else the chart's own, which has the image's text.
  private static Node captionOf(Node chart) {
    return chart.getPrevious() instanceof Paragraph before && before.getFirstChild() instanceof StrongEmphasis
        ? before
        : chart;
  }

  @Override
  public void visit(Code code) {
    targets.runs.stream().filter(run -> code.getLiteral().equals(RUN_PREFIX + run)).forEach(runsOfSection::add);
  }

  private Node endOfSection() {
    StringBuilder links = new StringBuilder();
    for (String run : runsOfSection) {
      links.append("<p class=\"note\">").append(Text.escape(run)).append(": ")
          .append(IndexPage.reportAndData(targets.root, run)).append("</p>\n");
    }
    runsOfSection.clear();
    return block(links.toString());
  }

  /// Replaces a node with its children.
  private static void unwrap(Node node) {
    while (node.getFirstChild() != null) {
      node.insertBefore(node.getFirstChild());
    }
    node.unlink();
  }

  private static Node block(String html) {
    HtmlBlock block = new HtmlBlock();
    block.setLiteral(html);
    return block;
  }
}
