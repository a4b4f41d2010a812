package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.PhasePlan;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.catalogue.Settings;
import org.rumbench.harness.plan.engines.Engines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `settings`: the keys that `--set` and experiment files accept, grouped by prefix.
@Command(name = "settings",
    description = "List the common settings for --set and experiment files, with their defaults.",
    mixinStandardHelpOptions = true)
final class SettingsCommand implements Runnable {
  private static final String GENERAL = "general";
  private static final int MAX_INDENT = 56;
  private static final Comparator<String> GROUP_ORDER =
      Comparator.comparing((String group) -> !group.equals(GENERAL))
          .thenComparing(group -> group.startsWith(KeyNames.ENGINE_PREFIX))
          .thenComparing(Comparator.naturalOrder());

  /// Listed by default.
  static final Set<String> COMMON = Set.of("engines", "target", "durability", "storage", "device", "points", "faults",
      "data.dir", "memory.budgetMiB", "plugins.path", "cluster.nodes", "cluster.replicas", "cluster.readQuorum",
      "cluster.writeQuorum", "cluster.quorum", "version.mode", "max.seconds", "run.rate", "run.seconds", "run.repeats",
      "workload.spec", "workload.records", "workload.dataBytes", "workload.distribution", "workload.zipf",
      "workload.seed", "workload.trace", KeyNames.YCSB_PREFIX + "<property>", KeyNames.SHARED_PREFIX + "<option>");

  @Option(names = "--all", description = "List all settings instead of the common ones. A WORD always searches all.")
  private boolean isAll;

  @Parameters(paramLabel = "WORD", description = "Show only settings whose group, key or description contains every "
      + "word, ignoring case. Examples: quorum; engine.leveled cache.")
  private List<String> words = new ArrayList<>();

  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Mixin
  @SuppressWarnings("UnusedVariable") // RumbenchCommand loads them
  private PluginsOption plugins = new PluginsOption();

  @Override
  public void run() {
    SortedMap<String, List<Setting>> groups = groups(Engines.all());
    groups.values().forEach(settings -> settings.removeIf(setting -> !matches(setting)));
    groups.values().removeIf(List::isEmpty);
    if (groups.isEmpty()) {
      throw new UserException(
          "no setting matches '" + String.join(" ", words) + "'; ./rumbench settings --all lists all");
    }
    PrintWriter out = spec.commandLine().getOut();
    groups.forEach((group, settings) -> print(out, group, settings));
    if (words.isEmpty()) {
      out.println((isAll ? "#" : "# --all lists all.")
          + " Filter with words, for example: ./rumbench settings engine.leveled cache");
    }
  }

  /// All settings by key prefix: keys without one first, the options of `engines` last.
  static SortedMap<String, List<Setting>> groups(List<EngineFactory> engines) {
    List<Setting> all = new ArrayList<>(Settings.of(engines, List.of(PhasePlan.max(), PhasePlan.run())).all());
    all.add(new Setting(KeyNames.YCSB_PREFIX + "<property>", Setting.Kind.TEXT, "", List.of(),
        "any property of YCSB's CoreWorkload; the value size is fieldcount times fieldlength"));
    all.add(new Setting(KeyNames.SHARED_PREFIX + "<option>", Setting.Kind.TEXT, "", List.of(),
        "an option of every design that has it"));
    SortedMap<String, List<Setting>> groups = new TreeMap<>(GROUP_ORDER);
    all.forEach(setting -> groups.computeIfAbsent(group(setting.key()), group -> new ArrayList<>()).add(setting));
    return groups;
  }

  /// The description, followed by the allowed values if there is a list of them.
  static String description(Setting setting) {
    return setting.description()
        + (setting.choices().isEmpty() ? "" : " (" + String.join(", ", setting.choices()) + ")");
  }

  private static String group(String key) {
    int dot = key.indexOf('.', key.startsWith(KeyNames.ENGINE_PREFIX) ? KeyNames.ENGINE_PREFIX.length() : 0);
    return dot < 0 ? GENERAL : key.substring(0, dot);
  }

  private boolean matches(Setting setting) {
    if (words.isEmpty()) {
      return isAll || COMMON.contains(setting.key());
    }
    String text = String.join(" ", group(setting.key()), setting.key(), description(setting)).toLowerCase(Locale.ROOT);
    return words.stream().allMatch(word -> text.contains(word.toLowerCase(Locale.ROOT)));
  }

  private static void print(PrintWriter out, String group, List<Setting> settings) {
    int keyWidth = settings.stream().mapToInt(setting -> setting.key().length()).max().orElseThrow() + 2;
    int valueWidth = settings.stream().mapToInt(setting -> setting.defaultValue().length()).max().orElseThrow() + 2;
    out.println("# " + group);
    for (Setting setting : settings) {
      String label = setting.key() + " ".repeat(keyWidth - setting.key().length()) + setting.defaultValue();
      Columns.print(out, label, Math.min(keyWidth + valueWidth, MAX_INDENT), description(setting));
    }
    out.println();
  }
}
