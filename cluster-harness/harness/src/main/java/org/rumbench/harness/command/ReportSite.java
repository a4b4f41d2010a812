package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.rumbench.analysis.StudyView;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.report.IndexPage;
import org.rumbench.report.ReportPage;
import org.rumbench.result.RunArchive;
import org.rumbench.result.RunStore;
import org.rumbench.result.StoredRun;
import org.rumbench.study.Studies;

/// A directory for a static host: `index.html`, and for each run its report and an archive of its data. All links are
/// relative.
final class ReportSite {
  private static final String INDEX = "index.html";
  /// What a branch for GitHub Pages has before its first site.
  private static final Set<String> HOSTING_FILES = Set.of(".git", ".nojekyll", "CNAME");
  /// Marks a directory whose files may be replaced.
  private static final String MARKER = ".rumbench-site";

  private static final Pattern HEADING_OR_RUN = Pattern.compile("(?m)^## (.*)|<!-- run (\\S+) -->");

  private ReportSite() {}

  /// Writes the named runs, or else the published ones, and returns the index. It removes nothing from an earlier site.
  static Path write(Path site, List<String> names) throws IOException {
    SequencedMap<String, String> headings = names.isEmpty() ? published() : new LinkedHashMap<>();
    SequencedMap<String, Path> runs = new LinkedHashMap<>();
    Map<String, String> headingsByPlace = new HashMap<>();
    for (String name : names.isEmpty() ? headings.keySet() : names) {
      Path run = ResultsCommand.directory(name);
      Path source = Files.isDirectory(Path.of(name)) ? Path.of(name).toRealPath() : Path.of(name);
      String place = String.valueOf(source.getFileName()).replace(RunArchive.SUFFIX, "");
      UserException.require(!place.isEmpty() && !place.startsWith("."), "the name of the run " + name + " begins with a dot; rename it");
      UserException.require(runs.put(place, run) == null, "two runs are named " + place + "; give each once");
      UserException.require(!Files.exists(site.resolve(place)) || !Files.isSameFile(site.resolve(place), run),
          "--site " + site + " holds the run " + place + " itself; name another directory");
      headingsByPlace.put(place, headings.getOrDefault(name, ""));
    }
    UserException.require(!runs.isEmpty(), "there are no published runs; name the runs for the site");
    Path index = site.resolve(INDEX);
    UserException.require(isEmpty(site) || Files.exists(site.resolve(MARKER)),
        "--site " + site + " is neither an empty directory nor an earlier site; name another one");
    List<IndexPage.Result> results = new ArrayList<>();
    for (Map.Entry<String, Path> each : runs.entrySet()) {
      String place = each.getKey();
      System.out.println("run " + (results.size() + 1) + " of " + runs.size() + ": " + place);
      StoredRun run = load(each.getValue());
      List<StudyView> studies = Studies.views(run);
      Files.writeString(Files.createDirectories(site).resolve(MARKER), "");
      writeRun(run, studies, Files.createDirectories(site.resolve(place)).resolve(place + RunArchive.SUFFIX));
      String heading = headingsByPlace.getOrDefault(place, "");
      results.add(new IndexPage.Result(
          heading.isEmpty() ? run.record().experiment().question() : heading, place, run.record(), studies));
    }
    Files.writeString(index, IndexPage.results(results));
    return index;
  }

  /// The published runs with their headings, in the order of the manual's page of results. Any others come last.
  private static SequencedMap<String, String> published() throws IOException {
    List<String> names = RunArchive.list(Home.present().published()).stream()
        .map(archive -> "published/" + archive.getFileName().toString().replace(RunArchive.SUFFIX, "")).toList();
    Path page = Home.present().manual().resolve("results.md");
    SequencedMap<String, String> headings = new LinkedHashMap<>();
    String heading = "";
    for (MatchResult found : HEADING_OR_RUN.matcher(Files.exists(page) ? Files.readString(page) : "").results()
        .toList()) {
      if (found.group(1) != null) {
        heading = found.group(1).replace("`", "");
      } else if (!heading.isEmpty() && names.contains("published/" + found.group(2))) {
        headings.putIfAbsent("published/" + found.group(2), heading);
      }
    }
    names.forEach(name -> headings.putIfAbsent(name, ""));
    return headings;
  }

  private static StoredRun load(Path directory) {
    try {
      return Studies.complete(RunStore.load(directory));
    } catch (IOException e) {
      throw new UserException(String.valueOf(e.getMessage()));
    }
  }

  private static boolean isEmpty(Path site) throws IOException {
    if (!Files.isDirectory(site)) {
      return Files.notExists(site);
    }
    try (Stream<Path> files = Files.list(site)) {
      return files.allMatch(file -> HOSTING_FILES.contains(String.valueOf(file.getFileName())));
    }
  }

  private static void writeRun(StoredRun run, List<StudyView> studies, Path archive) throws IOException {
    RunArchive.packTopLevel(run.directory().toRealPath(), archive);
    try (DirectoryStream<Path> flames = Files.newDirectoryStream(run.directory(), "*.flame.html")) {
      for (Path flame : flames) {
        if (Files.isRegularFile(flame, LinkOption.NOFOLLOW_LINKS)) {
          Files.copy(flame, archive.resolveSibling(flame.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    Files.writeString(archive.resolveSibling(RunStore.REPORT_FILE),
        ReportPage.renderBeside(archive.getFileName().toString(), run, studies));
  }
}
