package org.rumbench.ycsb;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.rumbench.harness.TypedArguments;
import org.rumbench.harness.UserException;
import org.rumbench.runtime.system.OrderlyExit;
import org.rumbench.storage.StorageException;
import org.rumbench.storage.system.TemporaryDirectory;
import site.ycsb.Client;

/// The program behind `./rumbench ycsb`: opens the store, runs the stock client, and closes the store. The client's
/// clock runs while its threads open and close their bindings, so a store opened there would count against throughput.
public final class YcsbMain {
  private YcsbMain() {}

  /// Takes the arguments of `site.ycsb.Client`, and exits with 2 on bad input.
  public static void main(String[] arguments) throws IOException {
    TypedArguments.check(arguments);
    if (arguments.length == 0 || arguments[0].matches("-h|--help")) {
      Client.usageMessage();
      System.out.println("Rumbench adds --plugins PATH: also load designs from these jars or directories.");
      return;
    }
    try {
      run(ClientArguments.parse(List.of(arguments)));
    } catch (UserException | IllegalArgumentException | IllegalStateException | StorageException e) {
      System.err.println("rumbench: " + (e instanceof NumberFormatException ? "a property is not a number. " : "")
          + e.getMessage());
      System.exit(e instanceof UserException mistake ? mistake.exitStatus()
          : e instanceof StorageException ? 1 : UserException.BAD_INPUT);
    }
  }

  private static void run(Properties properties) throws IOException {
    // A file, because the client prints its arguments, and properties may be credentials.
    Path file = TemporaryDirectory.present().newFile("rumbench-", ".properties");
    file.toFile().deleteOnExit();
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    Optional<String> notice = ClientArguments.unbounded(properties);
    if (ClientArguments.usesOurBinding(properties)) {
      timed("opening", () -> SharedStore.join(properties));
      // The client never returns: it calls System.exit.
      OrderlyExit.addHook(Thread.ofPlatform().unstarted(YcsbMain::close));
    }
    notice.ifPresent(text -> System.err.println("rumbench: " + text));
    Client.main(new String[] {"-P", file.toString()});
  }

  private static void close() {
    try {
      timed("closing", SharedStore::leave);
    } catch (RuntimeException e) {
      System.err.println("rumbench: closing the store failed: " + e.getMessage());
      Runtime.getRuntime().halt(1);
    }
  }

  private static void timed(String step, Runnable action) {
    long startNanos = System.nanoTime();
    action.run();
    System.err.println("rumbench: " + step + " the store took " + (System.nanoTime() - startNanos) / 1_000_000
        + " ms, outside YCSB's RunTime");
  }
}
