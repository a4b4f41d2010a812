package org.rumbench.harness.command;

import java.util.List;
import org.rumbench.harness.plan.PlanExtension;
import org.rumbench.harness.run.RunText;
import picocli.CommandLine.Command;

/// `metrics`: the metric catalogue.
@Command(name = "metrics", description = "List the metrics of goals and summary.csv, with unit and direction.",
    mixinStandardHelpOptions = true)
final class MetricsCommand implements Runnable {
  @Override
  public void run() {
    System.out.print(RunText.definitions(PlanExtension.catalogue(List.of())));
  }
}
