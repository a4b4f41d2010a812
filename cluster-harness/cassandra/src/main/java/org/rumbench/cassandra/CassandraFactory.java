package org.rumbench.cassandra;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.rumbench.harness.UserException;
import org.rumbench.harness.outside.OutsideTarget;
import org.rumbench.harness.outside.TargetFactory;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Setting;
import org.rumbench.harness.plan.Share;
import org.rumbench.workload.DriverLoop;
import org.rumbench.workload.OperationType;
import org.rumbench.workload.WorkloadSpec;

/// Adds `target=cassandra`.
public final class CassandraFactory implements TargetFactory {
  /// For the service loader.
  public CassandraFactory() {}

  @Override
  public String name() {
    return "cassandra";
  }

  @Override
  public List<Setting> settings() {
    return CassandraSettings.all();
  }

  @Override
  public Configuration effective(Configuration settings, Map<String, String> given) {
    CassandraSettings.keyspace(settings);
    CassandraSettings.jmx(settings);
    CassandraSettings.jmxLogin(settings);
    CassandraSettings.checkDriverConfig(settings);
    for (Strategy strategy : Strategy.values()) {
      String _ = CassandraSettings.compaction(strategy, settings);
    }
    if (CassandraSettings.isRunning(settings)) {
      CassandraSettings.contactPoints(settings);
    } else if (Share.of(settings).isPart()) {
      throw new UserException(Share.KEY + " is " + Share.of(settings) + ", but local nodes support only one driver; "
          + "name a running cluster in " + CassandraSettings.CONTACT_POINTS);
    } else {
      // Found before anything runs.
      LocalNodes.check(settings);
    }
    return SettingsMapping.effective(settings, given);
  }

  @Override
  public boolean isStoredHere(Configuration settings) {
    return !CassandraSettings.isRunning(settings);
  }

  @Override
  public Optional<String> obstacle(String design, WorkloadSpec workload) {
    if (Strategy.of(design).isEmpty()) {
      return Optional.of(design + " has no counterpart among the compaction strategies of Cassandra");
    }
    return workload.mix().shareOf(OperationType.SCAN) > 0
        ? Optional.of("Cassandra orders keys by hash: it has no ordered scan, which workload "
            + workload.name() + " needs")
        : Optional.empty();
  }

  @Override
  public OutsideTarget open(
      String design, Configuration settings, Path data, DriverLoop loop, BooleanSupplier isStopped) {
    return CassandraTarget.open(Strategy.of(design).orElseThrow(), settings, data, loop, isStopped);
  }
}
