package org.rumbench.harness.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.rumbench.harness.UserException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/// `micro`: listed here for the help; the launcher starts the benchmarks' own main, which keeps JMH out of this program.
@Command(name = "micro", mixinStandardHelpOptions = true,
    description = "Run JMH microbenchmarks: micro [REGEX] [--engines NAMES] [options] [JMH options].",
    footer = {"", "REGEX chooses benchmarks, -l lists them, and -lp their parameters.",
        "--engines NAMES, --records N, --value-bytes SIZE: parameters; without a REGEX they select get, absent get, "
            + "put and scan.",
        "--set engine.DESIGN.OPTION=VALUE: an engine option for those four; may be repeated.",
        "--quick: one fork, few short iterations, small stores. --profile: a flame graph of each benchmark.",
        "--plugins PATH: also load these jars or directories. --out DIR: where the results go.",
        "`./rumbench micro -h` shows JMH's own options."})
final class MicroCommand implements Callable<Integer> {
  @Unmatched private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() {
    throw new UserException("micro is started by the launcher: ./rumbench micro " + String.join(" ", arguments));
  }
}
