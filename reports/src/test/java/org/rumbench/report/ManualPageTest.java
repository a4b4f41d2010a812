package org.rumbench.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.rumbench.runtime.Seeds;

final class ManualPageTest {
  private static final ManualPage.Targets TARGETS = new ManualPage.Targets("../", Map.of("metrics.md", "metrics.html"),
      Map.of("tour.writes.svg", "<svg></svg>"), Set.of("tour", "rebuild"));
  private static final List<String> FRAGMENTS = List.of("<script>x</script>", "<img src=x onerror=y>", "<div>", "<!--",
      "-->", "`published/\"><b>`", "`published/tour`", "[", "![", "]", "](javascript:x)", "](JaVa&#83;cript:x)",
      "](data:text/html,x)", "](//host/x)", "](metrics.md#\"><b>)", "](charts/tour.writes.svg)", "<javascript:x>",
      "](https://host/ \"\\\"><b>\")", "[r]: vbscript:x", "[r]", "\n", "\n\n", "# ", "- ", "> ", "`", "```", "*", " ",
      "word", "\n|a|b|\n|-|-|\n|", "|");

  private static String body(String markdown) {
    String page = ManualPage.render(markdown, TARGETS);
    return page.substring(page.indexOf("</p>", page.indexOf("<main>")), page.lastIndexOf("</main>"));
  }

  private static List<String> matches(String pattern, String html) {
    return Pattern.compile(pattern).matcher(html).results().map(found -> found.group(1)).toList();
  }

  @Test
  void theNameOfARunLinksToItsReport() {
    String html = body("`published/tour`, `published/absent` and [the *`published/rebuild`*](metrics.md)<!-- a -->.");

    assertThat(html).contains("<a href=\"../tour/report.html\"><code>published/tour</code></a>", "</a>.</p>");
    assertThat(matches("href=\"([^\"]*)", html)).containsExactly("../tour/report.html", "metrics.html");
  }

  @Test
  void aLongPageListsItsSectionsBelowItsTitle() {
    String markdown = "# Title\nIntro.\n## A & `b`\n### Part\n## [Same](metrics.md)\n## Same\n";

    assertThat(body(markdown)).doesNotContain("<nav");
    assertThat(body(markdown + "word ".repeat(1_000))).doesNotContain("#part").containsSubsequence("</h1>",
        "\"#a--b\">A &amp; b</a>", "\"#same\">Same</a>", "\"#same-1\">Same</a>", "Intro.", "id=\"a--b\"", "id=\"same-1\"");
  }

  @Test
  void aLinkThatWouldBeBrokenBecomesItsText() {
    assertThat(body("[turns](metrics.md#turns), [`Ring`](../Ring.java), [web](https://host/)")).contains(
        "<a href=\"metrics.html#turns\">turns</a>, <code>Ring</code>, <a href=\"https://host/\">web</a>");
  }

  @Test
  void onlyChartsAreShownAsImages() {
    assertThat(body("![Writes](charts/tour.writes.svg)\n\n![Photo](https://host/photo.png)"))
        .contains("<figure>\n<p>Writes</p>\n<svg></svg></figure>\n<p>Photo</p>");
  }

  @Test
  void theChartOfALabelledRunIsShown() {
    var targets = new ManualPage.Targets("./", Map.of(), Map.of("tour/8kb.writes.svg", "<svg></svg>"), Set.of());

    assertThat(ManualPage.render("![Writes](charts/tour/8kb.writes.svg)", targets)).contains("<svg></svg></figure>");
  }

  @Test
  void aParagraphWithABoldTitleIsTheCaptionOfTheNextChart() {
    assertThat(body("**Writes.** At 1 GB.\n\n![Bars](charts/tour.writes.svg)")).doesNotContain("Bars")
        .contains("<figure>\n<p><strong>Writes.</strong> At 1 GB.</p>\n<svg></svg></figure>");
  }

  @Test
  void noRawHtmlOrUnsafeAddressPasses() {
    Seeds.of(1_000).forEach(seed -> {
      String markdown = new SplittableRandom(seed).ints(12, 0, FRAGMENTS.size()).mapToObj(FRAGMENTS::get)
          .collect(Collectors.joining());
      String html = body(markdown);
      assertThat(matches("</?([^ >]*)", html)).as("seed %d: %s", seed, markdown).isSubsetOf("p", "a", "h1", "h2", "ul",
          "li", "blockquote", "code", "pre", "em", "strong", "hr", "br", "div", "table", "thead", "tbody", "tr", "th",
          "td", "figure", "svg");
      assertThat(matches("href=\"([^\"]*)", html)).as("seed %d: %s", seed, markdown)
          .allMatch(address -> address.matches("(https://|metrics\\.html|\\.\\./tour/).*"));
    });
  }
}
