package org.rumbench.harness.command;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.advise.Deployment;
import org.rumbench.harness.advise.Service;
import org.rumbench.harness.plan.catalogue.WorkloadOptions;
import picocli.CommandLine.Option;

/// The options with which `advise` sizes a cluster.
final class ServiceOptions {
  static final String DATA = "--total-data";

  private static final double MAX_HEADROOM = 0.9;

  @Option(names = DATA, paramLabel = "SIZE",
      description = "Size a cluster for this much live data, without replicas; measure and write nothing.")
  private @Nullable String data;

  @Option(names = "--total-rate", paramLabel = "N", converter = QuantityOptions.Rate.class,
      description = "Requests per second of all clients.")
  private @Nullable Double rate;

  @Option(names = "--replicas", paramLabel = "N", description = "Replication factor; default: 3.")
  private @Nullable String replicas;

  @Option(names = "--read-quorum", paramLabel = "R", description = "Replicas that serve a get; default: 2.")
  private @Nullable String readQuorum;

  @Option(names = "--write-quorum", paramLabel = "W",
      description = "Acknowledgements that a write waits for; default: 2.")
  private @Nullable String writeQuorum;

  @Option(names = "--headroom", paramLabel = "SHARE",
      description = "Disk space and I/O that stay free, in a cluster after the loss of one node; default: 30%%.")
  private @Nullable String headroom;

  /// Null unless a cluster is to be sized.
  @Nullable String data() {
    UserException.require(data != null || (rate == null && settings().isEmpty()),
        "--total-rate, --replicas and quorums size a cluster; write " + DATA + " in place of --data");
    return data;
  }

  Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    settings.compute(Deployment.REPLICAS, (_, _) -> replicas);
    settings.compute(Deployment.READ_QUORUM, (_, _) -> readQuorum);
    settings.compute(Deployment.WRITE_QUORUM, (_, _) -> writeQuorum);
    return settings;
  }

  Service service(double dataBytes, Deployment deployment) {
    UserException.require(rate == null || (rate > 0 && rate <= 1e9),
        "--total-rate " + rate + ": write requests per second, above 0");
    return new Service(dataBytes, rate == null ? 0 : rate, deployment, headroom());
  }

  double headroom() {
    double free = Double.parseDouble(WorkloadOptions.share("--headroom", headroom == null ? "30%" : headroom));
    UserException.require(free <= MAX_HEADROOM, "--headroom " + headroom + ": write at most 90%");
    return free;
  }
}
