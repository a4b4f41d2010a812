package org.rumbench.harness.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineFactory;
import org.rumbench.harness.plan.engines.Engines;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// `engines`: the designs found, what they can do, and their options.
@Command(name = "engines", description = "List the designs with their capabilities; with --options, their options.",
    mixinStandardHelpOptions = true)
final class EnginesCommand implements Callable<Integer> {
  @Spec
  @SuppressWarnings("NullAway.Init") // set by picocli
  private CommandSpec spec;

  @Option(names = "--options", description = "Show every capability and option, and the test engines.")
  private boolean isDetailed;

  @Mixin
  @SuppressWarnings("UnusedVariable") // RumbenchCommand loads them
  private PluginsOption plugins = new PluginsOption();

  @Override
  public Integer call() {
    List<EngineFactory> engines = Engines.all().stream().filter(each -> isDetailed || !each.isTestEngine()).toList();
    int width = engines.stream().mapToInt(engine -> engine.name().length()).max().orElse(0);
    PrintWriter out = spec.commandLine().getOut();
    String row = "%-" + width + "s  %-5s  %-7s  %-3s  %s%n";
    out.printf(row, "design", "scans", "cluster", "TTL", "summary");
    for (EngineFactory engine : engines) {
      Function<Capability, String> has = capability -> engine.forReplica().capabilities().contains(capability) ? "yes" : "no";
      out.printf(row, engine.name(), has.apply(Capability.ORDERED_SCAN), has.apply(Capability.VERSIONED),
          has.apply(Capability.EXPIRY), engine.summary() + (engine.isTestEngine() ? " (test engine)" : ""));
      if (isDetailed) {
        out.println("    capabilities: " + new TreeSet<>(engine.capabilities()));
        engine.options().forEach(option -> out.printf("    engine.%s.%s = %s%n      %s%n", engine.name(), option.name(),
            option.defaultValue(), option.description()));
      }
    }
    out.println(isDetailed ? "" : "\n./rumbench engines --options adds all capabilities, options and test engines.");
    return 0;
  }
}
