package org.rumbench.report;

import java.util.ArrayList;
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

/// A Markdown page of the manual as a page of the site.
///
/// Raw HTML is dropped. A link to anything but the web or the site becomes its text, and so does an image that is no
/// chart. The name `published/NAME` links to that run's report. A long page lists its sections below its title.
public final class ManualPage extends AbstractVisitor {
  private static final List<Extension> EXTENSIONS = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
  private static final String RUN_PREFIX = "published/";
  private static final Pattern WEB_OR_ANCHOR = Pattern.compile("(https?://|#).*");
  private static final Pattern SECTION = Pattern.compile("<h2 id=\"([^\"]+)\">(.*?)</h2>", Pattern.DOTALL);
  private static final String END_OF_TITLE = "</h1>\n";
  /// About two screens.
  private static final int LONG_PAGE_CHARACTERS = 3_000;

  private final Targets targets;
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
    return render(parse(markdown), targets, "");
  }

  /// The same with `lead` below the title. It links to the `reports`, which are directories of the site's runs.
  public static String render(String markdown, Targets targets, SiteLead lead, List<String> reports) {
    Node document = parse(markdown);
    lead.removeCopies(document);
    return render(document, targets, lead.html(reports));
  }

  private static String render(Node document, Targets targets, String lead) {
    ManualPage page = new ManualPage(targets);
    document.accept(page);
    String body = HtmlRenderer.builder().extensions(EXTENSIONS).build().render(document)
        .replace("<table>", "<div class=\"scroll\" tabindex=\"0\"><table>")
        .replace("</table>", "</table></div>");
    String contents = text(document).length() < LONG_PAGE_CHARACTERS ? "" : contents(body);
    int top = body.contains(END_OF_TITLE) ? body.indexOf(END_OF_TITLE) + END_OF_TITLE.length() : 0;
    return Page.manual("Rumbench: " + page.headings.stream().findFirst().orElse("manual"),
        new SiteNavigation(targets.root, true).html() + "<main>\n<p class=\"brand\">A benchmark for "
            + "storage-engine designs, alone or in a Dynamo-style cluster</p>\n"
            + body.substring(0, top) + lead + contents + body.substring(top) + "</main>\n");
  }

  static Node parse(String markdown) {
    return Parser.builder().extensions(EXTENSIONS).build().parse(markdown);
  }

  /// Without markup and line breaks.
  static String text(Node node) {
    return TextContentRenderer.builder().extensions(EXTENSIONS).build().render(node).replaceAll("\\s+", " ").strip();
  }

  private static String contents(String body) {
    List<String> items = SECTION.matcher(body).results()
        .map(each -> "<li><a href=\"#" + each.group(1) + "\">" + each.group(2).replaceAll("<[^>]*>", "") + "</a></li>")
        .toList();
    return items.size() < 2
        ? ""
        : "<nav class=\"contents\" aria-label=\"Sections\"><ul>\n" + String.join("\n", items) + "\n</ul></nav>\n";
  }

  @Override
  public void visit(Heading heading) {
    headings.add(text(heading));
    visitChildren(heading);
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
    String chart = targets.charts.get(fileOf(image));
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

  /// The path below `charts`, which has a folder if the run has a label.
  static String fileOf(Image image) {
    return image.getDestination().replaceFirst("^(.*/)?charts/", "");
  }

  /// The paragraph before a chart's if it begins with a bold title; else the chart's own, which has the image's text.
  static Node captionOf(Node chart) {
    return chart.getPrevious() instanceof Paragraph before && before.getFirstChild() instanceof StrongEmphasis
        ? before
        : chart;
  }

  @Override
  public void visit(Code code) {
    String name = code.getLiteral();
    if (name.startsWith(RUN_PREFIX) && targets.runs.contains(name.substring(RUN_PREFIX.length())) && !isInLink(code)) {
      Link link = new Link(IndexPage.report(targets.root, name.substring(RUN_PREFIX.length())), null);
      code.insertBefore(link);
      link.appendChild(code);
    }
  }

  private static boolean isInLink(Node node) {
    return node instanceof Link || (node.getParent() != null && isInLink(node.getParent()));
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
