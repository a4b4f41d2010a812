package org.rumbench.ycsb;

import java.io.IOException;
import java.util.List;
import org.rumbench.harness.TypedArguments;
import org.rumbench.harness.UserException;
import org.rumbench.storage.StorageException;
import site.ycsb.Client;

/// The program behind `./rumbench ycsb`.
public final class YcsbMain {
  private YcsbMain() {}

  /// Takes the arguments of `site.ycsb.Client`, and exits with 2 on bad input and with 1 if the run fails.
  public static void main(String[] arguments) throws IOException {
    TypedArguments.check(arguments);
    if (arguments.length == 0 || arguments[0].matches("-h|--help")) {
      Client.usageMessage();
      System.out.println("Rumbench adds --plugins PATH: also load designs from these jars or directories.");
      return;
    }
    try {
      new ClientRun(ClientArguments.parse(List.of(arguments))).start();
    } catch (UserException | IllegalArgumentException | IllegalStateException | StorageException e) {
      System.err.println("rumbench: " + (e instanceof NumberFormatException ? "a property is not a number. " : "")
          + e.getMessage());
      System.exit(e instanceof UserException mistake ? mistake.exitStatus()
          : e instanceof StorageException ? 1 : UserException.BAD_INPUT);
    }
  }
}
