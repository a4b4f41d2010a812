package org.rumbench.harness.outside;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.plan.Setting;

/// Makes the installed targets known to the planner.
public final class TargetPlanning implements PlanExtension {
  @Override
  public List<Key<?>> keys() {
    return settings().stream().map(Key::of)
        .<Key<?>>map(key -> key.name().equals(Targets.KEY) ? key.with(Key.Trait.YCSB) : key).toList();
  }

  /// The setting `target`, and those of the installed targets.
  public List<Setting> settings() {
    Setting target = new Setting(Targets.KEY, Setting.Kind.CHOICE, "embedded", Targets.names(),
        "system under test: a single engine, a cluster in one JVM over loopback TCP, one JVM per node, a simulated "
            + "cluster, or a cluster of Apache Cassandra");
    return Stream.concat(Stream.of(target), Targets.found().stream().flatMap(each -> each.settings().stream())).toList();
  }

  @Override
  public Optional<String> missingModule(String key) {
    return Targets.needed(key);
  }

  @Override
  public Configuration effective(Configuration settings, Map<String, String> explicit) {
    return Targets.of(settings).map(target -> target.effective(settings, explicit)).orElse(settings);
  }
}
