package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.rumbench.harness.machine.Home;
import org.rumbench.report.ManualPage;
import org.rumbench.report.SiteLead;
import org.rumbench.report.SiteNavigation;

/// The manual as pages of a site, with the files that describe the runs and their data. Its page of results is the
/// site's index.
///
/// @param files the text of each file, by its path in a checkout
record SiteManual(Map<Path, String> files) {
  static final SiteManual NONE = new SiteManual(Map.of());

  private static final Path DOCS = Path.of("docs");
  private static final Path RESULTS = DOCS.resolve("results.md");
  private static final Path CONTENTS = DOCS.resolve(SiteNavigation.CONTENTS + ".md");
  /// The addresses of the files from outside the manual's directory.
  private static final Map<Path, String> DATA = Map.of(
      Path.of("results/published/README.md"), "runs.html",
      Path.of("results/DATA_DICTIONARY.md"), "data-dictionary.html",
      Path.of("results/schema/run.schema.json"), "schema/run.schema.json");

  /// Reads what is installed of it.
  static SiteManual of(Home home) throws IOException {
    if (!Files.isDirectory(home.manual())) {
      return NONE;
    }
    Path root = home.manual().resolveSibling("");
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(home.manual(), FileVisitOption.FOLLOW_LINKS)) {
      Stream<Path> data = DATA.keySet().stream().map(root::resolve).filter(Files::exists);
      for (Path file : Stream.concat(all.filter(SiteManual::isPage), data).toList()) {
        files.put(root.relativize(file), Files.readString(file));
      }
    }
    files.put(CONTENTS, contents(files));
    return new SiteManual(files);
  }

  private static boolean isPage(Path file) {
    return file.toString().endsWith(".md");
  }

  private static String contents(Map<Path, String> files) {
    return "# Manual\n\n" + list(files, file -> DOCS.equals(file.getParent()))
        + "\n## Data\n\n" + list(files, DATA::containsKey)
        + "\n## Internals\n\n" + list(files, file -> file.startsWith(DOCS) && !DOCS.equals(file.getParent()));
  }

  /// Lists pages by their first lines, and other files by their names.
  private static String list(Map<Path, String> files, Predicate<Path> isListed) {
    return files.entrySet().stream().filter(file -> isListed.test(file.getKey()))
        .sorted(Comparator.comparing(file -> !file.getKey().toString().matches(".*/(getting-started|README).md")))
        .map(file -> "- [%s](%s)\n".formatted(
            isPage(file.getKey()) ? file.getValue().replaceAll("(?s)^#+ *|\\R.*", "") : file.getKey().getFileName(),
            DOCS.relativize(file.getKey())))
        .collect(Collectors.joining());
  }

  boolean hasIndex() {
    return files.containsKey(RESULTS);
  }

  /// The manual names a chart `charts/RUN.FIGURE`.
  boolean showsChart(String nameStart) {
    return files.values().stream().anyMatch(page -> page.contains("charts/" + nameStart));
  }

  /// Writes every file. The main reports, to which the `lead` links, are those whose charts the manual shows.
  void write(Path site, Map<String, String> charts, Set<String> runs, Optional<SiteLead> lead) throws IOException {
    List<String> mainRuns = runs.stream().filter(run -> showsChart(run + ".")).toList();
    for (Map.Entry<Path, String> file : files.entrySet()) {
      Path address = address(file.getKey());
      String root = "./" + "../".repeat(address.getNameCount() - 1);
      ManualPage.Targets targets = new ManualPage.Targets(root, linksFrom(file.getKey()), charts, runs);
      String text = file.getValue();
      if (file.getKey().equals(RESULTS) && lead.isPresent()) {
        text = ManualPage.render(text, targets, lead.get(), mainRuns);
      } else if (isPage(file.getKey())) {
        text = ManualPage.render(text, targets);
      }
      Files.createDirectories(site.resolve(address).resolveSibling(""));
      Files.writeString(site.resolve(address), text);
    }
  }

  /// The address of each file by its path, both relative to `page`.
  private Map<String, String> linksFrom(Path page) {
    Map<String, String> links = new HashMap<>();
    for (Path other : files.keySet()) {
      links.put(page.resolveSibling("").relativize(other).toString(),
          "./" + address(page).resolveSibling("").relativize(address(other)));
    }
    return links;
  }

  private static Path address(Path file) {
    return Path.of(file.equals(RESULTS)
        ? ReportSite.INDEX
        : DATA.getOrDefault(file, DOCS.relativize(file).toString().replaceFirst("md$", "html")));
  }
}
