package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Checks the links of a site.
final class SiteLinks {
  private SiteLinks() {}

  /// Every link of every page leads to a file and an anchor within the directory of `index`.
  static void assertResolve(Path index) throws IOException {
    Path site = index.resolveSibling("");
    try (Stream<Path> files = Files.walk(site)) {
      for (Path page : files.filter(file -> file.toString().endsWith(".html")).toList()) {
        assertLinksResolve(site, page);
        if (page.endsWith("report.html")) {
          assertHasTheFilesThatItNames(page);
        }
      }
    }
  }

  /// Every link of a report leads to a file, and it names no file of a run without linking to it.
  static void assertHasTheFilesThatItNames(Path page) throws IOException {
    String html = Files.readString(page).replaceAll("(?s)<(script|style)>.*?</\\1>", "");
    List<Path> files = matches("<a href=\"(?!#)([^\"]+)", html).stream().map(page::resolveSibling).toList();
    assertThat(files).as("%s", page).isNotEmpty().allSatisfy(file -> assertThat(file).isRegularFile());
    String text = html.replaceAll("<a .*?</a>|<[^>]*>", " ");
    assertThat(matches("(\\w+\\.(csv|json|jsonl|hlog|txt|zip))\\b", text)).as("%s", page).isEmpty();
  }

  private static void assertLinksResolve(Path site, Path page) throws IOException {
    List<String> links = matches("<a href=\"(?!https?://|#\")([^\"]+)", Files.readString(page));
    assertThat(links).as("%s", page).isNotEmpty();
    for (String link : Set.copyOf(links)) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]).normalize();
      assertThat(target).as("%s in %s", link, page).startsWith(site).isRegularFile();
      assertThat(parts.length == 1 || Files.readString(target).contains("id=\"" + parts[1] + "\""))
          .as("%s in %s", link, page).isTrue();
    }
  }

  /// The first group of each match.
  static List<String> matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().map(found -> found.group(1)).toList();
  }
}
