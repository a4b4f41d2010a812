package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.Metric;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OptionSpec;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.plan.PlanExtension;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/// `docs/reference.md` is generated from the code; `-Drewrite` regenerates it.
class ReferenceTest {
  private static final Path PAGE = Path.of("../../docs/reference.md");

  private final StringBuilder page = new StringBuilder("""
      # Reference

      <!-- Generated. Do not edit: run ReferenceTest with -Drewrite. -->

      [Commands](#commands) · [Exit codes](#exit-codes) · [Experiments](#experiments) · [Settings](#settings) ·
      [Engine options](#engine-options) · [Metrics](#metrics)
      """);

  @Test
  void matchesTheCode() throws IOException {
    CommandLine root = RumbenchCommand.commandLine();
    paragraph("## Commands");
    root.getSubcommands().values().forEach(this::command);
    paragraph("## Exit codes");
    table("Code", "Meaning");
    root.getCommandSpec().usageMessage().exitCodeList().forEach((code, meaning) -> row(code, escaped(meaning)));
    paragraph("`ycsb` has [separate rules](workloads.md#the-stock-ycsb-client).");
    experiments();
    settings();
    engineOptions();
    metrics();
    if (System.getProperty("rewrite") != null) {
      Files.writeString(PAGE, page);
    }
    assertThat(PAGE).as("run ReferenceTest with -Drewrite").usingCharset("UTF-8").hasContent(page.toString());
  }

  private void command(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    paragraph("### " + spec.qualifiedName());
    paragraph(help(spec.usageMessage().description()));
    Map<String, ArgSpec> arguments = new LinkedHashMap<>();
    spec.positionalParameters().forEach(each -> arguments.put(each.paramLabel(), each));
    spec.options().stream().filter(each -> !each.usageHelp() && !each.versionHelp() && !each.hidden())
        .forEach(each -> arguments.put(
            String.join(", ", each.names()) + (each.arity().max() == 0 ? "" : " " + each.paramLabel()), each));
    if (!arguments.isEmpty()) {
      table("Argument", "Meaning");
      arguments.forEach((name, each) ->
          row(code(name) + (each.required() ? " (required)" : ""), help(each.description())));
    }
    for (String part : String.join("\n", spec.usageMessage().footer()).split("\n\n", -1)) {
      // An indented list would run together in a paragraph.
      paragraph(part.contains("\n  ") ? "```text\n" + part.strip() + "\n```"
          : help(new String[] {part}).replaceFirst("^Example: (.*)", "Example: <code>$1</code>"));
    }
    command.getSubcommands().values().forEach(this::command);
  }

  private void experiments() {
    paragraph("## Experiments");
    paragraph("Durations are estimates for two cores. Those marked n/a need a trace or an optional module;\n"
        + "`./rumbench run NAME --plan` says which.");
    table("Name", "Duration", "Question");
    ExperimentsCommand.rows(Path.of("../../workloads/experiments"))
        .forEach(each -> row(code(each.name()), each.duration(), escaped(each.question())));
  }

  private void settings() {
    paragraph("## Settings");
    paragraph("Every [phase](experiments.md#phases) has the settings shown for `max`. `./rumbench settings` also "
        + "lists those of\noptional modules (Cassandra, external engines), test engines and plugins.");
    SettingsCommand.groups(List.of()).forEach((group, settings) -> {
      paragraph("### " + group);
      table("Key", "Default", "Meaning");
      settings.forEach(each ->
          row(code(each.key()), code(each.defaultValue()), escaped(SettingsCommand.description(each))));
    });
  }

  /// An option that several designs share appears once.
  private void engineOptions() {
    paragraph("## Engine options");
    paragraph("The key is `engine.DESIGN.OPTION`. Sizes accept the suffixes `k`, `m` and `g`.");
    Map<OptionSpec, List<String>> owners = new LinkedHashMap<>();
    for (EngineFactory engine : Engines.all()) {
      if (!engine.isTestEngine() && !engine.isOutside()) {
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

  private void metrics() {
    paragraph("## Metrics");
    paragraph("These keys name columns of `summary.csv` and an experiment's `figures`. [Definitions](metrics.md).");
    table("Key", "Unit", "Metric");
    for (Metric metric : PlanExtension.catalogue(List.of())) {
      row(code(metric.key()), metric.unit(), escaped(metric.title()));
    }
  }

  private void paragraph(String text) {
    if (!text.isEmpty()) {
      page.append('\n').append(text).append('\n');
    }
  }

  private void table(String... headings) {
    page.append('\n');
    row(headings);
    page.append("|---".repeat(headings.length)).append("|\n");
  }

  private void row(String... cells) {
    for (String cell : cells) {
      page.append("| ").append(cell.replace("|", "\\|")).append(' ');
    }
    page.append("|\n");
  }

  private static String help(String[] lines) {
    return escaped(String.join(" ", lines).replace("%n", " ").replace("%%", "%").replaceAll("\\s+", " ").strip());
  }

  private static String escaped(String text) {
    return text.replace("<", "&lt;").replace("*", "\\*");
  }

  private static String code(String text) {
    return text.isEmpty() ? "" : "`" + text + "`";
  }
}
