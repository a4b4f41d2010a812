package org.rumbench.harness.outside;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.PlanExtension;

/// Makes the installed targets known to the planner.
public final class TargetPlanning implements PlanExtension {
  @Override
  public List<Key<?>> keys() {
    Key<String> target = Key.choice(Targets.KEY, "embedded", Targets.names(),
        "system under test: one bare engine, a cluster in one JVM over loopback TCP, one JVM per node, a simulated "
            + "cluster, or a cluster of Apache Cassandra").with(Key.Trait.YCSB);
    return Stream.<Key<?>>concat(
        Stream.of(target), Targets.found().stream().flatMap(each -> each.settings().stream()).map(Key::of)).toList();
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
