package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.harness.cell.CellProcess;

/// Goal: the launcher starts wherever people start it. Method: the script itself in a built checkout of nothing and in a
/// package, with programs `java` and `mvn` that print what they are given.
class LauncherTest {
  private static final Path SCRIPT = Path.of("../../rumbench").toAbsolutePath().normalize();

  private static final String PACKAGE = "cluster-harness/package/target/rumbench";

  private static final String OWN_PACKAGE = "cluster-harness/package/target/launcher/rumbench";

  private static final char CONTROL_C = 3;

  @TempDir
  private Path directory;

  private Path root = Path.of(".");

  @BeforeEach
  void buildACheckout() throws IOException {
    root = directory.toRealPath().resolve("a checkout");
    for (String each : List.of("engines/lsm/src/main", "workloads", "results", "reports", PACKAGE + "/lib")) {
      Files.createDirectories(root.resolve(each));
    }
    Files.writeString(root.resolve("pom.xml"), "");
    Files.copy(SCRIPT, root.resolve("rumbench"));
    Files.writeString(root.resolve(PACKAGE + "/build.properties"), "began=2100-01-01T00:00:00Z\n");
    Files.writeString(root.resolve(PACKAGE + "/lib/some.jar"), "");
    Path bin = Files.createDirectories(directory.resolve("jdk/bin"));
    for (String program : List.of("java", "javac", "mvn")) {
      Path file = Files.writeString(bin.resolve(program), "#!/bin/sh\necho \"$LC_ALL $@\"\n");
      Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION=\"25.0.1\"\n");
  }

  @Test
  void startsWithoutAHomeOrALocale() throws Exception {
    assertThat(started(root, Map.of())).startsWith("C.UTF-8 ").contains("-XX:+UseSerialGC").endsWith("Main engines\n");
  }

  @Test
  void leavesTheCollectorToTheEnvironment() throws Exception {
    assertThat(started(root, Map.of("JAVA_TOOL_OPTIONS", "-XX:+UseParallelGC"))).doesNotContain("UseSerialGC");
  }

  @Test
  void onlyLongComputationsGetTheOptimizingCompiler() throws Exception {
    String quickCompiler = "-XX:TieredStopAtLevel=1";
    assertThat(started(root, Map.of(), "advise", "--data", "1GB")).contains(quickCompiler);
    for (String option : List.of("--keys", "--trace=app.trace", "@arguments")) {
      assertThat(started(root, Map.of(), "advise", option)).doesNotContain(quickCompiler).endsWith(option + "\n");
    }
    assertThat(started(root, Map.of(), "sim")).doesNotContain(quickCompiler).contains(CellProcess.SHALLOW_INLINING);
  }

  @Test
  void findsTheJdkBehindARelativeLinkOnThePath() throws Exception {
    Path links = Files.createDirectory(directory.resolve("links"));
    Files.createSymbolicLink(links.resolve("java"), Path.of("../jdk/bin/java"));
    Files.writeString(directory.resolve("jdk/release"), "JAVA_VERSION_DATE=\"1\"\nJAVA_VERSION=\"26-ea\"");
    assertThat(started(root, Map.of("JAVA_HOME", "", "PATH", links + ":/usr/bin:/bin"))).endsWith("Main engines\n");
  }

  @Test
  void givesTmpdirToTheJvm() throws Exception {
    String chosen = root.toString();
    assertThat(started(root, Map.of("TMPDIR", chosen))).contains("-Djava.io.tmpdir=" + chosen + " ");
    assertThat(started(root, Map.of("TMPDIR", chosen, "JAVA_TOOL_OPTIONS", "-Djava.io.tmpdir=other")))
        .doesNotContain("tmpdir");
    assertThat(started(root, Map.of("TMPDIR", chosen + "/absent"))).contains("does not exist; set TMPDIR")
        .hasLineCount(1);
  }

  @Test
  void aCopyOfABuiltCheckoutRunsItsOwnClasses() throws Exception {
    Path copy = directory.toRealPath().resolve("copy");
    assertThat(new ProcessBuilder("cp", "-a", root.toString(), copy.toString()).start().waitFor()).isZero();
    assertThat(started(copy, Map.of())).contains("-cp " + copy.resolve(PACKAGE) + "/lib/*:").endsWith("Main engines\n")
        .doesNotContain("building", root.toString());
  }

  @Test
  void sourcesThatAreNewerThanTheStartOfTheBuildAreBuilt() throws Exception {
    Path source = Files.writeString(root.resolve("engines/lsm/src/main/Lsm.java"), "");
    Files.writeString(root.resolve(PACKAGE + "/build.properties"), "began=2026-01-01T00:00:00Z\n");
    Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2025-12-31T23:59:59Z")));
    Files.setLastModifiedTime(root.resolve("pom.xml"), FileTime.from(Instant.parse("2025-12-31T23:59:59Z")));
    assertThat(started(root, Map.of())).doesNotContain("building");
    Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2026-01-01T00:00:01Z")));
    assertThat(started(root, Map.of())).startsWith("rumbench: building (once; ");
  }

  @Test
  void givesMavenAJdkThatIsOnlyOnThePathBehindAnOlderOne() throws Exception {
    Path old = directory.toRealPath().resolve("old");
    assertThat(new ProcessBuilder("cp", "-a", directory.resolve("jdk").toString(), old.toString()).start().waitFor())
        .isZero();
    Files.writeString(old.resolve("release"), "JAVA_VERSION=\"17.0.15\"\n");
    Files.delete(old.resolve("bin/mvn"));
    Path calls = recordBuilds("exit 0");
    String path = old.resolve("bin") + ":" + directory.resolve("jdk/bin") + ":/usr/bin:/bin";

    assertThat(started(root, Map.of("JAVA_HOME", old.toString(), "PATH", path), "--version")).endsWith("--version\n");
    assertThat(calls).content().startsWith(directory.toRealPath().resolve("jdk") + " -B ").hasLineCount(1);
  }

  @Test
  void buildsTheOptionalModulesOnceWhenACommandMayNeedThem() throws Exception {
    Path calls = recordBuilds("exit 0");

    assertThat(started(root, Map.of(), "run", "tour")).doesNotContain("external");
    assertThat(started(root, Map.of(), "run", "quickstart", "--data", "1GB")).doesNotContain("building", "external");
    assertThat(calls).content().contains("-pl !engines/reference,!cluster-harness/cassandra").hasLineCount(1);
    assertThat(started(root, Map.of(), "run", "tour", "--engines", "sqlite"))
        .contains("building the external engines", "reference/target/launcher/external/*");
    assertThat(started(root, Map.of())).contains("cassandra/target/launcher/external/*").doesNotContain("building");
    assertThat(calls).content().contains("-pl engines/reference,cluster-harness/cassandra").hasLineCount(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "engines", "node", "run real-engines", "run --resume tour", "run tour --set target=cassandra", "run tour @more",
      "run quickstart --engine=sqlite"})
  void anyOtherFirstCommandGetsTheOptionalModules(String command) throws Exception {
    recordBuilds("exit 0");

    assertThat(started(root, Map.of(), command.split(" ", -1))).contains("reference/target/launcher/external/*");
  }

  @Test
  void goesOnWithoutOptionalModulesThatCannotBeBuilt() throws Exception {
    Path calls = recordBuilds("echo 'no route to host'; exit 1");

    assertThat(started(root, Map.of())).contains("engines retries").endsWith("Main engines\n");
    assertThat(root.resolve(OWN_PACKAGE + "/optional-modules")).content().contains("no route to host");
    assertThat(started(root, Map.of(), "sim")).doesNotContain("building");
    assertThat(calls).content().hasLineCount(2);
    assertThat(started(root, Map.of(), "engines")).contains("building the external engines");
  }

  @Test
  void goesOnWithoutOptionalModulesThatItMayNotBuild() throws Exception {
    recordBuilds("exit 0");
    started(root, Map.of(), "--version");
    Files.delete(directory.resolve("jdk/bin/mvn"));
    Path tools = Files.createDirectory(directory.resolve("tools"));
    for (String tool : List.of("readlink", "env", "locale", "mktemp", "touch", "find", "rm")) {
      Files.createSymbolicLink(tools.resolve(tool),
          Files.exists(Path.of("/usr/bin", tool)) ? Path.of("/usr/bin", tool) : Path.of("/bin", tool));
    }

    assertThat(started(root, Map.of("PATH", tools.toString()), "sim")).endsWith("Main sim\n").hasLineCount(1);
  }

  @Test
  void aFailedBuildOfTheOptionalModulesIsRepeatedForACommandThatNamesOne() throws Exception {
    recordBuilds("echo 'no route to host'; exit 1");
    started(root, Map.of());

    assertThat(started(root, Map.of(), "run", "tour", "--engines", "sqlite")).contains("building the external engines");
  }

  /// A run in another terminal may be using the module that was built.
  @Test
  void aModuleThatWasBuiltIsLeftAloneAfterTheOtherHasFailed() throws Exception {
    recordBuilds("mkdir -p engines/reference/target/launcher/external/kept; echo 'no route to host'; exit 1");
    started(root, Map.of());

    assertThat(started(root, Map.of(), "run", "tour", "--engines", "sqlite")).doesNotContain("building");
  }

  /// Maven finishes the package while the tests of the external engines still run.
  @Test
  void mavensOwnBuildCountsOnlyOnceItHasFinishedTheOptionalModules() throws Exception {
    Path source = Files.createDirectories(root.resolve("engines/reference/src/main"));
    assertThat(started(root, Map.of(), "--version")).startsWith("rumbench: building (once; ");

    Path archive = Files.createFile(
        Files.createDirectory(root.resolve("engines/reference/target")).resolve("external-engines.tar.gz"));
    Files.setLastModifiedTime(source, FileTime.from(Instant.parse("2026-01-02T00:00:00Z")));
    assertThat(started(root, Map.of(), "--version")).doesNotContain("building");

    Files.setLastModifiedTime(archive, FileTime.from(Instant.parse("2026-01-01T00:00:00Z")));
    assertThat(started(root, Map.of(), "--version")).startsWith("rumbench: building (once; ");
  }

  /// Leaves the checkout unbuilt, with a Maven that notes its calls and runs `optionalBuild` for the optional modules.
  private Path recordBuilds(String optionalBuild) throws IOException {
    Files.createDirectories(root.resolve("engines/reference"));
    Files.createDirectories(root.resolve("cluster-harness/cassandra"));
    Files.delete(root.resolve(PACKAGE + "/build.properties"));
    Files.writeString(directory.resolve("jdk/bin/mvn"), """
        #!/bin/sh
        echo "$JAVA_HOME $*" >>calls
        case "$*" in *--also-make*) %s ;; esac
        mkdir -p %s
        echo began=2100-01-01T00:00:00Z >%<s/build.properties
        """.formatted(optionalBuild, OWN_PACKAGE));
    return root.resolve("calls");
  }

  @Test
  void buildsWhenItCannotTellWhetherSourcesHaveChanged() throws Exception {
    Path find = Files.writeString(directory.resolve("jdk/bin/find"), "#!/bin/sh\nexit 1\n");
    Files.setPosixFilePermissions(find, PosixFilePermissions.fromString("rwxr-xr-x"));
    assertThat(started(root, Map.of())).startsWith("rumbench: building (once; ");
  }

  @Test
  void replacesALocaleThatIsNotInstalled() throws Exception {
    assertThat(started(root, Map.of("LANG", "xx_XX.UTF-8"))).matches("(?s)(C|en_US)\\.UTF-8 .*");
  }

  @Test
  void leavesTheLibrariesOfYcsbOutForOtherCommands() throws Exception {
    for (String library : List.of("htrace-core4-4.1.0.jar", "jackson-core-asl-1.9.4.jar")) {
      Files.writeString(root.resolve(PACKAGE + "/lib/" + library), "");
    }
    assertThat(started(root, Map.of())).contains("lib/some.jar").doesNotContain("htrace", "asl", "lib/*");
  }

  /// There is no Maven, nothing can be written, and the script is started by a link.
  @Test
  void anUnpackedPackageStartsFromAnywhere() throws Exception {
    Path unpacked = Files.createDirectories(directory.toRealPath().resolve("my programs/rumbench-0.1.0"));
    Files.createDirectories(unpacked.resolve("bin"));
    Files.copy(SCRIPT, unpacked.resolve("bin/rumbench"));
    Files.delete(directory.resolve("jdk/bin/mvn"));
    Path link = Files.createSymbolicLink(directory.resolve("rumbench"), unpacked.resolve("bin/rumbench"));
    assertThat(started(Objects.requireNonNull(link.getParent()), Map.of()))
        .contains("-cp " + unpacked + "/lib/*:" + unpacked + "/lib/external/* -Drumbench.home=" + unpacked + " ")
        .endsWith("Main engines\n");
  }

  @Test
  void aLibraryThatCannotBeReadIsNamed() throws Exception {
    Path library = root.resolve(PACKAGE + "/lib/some.jar");
    Files.setPosixFilePermissions(library, PosixFilePermissions.fromString("---------"));
    Assumptions.assumeFalse(Files.isReadable(library), "the superuser reads everything");
    assertThat(started(root, Map.of())).startsWith("rumbench: " + library + " cannot be read").hasLineCount(1);
  }

  /// The program `script` gives it a terminal, and types what it is sent. Maven waits there until it is stopped.
  @Test
  @EnabledOnOs(OS.LINUX)
  void aBuildOnATerminalIsFollowedUntilItIsStopped() throws Exception {
    Files.writeString(directory.resolve("jdk/bin/mvn"), """
        #!/bin/sh
        echo '[INFO] Building rumbench-lsm 0.1-SNAPSHOT            [4/21]'
        exec cat
        """);
    Files.delete(root.resolve(PACKAGE + "/build.properties"));
    Process terminal = builder(Map.of("TERM", "xterm"),
        "timeout", "60", "script", "-qec", "bash '" + root.resolve("rumbench") + "' engines", "/dev/null").start();
    StringBuilder shown = new StringBuilder();
    try (Reader reader = terminal.inputReader(StandardCharsets.UTF_8); Writer keys = terminal.outputWriter()) {
      boolean isStopped = false;
      for (int letter = reader.read(); letter >= 0; letter = reader.read()) {
        shown.append((char) letter);
        if (!isStopped && shown.toString().contains("rumbench: building rumbench-lsm (4 of 21), ")) {
          keys.write(CONTROL_C);
          keys.flush();
          isStopped = true;
        }
      }
    }
    assertThat(terminal.waitFor()).isEqualTo(130);
    assertThat(shown.toString()).startsWith("rumbench: building (once; ").endsWith("\r\u001b[K")
        .doesNotContain("Main engines");
  }

  @Test
  void fetchesCassandraWhenItsNodesAreFirstWanted() throws Exception {
    Files.createDirectories(root.resolve("cluster-harness/cassandra/src/main"));
    Files.createFile(Files.createDirectory(root.resolve("cluster-harness/cassandra/target")).resolve("built.tar.gz"));
    Path server = Files.createDirectories(root.resolve("cluster-harness/cassandra/server"));
    Files.writeString(server.resolve("pom.xml"), "");
    assertThat(started(root, Map.of(), "run", "cassandra")).startsWith("rumbench: fetching Apache Cassandra (once")
        .contains("-f " + server + " package").endsWith("Main run cassandra\n");
    assertThat(started(root, Map.of(), "run", "cassandra", "--set", "cassandra.contactPoints=host")).doesNotContain("fetching");
    assertThat(started(root, Map.of())).doesNotContain("fetching");
    Files.createDirectories(server.resolve("target/server"));
    assertThat(started(root, Map.of(), "run", "cassandra")).doesNotContain("fetching");
  }

  private String started(Path checkout, Map<String, String> more) throws IOException, InterruptedException {
    return started(checkout, more, "engines");
  }

  private String started(Path checkout, Map<String, String> more, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("bash", checkout.resolve("rumbench").toString()));
    command.addAll(List.of(arguments));
    Process process = builder(more, command.toArray(String[]::new)).redirectErrorStream(true).start();
    String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    process.waitFor();
    return told;
  }

  private ProcessBuilder builder(Map<String, String> more, String... command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.put("JAVA_HOME", directory.resolve("jdk").toString());
    environment.put("PATH", directory.resolve("jdk/bin") + ":/usr/bin:/bin");
    environment.putAll(more);
    return builder;
  }
}
