package org.rumbench.report;

/// The navigation at the top of every page of a site.
///
/// @param root      the path from the page to the root of the site; ends with a slash
/// @param hasManual whether the site has the manual, and [#CONTENTS]
public record SiteNavigation(String root, boolean hasManual) {
  /// The name of the page that lists the manual, without its suffix.
  public static final String CONTENTS = "manual";

  String html() {
    return "<nav class=\"site\" aria-label=\"Site\"><b>Rumbench</b> " + link("index", "Results")
        + (hasManual ? link("getting-started", "Getting started") + link(CONTENTS, "Manual") : "") + "</nav>\n";
  }

  private String link(String page, String text) {
    return "<a href=\"" + root + page + ".html\">" + text + "</a> ";
  }
}
