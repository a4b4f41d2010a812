package org.rumbench.harness.cell;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.rumbench.harness.plan.Configuration;

/// A JVM that runs cells of a [Batch] concurrently ([SharedJvmMain]), as seen by its parent. Each cell gains from the
/// code that was compiled for the others. One owner; each submitted cell may have another.
public final class SharedJvm implements AutoCloseable {
  /// An engine's own output may precede a line.
  private static final Pattern LINE = Pattern.compile(".*?" + SharedJvmMain.CELL + "(\\d+) (.*)");
  private static final String DIED = SharedJvmMain.EXIT + 1;
  private static final long EXIT_SECONDS = 20;

  private final Process process;
  private final Writer requests;
  private final List<BlockingQueue<String>> linesByCell = new CopyOnWriteArrayList<>();
  private volatile boolean hasEnded;

  private SharedJvm(Process process) {
    this.process = process;
    this.requests = process.outputWriter(StandardCharsets.UTF_8);
  }

  /// Starts it with the JVM settings of `settings`, whose memory must hold `threads` cells. A report of a crash goes
  /// to the directory `data`.
  public static SharedJvm start(Configuration settings, int threads, Path data) throws IOException {
    List<String> command = CellProcess.java(settings, data);
    command.remove("-XX:+AlwaysPreTouch");
    // Simulated files are in the heap, so TLB misses are frequent. Only Linux has this flag.
    command.addAll(List.of("-XX:+IgnoreUnrecognizedVMOptions", "-XX:+UseTransparentHugePages"));
    // Otherwise glibc keeps the memory of the buffers that DeadBuffers has freed.
    command.add("-XX:TrimNativeHeapInterval=1000");
    // The error could hit any of the cells, and be taken for its own.
    command.add("-XX:+ExitOnOutOfMemoryError");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), SharedJvmMain.class.getName()));
    command.add(Integer.toString(threads));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    SharedJvm jvm = new SharedJvm(process);
    Thread.ofPlatform().daemon().name("shared JVM").start(jvm::read);
    return jvm;
  }

  private void read() {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        Matcher matcher = LINE.matcher(line);
        if (matcher.matches()) {
          linesByCell.get(Integer.parseInt(matcher.group(1))).add(matcher.group(2));
        }
      }
    } catch (IOException _) {
      // As good as the end.
    } finally {
      close();
    }
  }

  /// Whether it can still run cells.
  public boolean isAlive() {
    return !hasEnded;
  }

  /// Starts a cell, for which a thread must be free. Its exit status is not 0 if it fails or is stopped, or if
  /// the JVM dies.
  public RunningCell submit(CellRequest request) {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    linesByCell.add(lines);
    try {
      requests.append(request.toLine()).append('\n').flush();
    } catch (IOException _) {
      process.destroyForcibly();
    }
    if (hasEnded) {
      lines.add(DIED);
    }
    return new HostedCell(lines, new Heartbeat(request.settings()));
  }

  private final class HostedCell implements RunningCell {
    private final BlockingQueue<String> lines;
    private final Heartbeat heartbeat;
    private final List<String> output = new ArrayList<>();
    private Optional<String> abortReason = Optional.empty();

    HostedCell(BlockingQueue<String> lines, Heartbeat heartbeat) {
      this.lines = lines;
      this.heartbeat = heartbeat;
    }

    @Override
    public int run(Consumer<String> onProgress, Consumer<LiveFigures> onFigures) throws InterruptedException {
      while (true) {
        String line = lines.poll(1, TimeUnit.SECONDS);
        if (line == null) {
          if (heartbeat.countSilentSecond()) {
            close();
          }
          continue;
        }
        heartbeat.onOutput();
        if (line.startsWith(SharedJvmMain.EXIT)) {
          return Integer.parseInt(line.substring(SharedJvmMain.EXIT.length()));
        } else if (line.startsWith(CellMain.LIVE)) {
          onFigures.accept(LiveFigures.decode(line.substring(CellMain.LIVE.length())));
        } else if (line.startsWith(CellMain.PROGRESS)) {
          onProgress.accept(line.substring(CellMain.PROGRESS.length()));
        } else if (line.startsWith(CellMain.ABORT)) {
          abortReason = abortReason.or(() -> Optional.of(line.substring(CellMain.ABORT.length())));
        } else {
          output.add(line);
        }
      }
    }

    @Override
    public Optional<String> abortReason() {
      return abortReason;
    }

    @Override
    public List<String> lastLines() {
      return List.copyOf(output);
    }

    /// Stops the other cells, too.
    @Override
    public void stop() {
      CellProcess.stop(process);
    }
  }

  /// Kills it, with any cell that is still running, and waits for its exit.
  @Override
  public void close() {
    process.destroyForcibly().onExit().completeOnTimeout(process, EXIT_SECONDS, TimeUnit.SECONDS).join();
    hasEnded = true;
    linesByCell.forEach(lines -> lines.add(DIED));
  }
}
