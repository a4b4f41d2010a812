package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.workload.TestTraces;
import org.rumbench.result.RunFixture;
import org.rumbench.result.RunStore;

/// Goal: what the pages tell people to type works, and their links lead somewhere. Method: each command of each page in
/// this process, those for many seeds with one. Experiments are planned and not run; of what takes minutes, asks for
/// input or starts another program, the options are read.
class PagesTest {
  private static final Path HOME = Path.of("../..");
  private static final Pattern LINK = Pattern.compile("]\\(([^)#:]*)(?:#([^)]+))?\\)");
  private static final Pattern FILE = Pattern.compile("```[a-z]*\n(?:# (\\S+\\.(?:properties|args))\n|(?=question:))(.*?)```", Pattern.DOTALL);
  private static final Pattern INLINE = Pattern.compile("`(\\./rumbench [^`]+)`");
  private static final Set<String> READ_ONLY =
      Set.of("node", "client", "calibrate", "cluster", "flame", "micro", "staleness", "ycsb", "merge", "trace");
  private static final Path STORE = HOME.resolve("engines/lsm/src/test/resources/golden/leveled/v3.zip");

  @TempDir
  private Path directory;

  private String run = "";

  @BeforeEach
  void storeARun() throws IOException {
    run = RunFixture.write(new RunStore(directory), new RunFixture.Plan("run", 7, List.of("leveled"), "", List.of(), 1, 3,
        60, "", "")).directory().toString();
  }

  /// Every Markdown file that the package ships.
  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.find(HOME, 3, (path, attributes) -> path.toString().endsWith(".md"))) {
      return files.filter(packaged()).sorted().toList();
    }
  }

  /// Whether the assembly descriptor copies a file into the package's `doc` directory.
  private static Predicate<Path> packaged() throws IOException {
    String descriptor = Files.readString(HOME.resolve("cluster-harness/package/src/unpacked.xml"));
    int start = descriptor.indexOf("<outputDirectory>doc<");
    String fileSet = descriptor.substring(start, descriptor.indexOf("</fileSet>", start));
    return patterns(fileSet, "include").and(patterns(fileSet, "exclude").negate());
  }

  private static Predicate<Path> patterns(String fileSet, String element) {
    List<PathMatcher> globs = Pattern.compile("<" + element + ">(.*?)<").matcher(fileSet).results()
        .map(found -> FileSystems.getDefault().getPathMatcher("glob:" + found.group(1).replace("**/", "{**/,}")))
        .toList();
    return file -> globs.stream().anyMatch(glob -> glob.matches(HOME.relativize(file.normalize())));
  }

  @Test
  void anIndexListsEveryPageOfTheManual() throws IOException {
    Path docs = HOME.resolve("docs");
    assertThat(pages().stream().filter(page -> page.startsWith(docs) && !page.endsWith("README.md"))).isNotEmpty()
        .allSatisfy(page -> assertThat(docs.equals(page.getParent()) ? HOME.resolve("README.md") : page.resolveSibling("README.md"))
            .content().containsPattern("]\\((docs/)?" + page.getFileName() + "\\)"));
  }

  @Test
  @Tag("deep")
  void everyCommandWorks() throws IOException {
    Set<List<String>> commands = new HashSet<>();
    for (Path page : pages()) {
      Matcher files = FILE.matcher(Files.readString(page));
      while (files.find()) {
        Path file = Files.writeString(directory.resolve(files.group(1) == null ? "page.yaml" : files.group(1)), files.group(2));
        if (files.group(1) == null && !files.group(2).contains("rocksdb")) {
          works(page, List.of("run", file.toString(), "--plan"));
        }
      }
    }
    // The package's check runs the recipes, whose steps build on each other.
    for (Path page : pages().stream().filter(each -> !each.endsWith("recipes.md")).toList()) {
      String text = Files.readString(page);
      Stream<String> inText = INLINE.matcher(text).results().map(found -> found.group(1).replace('\n', ' '));
      for (String line : Stream.concat(text.lines().filter(each -> each.startsWith("./rumbench ")), inText).toList()) {
        List<String> command = arguments(line);
        if (commands.add(command)) {
          works(page, command);
        }
      }
    }
    assertThat(commands).hasSizeGreaterThan(20);
  }

  private List<String> arguments(String line) throws IOException {
    assertThat(line).as("interactive zsh takes a comment for arguments, and expands a star").doesNotContainPattern(" # |--set [^ ']*\\*");
    List<String> words = new ArrayList<>(Pattern.compile("(?:'[^']*'|[^\\s'])+").matcher(line.replaceFirst("\\s+&.*", "")).results()
        .map(word -> word.group().replace("'", "")).toList());
    words.removeFirst();
    words.replaceAll(word -> word.replace("results/published/", HOME.toAbsolutePath() + "/results/published/"));
    words.replaceAll(word -> word.startsWith("@") ? "@" + directory.resolve(word.substring(1)) : word);
    String verb = words.getFirst();
    if (words.size() == 1 && !Set.of("engines", "experiments", "settings", "leftovers", "report").contains(verb)) {
      return List.of("help", verb); // The text only mentions the command.
    }
    RumbenchCommand.commandLine().parseArgs(words.toArray(String[]::new));
    // External engines and targets are no dependency of this module, and other hosts are not ours.
    if (line.matches(".*(rocksdb|native|real-engines|real-systems|cassandra|yours|--plugins|nodes.launch|--vary).*")
        || READ_ONLY.contains(verb)) {
      return List.of(verb, "--help");
    }
    if (line.contains("workload.trace=") || line.contains("--workload app.trace")) {
      Path trace = TestTraces.write(directory.resolve("page.trace"), 1, 0);
      words.replaceAll(word -> word.startsWith("workload.trace=") ? "workload.trace=" + trace : word);
      words.replaceAll(word -> word.equals("app.trace") ? trace.toString() : word);
    }
    if (verb.equals("rerun") || words.contains("--resume")) {
      return List.of(verb, "--help"); // They need a real run, which ResumeTest has.
    }
    switch (verb) {
      case "run", "advise" -> words.addAll(words.contains("--plan") ? List.of() : List.of("--plan"));
      case "crash" -> words.addAll(List.of("--operations", "5"));
      case "sim" -> words.addAll(words.contains("--engines") ? List.of() : List.of("--engines", "leveled"));
      case "report" -> words.addAll(words.contains("--site") ? List.of(run) : List.of());
      case "dump" -> words.set(1, aManifest().toString());
      default -> { }
    }
    words.replaceAll(word -> switch (word) {
      case "RUN", "BASE", "CANDIDATE" -> run;
      case "sizes" -> verb.equals("report") ? run : directory.resolve(word).toString();
      case "DIR", "figures" -> directory.resolve("figures").toString();
      case "SITE" -> directory.resolve("site").toString();
      case "FILE.zip" -> directory.resolve("run.zip").toString();
      case "NAME", "FILE.yaml" -> "quickstart";
      default -> word.replaceFirst("^(\\d+)\\.\\.\\d+$", "$1")
          .replace("photos.properties", directory.resolve("photos.properties").toString());
    });
    return verb.equals("report") && words.size() == 1 ? List.of("report", run, run, "-o", directory.resolve("i.html").toString()) : words;
  }

  private Path aManifest() throws IOException {
    Path file = directory.resolve("000001.manifest");
    try (FileSystem store = FileSystems.newFileSystem(STORE)) {
      Files.copy(store.getPath("channel", "000001.manifest"), file, StandardCopyOption.REPLACE_EXISTING);
    }
    return file;
  }

  private static void works(Path page, List<String> arguments) {
    String before = System.getProperty("rumbench.home", ".");
    StringWriter told = new StringWriter();
    System.setProperty("rumbench.home", HOME.toString());
    try {
      int status = RumbenchCommand.execute(new PrintWriter(told, true), arguments.toArray(String[]::new));
      assertThat(status).as(page + ": " + arguments + ": " + told).isZero();
    } finally {
      System.setProperty("rumbench.home", before);
    }
  }

  @Test
  void everyLinkResolvesInTheCheckoutAndInThePackage() throws IOException {
    Predicate<Path> isPackaged = packaged();
    for (Path page : pages()) {
      Matcher links = LINK.matcher(Files.readString(page));
      while (links.find()) {
        Path target = links.group(1).isEmpty() ? page : page.resolveSibling(links.group(1));
        assertThat(target).as(page.toString()).exists().matches(isPackaged, "a file included by unpacked.xml");
        if (links.group(2) != null) {
          assertThat(headings(target)).as(page.toString()).contains(links.group(2));
        }
      }
    }
  }

  /// The headings of a page as links name them: in small letters, without punctuation, blanks as hyphens.
  private static List<String> headings(Path page) throws IOException {
    return Files.readString(page).replaceAll("(?s)```.*?```", "").lines().filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-')).toList();
  }
}
