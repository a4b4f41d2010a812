package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;

/// The output of `settings` and `experiments`.
@Tag("deep")
class ListingsTest {
  @TempDir
  private Path home;

  @Test
  void settingsAreCompleteGroupedAndFit120Columns() {
    String output = execute(0, "settings", "--all");
    assertThat(output.lines()).allMatch(line -> line.length() <= 120)
        .containsSubsequence("# general", "# cluster", "# workload", "# engine.bitcask", "# engine.leveled");
    String unwrapped = output.replaceAll("\\s+", " ");
    for (Setting setting : Settings.of(Engines.all(), List.of(PhasePlan.max(), PhasePlan.run())).all()) {
      assertThat(unwrapped).contains(
          String.join(" ", setting.key(), setting.defaultValue(), setting.description()).replaceAll("\\s+", " "));
    }
  }

  @Test
  void byDefaultTheCommonSettingsAreListed() {
    String settings = execute(0, "settings");
    assertThat(settings.lines().map(line -> line.split(" ", 2)[0]).filter(word -> !word.matches("#?")))
        .containsExactlyInAnyOrderElementsOf(SettingsCommand.COMMON);
    assertThat(settings).contains("--all");
  }

  @Test
  void experimentsBeyondTheMainOnesNeedAll() throws IOException {
    Path directory = Files.createDirectories(home.resolve("workloads/experiments"));
    Files.writeString(directory.resolve("tour.yaml"), "question: Main?\ndesigns: [leveled]");
    Files.writeString(directory.resolve("rare.yaml"), "listed: false\nquestion: Rare?\ndesigns: [leveled]");

    assertThat(execute(0, "experiments")).contains("Main?", "--all lists 1 more").doesNotContain("Rare?");
    assertThat(execute(0, "experiments", "--all")).contains("Main?", "Rare?").doesNotContain("--all");
  }

  @Test
  void aSettingMustMatchEveryWordInAnyCase() {
    assertThat(execute(0, "settings", "Engine.Leveled", "BLOCKCACHE"))
        .startsWith("# engine.leveled").contains("engine.leveled.blockCacheBytes")
        .doesNotContain("engine.leveled.memtableBytes", "engine.wisckey", "# cluster");
    assertThat(execute(0, "settings", "sloppy")).contains("cluster.quorum");
  }

  @Test
  void aFilterWithoutAMatchIsOneLine() {
    assertThat(execute(2, "settings", "[no.*such").lines()).singleElement().asString().contains("'[no.*such'");
  }

  @Test
  void experimentsThatCannotRunDoNotHideTheOthers() throws IOException {
    assertThat(execute(2, "experiments")).contains("no experiments in");
    Path directory = Files.createDirectories(home.resolve("workloads/experiments"));
    Files.writeString(directory.resolve("absent.yaml"), "question: Installed?\ndesigns: [absent]");
    Files.writeString(directory.resolve("broken.yaml"), "designs: [");
    Files.writeString(directory.resolve("long.yaml"), """
        question: How long?
        designs: [leveled, bitcask]
        settings: {target: engine, floor: false, run.seconds: 3600}
        """);
    assertThat(execute(0, "experiments")).contains("--plan says which").startsWith("""
        Other:
          absent     n/a  Installed?
          broken     n/a
          long       2 h  How long?
        """);
  }

  @Test
  void helpBeginsWithWhereToStartAndEveryCommandHasAnExampleThatParses() {
    List<String> examples = CommandHelp.GROUPS.stream().flatMap(group -> group.examples().stream()).toList();

    assertThat(execute(0, "help"))
        .containsSubsequence("Start here:", "./rumbench run quickstart", "Read and compare results:");
    assertThat(examples.stream().map(CommandHelp::nameOf))
        .containsExactlyInAnyOrderElementsOf(RumbenchCommand.commandLine().getSubcommands().keySet());
    for (String example : examples) {
      RumbenchCommand.commandLine().parseArgs(example.replaceFirst(" >.*", "").split(" ", -1));
      assertThat(execute(0, CommandHelp.nameOf(example), "--help").replaceAll("\\s", ""))
          .contains(("Example: ./rumbench " + example).replace(" ", ""));
    }
  }

  @Test
  void enginesAreOneTable() {
    assertThat(execute(0, "engines").lines()).hasSizeLessThan(Engines.all().size() + 4)
        .anyMatch(line -> line.matches("bitcask +no +yes +yes .*")).anyMatch(line -> line.matches("leveled +yes +yes .*"));
    assertThat(execute(0, "engines", "--options")).contains("RANGE_DELETE", "engine.leveled.memtableBytes = 2m");
  }

  @Test
  void whatServesOurOwnTestsIsOnlyNamed() {
    assertThat(execute(0, "engines")).doesNotContain("noop");
    assertThat(execute(0, "engines", "--options")).contains("noop");
    assertThat(execute(0, "help")).doesNotContain("\n  sim ", "\n  dump ").containsPattern("Also: .*sim, dump");
  }

  @Test
  void completionKnowsCommandsAndOptions() {
    assertThat(execute(0, "completion")).contains("complete -F _complete_rumbench", "advise", "--plan");
  }

  private String execute(int expectedStatus, String... arguments) {
    String before = System.getProperty("rumbench.home", ".");
    StringWriter output = new StringWriter();
    System.setProperty("rumbench.home", home.toString());
    try {
      int status = RumbenchCommand.execute(new PrintWriter(output, true), arguments);
      assertThat(status).as(output.toString()).isEqualTo(expectedStatus);
    } finally {
      System.setProperty("rumbench.home", before);
    }
    return output.toString();
  }
}
