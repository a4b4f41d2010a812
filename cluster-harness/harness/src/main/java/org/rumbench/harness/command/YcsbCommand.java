package org.rumbench.harness.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.rumbench.harness.UserException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/// `ycsb`: listed here for the help; the launcher starts YCSB's own client with our binding.
@Command(name = "ycsb", mixinStandardHelpOptions = true,
    description = "Drive a store with the stock YCSB client: ycsb -load|-t -P FILE -p rumbench.data.dir=DIR [YCSB options].",
    footer = {"", "-p rumbench.engine=NAME selects the design; other settings take the same `rumbench.` prefix.",
        "--plugins PATH also loads designs from these jars or directories."})
final class YcsbCommand implements Callable<Integer> {
  @Unmatched private List<String> arguments = new ArrayList<>();

  @Override
  public Integer call() {
    throw new UserException("ycsb is started by the launcher: ./rumbench ycsb " + String.join(" ", arguments));
  }
}
