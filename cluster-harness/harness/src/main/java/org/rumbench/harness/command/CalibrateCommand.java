package org.rumbench.harness.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.rumbench.harness.UserException;
import org.rumbench.harness.calibrate.Calibration;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `calibrate`: the settings of a modelled device, from a real disk.
@Command(name = "calibrate", description = "Measure a disk and write the settings that model it in a simulated run.",
    mixinStandardHelpOptions = true, sortOptions = false)
final class CalibrateCommand implements Callable<Integer> {
  private static final double MIN_SECONDS = 0.1;
  private static final int MAX_SECONDS = 3600;

  @Parameters(index = "0", paramLabel = "DIR", description = "A directory on the disk; only a scratch file is written.")
  @SuppressWarnings("NullAway.Init") // required
  private Path directory;

  @Option(names = "--out", paramLabel = "FILE",
      description = "Settings file to create, for `run EXPERIMENT @FILE`; default: device.args.")
  private Path file = Path.of("device.args");

  @Option(names = "--seconds", paramLabel = "DURATION", converter = QuantityOptions.Seconds.class,
      description = "Time for all measurements; default: 45.")
  private double seconds = 45;

  @Option(names = "--size-mib", paramLabel = "SIZE", converter = QuantityOptions.Mebibytes.class,
      description = "Size of the scratch file; default: 2048.")
  private int sizeMiB = 2048;

  @CommandLine.Spec
  @SuppressWarnings("NullAway.Init") // picocli sets it
  private CommandLine.Model.CommandSpec spec;

  @Override
  public Integer call() {
    checkOptions();
    PrintWriter out = spec.commandLine().getOut();
    List<String> lines =
        Calibration.run(directory, sizeMiB, seconds, out).stream().map(setting -> "--set " + setting).toList();
    out.printf("%nSettings (the preset only selects the cost formula that fits best):%n");
    lines.forEach(line -> out.println("  " + line));
    try {
      write(lines);
    } catch (IOException e) {
      throw new UserException("cannot write " + file + " (" + e.getMessage() + "); copy the settings from above", 1);
    }
    out.printf("%nWrote %s. Use it with: ./rumbench run quickstart %s%n", file, RunCommand.typed("@" + file));
    return 0;
  }

  private void checkOptions() {
    if (!(seconds >= MIN_SECONDS && seconds <= MAX_SECONDS)) {
      throw new UserException("--seconds is " + seconds + ", but must be from " + MIN_SECONDS + " to " + MAX_SECONDS);
    }
    if (sizeMiB < 1) {
      throw new UserException("--size-mib is " + sizeMiB + ", but must be at least 1");
    }
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new UserException(file + " already exists; remove it, or name another file with --out");
    }
    Path parent = Objects.requireNonNull(file.toAbsolutePath().getParent());
    if (!Files.isDirectory(parent) || !Files.isWritable(parent)) {
      throw new UserException(parent + " is not a writable directory; name another file with --out");
    }
  }

  /// A truncated file would silently fall back to the preset's values, so it is renamed into place.
  private void write(List<String> lines) throws IOException {
    Path draft = Path.of(file + "." + ProcessHandle.current().pid() + ".tmp");
    try {
      Files.move(Files.write(draft, lines), file);
    } finally {
      Files.deleteIfExists(draft);
    }
  }
}
