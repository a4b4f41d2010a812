package org.rumbench.harness.command;

import java.util.Map;
import org.rumbench.harness.plan.Share;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `drive`: `run` as one of several drivers, each of which does its share of one load and stores a part of the results.
@Command(name = "drive",
    description = "Run an experiment as one of several load generators against an external cluster. Start them on "
        + "separate hosts with the same settings; they wait for each other. `./rumbench merge` combines the results.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class DriveCommand extends RunCommand {
  @Option(names = "--shard", required = true, paramLabel = "N/ALL", order = -1,
      description = "This driver's number and the total, such as 1/4. Driver 1 creates and drops the keyspace.")
  @SuppressWarnings("NullAway.Init") // required
  private String shard;

  @Override
  String verb() {
    return "drive --shard " + shard;
  }

  @Override
  Map<String, String> implied() {
    return Map.of(Share.KEY, Share.parse(shard).toString());
  }
}
