package org.rumbench.harness.plan.catalogue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Redaction;
import org.rumbench.harness.plan.KeyNames;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.TargetKind;
import org.rumbench.harness.plan.engines.ExternalModule;
import org.rumbench.harness.plan.engines.Plugins;
import org.rumbench.harness.plan.experiment.ExperimentFile;
import org.rumbench.harness.plan.experiment.ExperimentReader;
import org.rumbench.harness.plan.experiment.YamlValue;
import org.rumbench.harness.plan.store.NodeDirectories;
import org.rumbench.harness.plan.store.NodeHosts;
import org.rumbench.harness.plan.workload.TraceSettings;
import org.rumbench.harness.plan.workload.WorkloadSettings;

/// Removes paths, hosts and secrets from the settings that `RunInputs` stores, and fills the gaps when they are read.
///
/// Reading applies the same test as writing, so a path or host that was edited into the file is not used either.
public final class LocalSettings {
  private static final String MASK = "LOCAL";
  private static final String NONE = "-";
  /// Keys whose default leaves the experiment the same.
  private static final Set<String> OPTIONAL = Set.of("data.dir", Plugins.PATH);
  private static final Set<String> REQUIRED = Set.of(NodeDirectories.KEY, TraceSettings.KEY, "cassandra.contactPoints",
      NodeHosts.LAUNCH, NodeHosts.HOSTS.name(), NodeHosts.DIRECTORY.name(), NodeHosts.TLS.name(),
      "cassandra.jmx", "cassandra.jmxLogin", "cassandra.driverConfig");
  private static final Pattern PATH_OR_URL = Pattern.compile("(^|[\\s,:=])(~|\\.\\.?)?/");

  private final ExperimentFile experiment;
  private final Set<String> keys = new HashSet<>(REQUIRED);

  public LocalSettings(ExperimentFile experiment) {
    this.experiment = experiment;
    keys.addAll(OPTIONAL);
    // Any text setting of a plugin's target may be an address.
    Settings catalogue = Settings.of(List.of(), List.of());
    for (String target : catalogue.targets()) {
      if (!TargetKind.OWN.contains(target) && !target.equals("cassandra")) {
        catalogue.all().stream().filter(each -> each.kind() == Setting.Kind.TEXT).map(Setting::key)
            .filter(key -> key.startsWith(target + ".")).forEach(keys::add);
      }
    }
  }

  /// Whether a value of a key or alias names a path or a host, or replaces one.
  private boolean isLocal(String key, String text) {
    return text.equals(MASK) || text.equals(MASK + ExperimentFile.PLACE) || namesPlace(key, text)
        || experiment.expanded(Map.of(key, text)).entrySet().stream()
            .anyMatch(each -> !Redaction.isSecret(each.getKey()) && namesPlace(each.getKey(), each.getValue()));
  }

  private boolean namesPlace(String key, String text) {
    if (isLabel(key)) {
      return text.startsWith("/");
    }
    return (keys.contains(key) || ExternalModule.namesFile(key))
        ? !text.equals(NONE) : PATH_OR_URL.matcher(text).find();
  }

  /// The content of a workload file is stored, so its path only names it and is never opened.
  private static boolean isLabel(String key) {
    return key.equals(WorkloadSettings.SPEC) || key.startsWith(KeyNames.YCSB_PREFIX);
  }

  /// The value to store.
  public String stored(String key, String text) {
    return Redaction.isSecret(key) || experiment.isSecret(key) ? Redaction.MASK : isLocal(key, text) ? MASK : text;
  }

  /// The experiment to store. The values of a sweep stay distinct, and an alias keeps its placeholder.
  public YamlValue storedExperiment() {
    return rewrite(this::stored, (key, text, suffix) -> {
      String stored = stored(key, text);
      boolean needsSuffix = stored.equals(Redaction.MASK) || suffix.equals(ExperimentFile.PLACE);
      return needsSuffix && !stored.equals(text) ? stored + suffix : stored;
    });
  }

  /// The value to run with, from the stored one, the user's `--set` and the configuration in `run.json`.
  public String restored(String key, String text, Map<String, String> given, Map<String, String> recorded) {
    if (!isLocal(key, text)) {
      return text;
    }
    String own = given.get(key);
    if (own != null) {
      return own;
    }
    if (OPTIONAL.contains(key)) {
      return NONE;
    }
    if (isLabel(key) && !experiment.aliases().containsKey(key)) {
      return recorded.getOrDefault(key, text);
    }
    throw new UserException("the run set " + key + " to a path or host, which is never taken from a record; give yours "
        + "with --set " + key + "=...");
  }

  /// The stored experiment, ready to run.
  public YamlValue restoredExperiment(Map<String, String> given, Map<String, String> recorded) {
    return rewrite((key, text) -> restored(key, text, given, recorded), (key, text, _) -> {
      if (isLocal(key, text)) {
        throw new UserException("a point, sweep or alias of the run sets " + key + " to a path or host, which is never "
            + "taken from a record; name the experiment too, as in: rerun RUN " + experiment.name() + " --set ...");
      }
      return text;
    });
  }

  /// Changes a value in a point, a sweep or an alias. `suffix` is what a mask needs in order to be valid there.
  private interface VariedChange {
    String apply(String key, String text, String suffix);
  }

  private YamlValue rewrite(BinaryOperator<String> fixed, VariedChange varied) {
    return experiment.document().mapEntries((field, node) -> switch (field) {
      case "settings", ExperimentFile.IF_SIMULATED -> settings(node, fixed);
      case "aliases" ->
          node.mapEntries((_, alias) -> settings(alias, (key, text) -> varied.apply(key, text, ExperimentFile.PLACE)));
      case "points" -> node.mapEntries((_, point) -> point.mapEntries((name, value) ->
          name.equals("settings") ? settings(value, (key, text) -> varied.apply(key, text, "")) : value));
      case "sweep" -> flattened(node).mapEntries((key, values) -> values.withItems(
          IntStream.range(0, values.list().size())
              .mapToObj(i -> values.withText(varied.apply(key, values.list().get(i).text(), "-" + (i + 1)))).toList()));
      default -> node;
    });
  }

  private static YamlValue settings(YamlValue node, BinaryOperator<String> change) {
    return flattened(node).mapEntries((key, value) -> value.withText(change.apply(key, value.settingText())));
  }

  private static YamlValue flattened(YamlValue node) {
    return node.withEntries(ExperimentReader.leaves(node));
  }
}
