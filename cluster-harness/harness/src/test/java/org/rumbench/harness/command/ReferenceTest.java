package org.rumbench.harness.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.rumbench.analysis.metric.Metric;
import org.rumbench.harness.plan.PlanExtension;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/// `docs/reference.md` is generated from the code; `-Drewrite` regenerates it.
@Tag("deep")
class ReferenceTest extends ReferenceSections {
  private static final String HEAD = """
      # Reference

      <!-- Generated, except for the last five sections: run ReferenceTest with -Drewrite. -->

      [Commands](#commands) · [Exit codes](#exit-codes) · [Experiments](#experiments) · [Settings](#settings) ·
      [Engine options](#engine-options) · [Metrics](#metrics) · [External engines](#external-engines) ·
      [Cassandra](#cassandra) · [Experiment files](#experiment-files) · [Files of a run](#files-of-a-run) ·
      [Sections of a report](#sections-of-a-report) ·
      [Comparable metrics of Cassandra](#comparable-metrics-of-cassandra) ·
      [Columns of a trace](#columns-of-a-trace)
      """;

  @Test
  void matchesTheCode() throws IOException {
    page.append(HEAD);
    CommandLine root = RumbenchCommand.commandLine();
    paragraph("## Commands");
    root.getSubcommands().values().forEach(this::command);
    assertThat(page).as("two examples in one command").doesNotContainPattern("Example: .*Example: ");
    paragraph("## Exit codes");
    table("Code", "Meaning");
    root.getCommandSpec().usageMessage().exitCodeList().forEach((code, meaning) -> row(code, escaped(meaning)));
    paragraph("`ycsb` has [separate rules](workloads.md#the-stock-ycsb-client).");
    experiments();
    settings();
    paragraph("## Engine options");
    paragraph("The key is `engine.DESIGN.OPTION`. Sizes accept the suffixes `k`, `m` and `g`. "
        + "`engine.NAME.design` [names a design](experiments.md#named-designs).");
    engineOptions(engine -> !engine.isOutside());
    metrics();
    check("", "\n" + EXTERNAL_ENGINES + "\n");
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
    for (String part : String.join("\n", spec.usageMessage().footer()).split("\n\n|\n(?=Example: )", -1)) {
      // An indented list would run together in a paragraph.
      paragraph(part.contains("\n  ") ? "```text\n" + part.strip() + "\n```"
          : help(new String[] {part}).replaceFirst("^Example: (.*)", "Example: <code>$1</code>"));
    }
    command.getSubcommands().values().forEach(this::command);
  }

  private void experiments() {
    paragraph("## Experiments");
    paragraph("Durations are estimates for two cores, with the external engines. Where one is missing, it depends\n"
        + "on a trace or on Cassandra, and `./rumbench run NAME --plan` gives it.");
    table("Name", "Duration", "Question");
    ExperimentsCommand.rows(Path.of("../../workloads/experiments"))
        .forEach(each -> row(code(each.name()), each.duration().replace("n/a", ""), escaped(each.question())));
  }

  private void settings() {
    paragraph("## Settings");
    paragraph("Every [phase](experiments.md#phases) has the settings shown for `max`. `./rumbench settings` also "
        + "lists those of\ntest engines and plugins.");
    SettingsCommand.groups(List.of()).forEach((group, settings) -> {
      paragraph("### " + group);
      settingsTable(settings);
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

  private static String help(String[] lines) {
    return escaped(String.join(" ", lines).replace("%n", " ").replace("%%", "%").replaceAll("\\s+", " ").strip());
  }
}
