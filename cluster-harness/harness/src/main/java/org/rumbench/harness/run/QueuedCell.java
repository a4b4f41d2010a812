package org.rumbench.harness.run;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.LiveFigures;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.cell.TimeForecast;

/// A cell that a thread of [ConcurrentCells] runs. It keeps the cell's output until the run comes to it, so the
/// terminal shows one cell after another. Any thread.
final class QueuedCell implements RunningCell {
  private sealed interface Output {}

  private record Progress(String line) implements Output {}

  private record Figures(LiveFigures figures) implements Output {}

  private record End() implements Output {}

  private final CellRequest request;
  private final BlockingQueue<Output> outputs = new LinkedBlockingQueue<>();
  private final CompletableFuture<Integer> exit = new CompletableFuture<>();
  private volatile @Nullable RunningCell started;
  private volatile LiveFigures latest = LiveFigures.begin(TimeForecast.START);
  private volatile double baseRate;

  QueuedCell(CellRequest request) {
    this.request = request;
    var _ = exit.whenComplete((_, _) -> outputs.add(new End()));
  }

  CellRequest request() {
    return request;
  }

  void onStarted(RunningCell cell) {
    started = cell;
  }

  /// Keeps the output of the started cell until it ends, and returns its exit status. `onChosen` runs once, when the
  /// cell has chosen a base rate.
  int follow(RunningCell cell, Runnable onChosen) throws IOException, InterruptedException {
    return cell.run(line -> outputs.add(new Progress(line)), figures -> {
      latest = figures;
      if (baseRate == 0 && figures.baseRate() > 0) {
        baseRate = figures.baseRate();
        onChosen.run();
      }
      repeatFigures();
    });
  }

  /// Wakes the thread that waits in [#run], even before the cell has started.
  void repeatFigures() {
    outputs.add(new Figures(latest));
  }

  /// The base rate that it has chosen; 0 until then.
  double baseRate() {
    return baseRate;
  }

  /// Completes with the exit status, or with the exception of the thread that ran the cell.
  CompletableFuture<Integer> exit() {
    return exit;
  }

  @Override
  public int run(Consumer<String> onProgress, Consumer<LiveFigures> onFigures)
      throws IOException, InterruptedException {
    while (true) {
      switch (outputs.take()) {
        case Progress(String line) -> onProgress.accept(line);
        case Figures(LiveFigures figures) -> onFigures.accept(figures);
        case End() -> {
          return status();
        }
      }
    }
  }

  private int status() throws IOException, InterruptedException {
    try {
      return exit.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException cause ? cause : new IOException(e.getCause());
    }
  }

  @Override
  public Optional<String> abortReason() {
    return Optional.ofNullable(started).flatMap(RunningCell::abortReason);
  }

  @Override
  public List<String> lastLines() {
    return Optional.ofNullable(started).map(RunningCell::lastLines).orElse(List.of());
  }

  @Override
  public void stop() {
    Optional.ofNullable(started).ifPresent(RunningCell::stop);
  }
}
