package org.rumbench.harness.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.engines.Engines;

/// Writes a part of `docs/reference.md`. An optional module writes its own, because no other has it on its class path.
public class ReferenceSections {
  static final String EXTERNAL_ENGINES = "## External engines";
  private static final String CASSANDRA = "## Cassandra";
  private static final Path PAGE = Path.of("../../docs/reference.md");

  final StringBuilder page = new StringBuilder();

  /// Checks the options of the external engines.
  public static void checkExternalEngines() throws IOException {
    ReferenceSections part = new ReferenceSections();
    part.paragraph(EXTERNAL_ENGINES);
    part.paragraph("These come with the optional module `engines/reference`. The key is `engine.DESIGN.OPTION`.");
    part.engineOptions(EngineFactory::isOutside);
    part.check("\n" + EXTERNAL_ENGINES + "\n", "\n" + CASSANDRA + "\n");
  }

  /// Checks the settings of the Cassandra target.
  public static void checkCassandra() throws IOException {
    ReferenceSections part = new ReferenceSections();
    part.paragraph(CASSANDRA);
    part.paragraph("These come with the optional module `cluster-harness/cassandra`, for `target=cassandra`.");
    part.settingsTable(Objects.requireNonNull(SettingsCommand.groups(List.of()).get("cassandra")));
    part.check("\n" + CASSANDRA + "\n", "\n## Experiment files\n");
  }

  /// Compares the page from `start` up to `end`; `-Drewrite` replaces that part.
  void check(String start, String end) throws IOException {
    String text = Files.readString(PAGE);
    String expected = text.substring(0, text.indexOf(start)) + page + text.substring(text.indexOf(end));
    if (System.getProperty("rewrite") != null) {
      Files.writeString(PAGE, expected);
    }
    assertThat(PAGE).as("run this test with -Drewrite").usingCharset(UTF_8).hasContent(expected);
  }

  void settingsTable(List<Setting> settings) {
    table("Key", "Default", "Meaning");
    settings.forEach(each ->
        row(code(each.key()), code(each.defaultValue()), escaped(SettingsCommand.description(each))));
  }

  /// An option that several designs share appears once.
  void engineOptions(Predicate<EngineFactory> isListed) {
    Map<OptionSpec, List<String>> owners = new LinkedHashMap<>();
    for (EngineFactory engine : Engines.all()) {
      if (!engine.isTestEngine() && isListed.test(engine)) {
        engine.options().forEach(each -> owners.computeIfAbsent(each, key -> new ArrayList<>()).add(engine.name()));
      }
    }
    owners.values().stream().distinct().forEach(designs -> {
      paragraph("### " + String.join(", ", designs));
      table("Option", "Default", "Meaning");
      owners.keySet().stream().filter(each -> designs.equals(owners.get(each)))
          .forEach(each -> row(code(each.name()), code(each.defaultValue()), escaped(each.description())));
    });
  }

  void paragraph(String text) {
    if (!text.isEmpty()) {
      page.append('\n').append(text).append('\n');
    }
  }

  void table(String... headings) {
    page.append('\n');
    row(headings);
    page.append("|---".repeat(headings.length)).append("|\n");
  }

  void row(String... cells) {
    for (String cell : cells) {
      page.append("| ").append(cell.replace("|", "\\|")).append(' ');
    }
    page.append("|\n");
  }

  static String escaped(String text) {
    return text.replace("<", "&lt;").replace("*", "\\*");
  }

  static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }
}
