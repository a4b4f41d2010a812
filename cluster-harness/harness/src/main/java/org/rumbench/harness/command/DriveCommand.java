package org.rumbench.harness.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.plan.Share;
import org.rumbench.harness.run.ExperimentRun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `drive`: `run` as one of several drivers, each of which does its share of one load and stores a part of the results.
@Command(name = "drive",
    description = "Run an experiment as one of several load generators against an external cluster. Start them on "
        + "separate hosts with the same settings; they wait for each other. `./rumbench merge` combines the results.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class DriveCommand extends MeasuringCommand {
  @Parameters(index = "0", paramLabel = "EXPERIMENT",
      description = "A name in workloads/experiments (such as quickstart) or the path of a .yaml file.")
  @SuppressWarnings("NullAway.Init") // required
  private String experiment;

  @Option(names = "--shard", required = true, paramLabel = "N/ALL", order = -1,
      description = "This driver's number and the total, such as 1/4. Driver 1 creates and drops the keyspace.")
  @SuppressWarnings("NullAway.Init") // required
  private String shard;

  @Override
  String invocation() {
    return "drive --shard " + shard + " " + typed(experiment);
  }

  @Override
  void printPlan(ExperimentRun run, Map<String, String> given) {
    run.printPlan(experiment, given);
  }

  @Override
  int measure(ExperimentRun run, Map<String, String> given, @Nullable Path out)
      throws IOException, InterruptedException {
    return run.run(experiment, given, out);
  }

  @Override
  Map<String, String> implied() {
    return Map.of(Share.KEY, Share.parse(shard).toString());
  }
}
