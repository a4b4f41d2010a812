package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/// Groups the commands by task, and gives each an example.
final class CommandHelp {
  /// An example starts with its command's name.
  record Group(String title, List<String> examples) {}

  static final List<Group> GROUPS = List.of(
      new Group("Start here", List.of("run quickstart", "cluster --nodes 3 --engine leveled",
          "advise --value-bytes 200 --reads 80% --data 500GB --memory 64GiB --plan")),
      new Group("See what there is", List.of("experiments", "engines --options", "settings engine.leveled cache", "metrics")),
      new Group("Read and compare results", List.of("results show RUN", "report RUN --figures DIR", "compare BASE CANDIDATE",
          "rerun published/quickstart", "verify RUN", "leftovers --remove")),
      new Group("Bring your traffic, disk or cluster", List.of("trace import monitor.txt -o app.trace", "calibrate /mnt/ssd",
          "ycsb -load -P workloads/specs/a.properties -p rumbench.data.dir=DIR",
          "drive quickstart --shard 1/2 --set target=cassandra --set cassandra.contactPoints=HOST", "merge part-1 part-2")),
      new Group("Run a cluster", List.of("node nodes/0 --listen 7000 --new 7000", "client -c 7000 put portugal Lisbon",
          "ring 5", "staleness --fit disk --write-quorum 1")),
      new Group("Test and profile an engine", List.of("crash --engine leveled --seeds 1..200", "sim --scenario any --seeds 1..100",
          "dump DIR/000001.manifest", "micro --engines leveled,bitcask --value-bytes 1000", "flame FILE.jfr")),
      new Group("Help", List.of("help run", "completion > ~/.rumbench-completion")));

  /// Only named, since the messages and pages that need them explain them.
  private static final List<String> RARE =
      List.of("drive", "merge", "flame", "leftovers", "ring", "staleness", "sim", "dump");
  private static final int INDENT = 15;
  /// The options of `run` under their headings. Any other follows under the last.
  private static final List<Map.Entry<String, String>> RUN_OPTIONS = List.of(
      Map.entry("Workload", "workload value-bytes key-bytes reads zipf compression data threads rate"),
      Map.entry("Designs and nodes", "engines memory device nodes replicas read-quorum write-quorum plugins"),
      Map.entry("Vary", "sweep what-if set"),
      Map.entry("Run and output", "plan seconds repeats resume out details require-goals profile"));

  private CommandHelp() {}

  /// Adds `help` and `completion`, and the list of commands. These need a `root` with every verb.
  static void addCommandsTo(CommandLine root) {
    root.addSubcommand(CommandLine.HelpCommand.class);
    root.addSubcommand("completion", new CommandLine(new AutoComplete.GenerateCompletion()).setCommandName("completion"));
    UsageMessageSpec completion = usageOf(root, "completion");
    completion.description("Print a completion script for bash and zsh; source it in your shell's start-up file.");
    completion.footer(new String[0]);
    usageOf(root, "help").header(new String[0]).description("Explain a command, with an example.");
    root.getCommandSpec().usageMessage().width(120).commandListHeading("")
        .sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> commands(root));
  }

  /// Completes the help of one command.
  static void describe(CommandLine command) {
    String name = command.getCommandName();
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    if (name.equals("run")) {
      usage.abbreviateSynopsis(true);
      usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, CommandHelp::runOptions);
    }
    for (Group group : GROUPS) {
      for (String example : group.examples) {
        if (nameOf(example).equals(name)) {
          Stream<String> footer = Stream.of("", "Example: ./rumbench " + example.replace("%", "%%"));
          usage.width(120).footer(Stream.concat(Stream.of(usage.footer()), footer).toArray(String[]::new));
        }
      }
    }
  }

  private static String runOptions(CommandLine.Help help) {
    List<OptionSpec> rest = new ArrayList<>(help.commandSpec().options());
    StringBuilder text = new StringBuilder();
    for (Map.Entry<String, String> group : RUN_OPTIONS) {
      List<OptionSpec> options = Stream.of(group.getValue().split(" ", -1))
          .map(name -> help.commandSpec().findOption("--" + name)).toList();
      rest.removeAll(options);
      text.append(String.format("%n%s:%n", group.getKey())).append(help.optionListExcludingGroups(options));
    }
    return text + help.optionListExcludingGroups(rest);
  }

  private static UsageMessageSpec usageOf(CommandLine root, String example) {
    return Objects.requireNonNull(root.getSubcommands().get(nameOf(example))).getCommandSpec().usageMessage();
  }

  static String nameOf(String example) {
    return example.split(" ", 2)[0];
  }

  private static String commands(CommandLine root) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    for (Group group : GROUPS) {
      out.printf("%n%s:%n", group.title);
      for (String example : group.examples.stream().filter(each -> !RARE.contains(nameOf(each))).toList()) {
        Columns.print(out, "  " + nameOf(example), INDENT,
            usageOf(root, example).description()[0].replaceFirst("(?<=\\.) .*", "").replace("%%", "%"));
        if (group.equals(GROUPS.getFirst())) {
          Columns.print(out, "", INDENT, "./rumbench " + example);
        }
      }
    }
    out.printf("%nAlso: %s.%n", String.join(", ", RARE));
    return text.toString();
  }
}
