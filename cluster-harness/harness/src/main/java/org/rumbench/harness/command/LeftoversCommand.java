package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.machine.Home;
import org.rumbench.harness.run.Leftovers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `leftovers`: what killed runs left on the disk.
@Command(name = "leftovers", description = "List the files of killed runs; --remove saves their results and deletes "
    + "the rest.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class LeftoversCommand implements Callable<Integer> {
  @Parameters(arity = "0..*", paramLabel = "DIR",
      description = "Directories of runs, such as the parent of an --out; default: results/runs.")
  private List<Path> directories = new ArrayList<>();

  @Option(names = "--remove", description = "Save the results as partial runs and delete the data files.")
  private boolean isRemoving;

  @Override
  public Integer call() throws IOException {
    PrintStream terminal = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Leftovers leftovers = new Leftovers(terminal);
    int found = 0;
    for (Path each : directories.isEmpty() ? List.of(Home.present().runs()) : directories) {
      if (!directories.isEmpty() && !Files.isDirectory(each)) {
        throw new UserException(each + " is not a directory");
      }
      found += leftovers.tidy(each, isRemoving);
    }
    if (found == 0) {
      terminal.println("no run was killed");
    } else if (!isRemoving) {
      terminal.println("./rumbench run --resume RUN finishes a run; --remove saves the results and deletes the rest");
    }
    return 0;
  }
}
