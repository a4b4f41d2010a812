package org.rumbench.report.draw;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The shell of every page: style and script inlined, so that the file is whole by itself.
public final class Page {
  private static final Pattern SECTION = Pattern.compile("<section id=\"([^\"]+)\"><details[^>]*><summary><h2>([^<]*)");

  private Page() {}

  /// Returns a page with a title and a body of finished HTML.
  public static String html(String title, String body) {
    return html(title, "", body);
  }

  /// The same with the style of running text.
  public static String manual(String title, String body) {
    return html(title, resource("manual.css"), body);
  }

  private static String html(String title, String style, String body) {
    return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
        + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
        + "<meta name=\"color-scheme\" content=\"light dark\">\n"
        + "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'; "
        + "script-src 'unsafe-inline'; img-src data:\">\n<title>" + Text.escape(title) + "</title>\n<style>\n"
        + ChartStyle.PAGE + "</style>\n<style>\n" + resource("report.css") + style + "</style>\n</head>\n<body>\n"
        + body + "<script>\n" + resource("report.js") + resource("tooltips.js") + resource("saving.js")
        + "</script>\n</body>\n</html>\n";
  }

  /// Returns an open section with a heading and an anchor.
  public static String section(String id, String heading, String content) {
    return section(id, heading, true, content);
  }

  /// Returns a section that the reader can fold or unfold; nothing without content.
  public static String section(String id, String heading, boolean isOpen, String content) {
    return content.isEmpty() ? "" : "<section id=\"" + id + "\"><details class=\"section\"" + (isOpen ? " open" : "")
        + "><summary><h2>" + Text.escape(heading) + "</h2></summary>\n" + content + "</details></section>\n";
  }

  /// Returns a bar with a link to each section of `body`.
  public static String navigation(String body) {
    return SECTION.matcher(body).results().map(each -> "<a href=\"#" + each.group(1) + "\">" + each.group(2) + "</a>")
        .collect(Collectors.joining(" ", "<nav aria-label=\"Sections\"><a href=\"#\">Answer</a> ", "</nav>\n"));
  }

  /// Returns finished HTML, folded under a title.
  public static String folded(String title, String content) {
    return content.isEmpty()
        ? ""
        : "<details class=\"list\"><summary>" + Text.escape(title) + "</summary>\n" + content + "</details>\n";
  }

  /// Returns a paragraph of plain text; nothing without any.
  public static String paragraph(String style, String text) {
    return text.isEmpty() ? "" : "<p" + (style.isEmpty() ? "" : " class=\"" + style + "\"") + ">" + Text.escape(text) + "</p>\n";
  }

  /// Returns a file to be written into a page.
  static String resource(String name) {
    try (InputStream in = Page.class.getResourceAsStream("/web/" + name)) {
      if (in == null) {
        throw new IllegalStateException("web/" + name + " is not on the class path");
      }
      String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      String lower = text.toLowerCase(Locale.ROOT);
      if (lower.contains("</style") || lower.contains("</script")) {
        throw new IllegalStateException("web/" + name + " would close its own element");
      }
      return text;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
