package org.rumbench.harness.run;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.rumbench.harness.cell.CellLauncher;
import org.rumbench.harness.cell.CellRequest;
import org.rumbench.harness.cell.CellResult;
import org.rumbench.harness.cell.Cooldown;
import org.rumbench.harness.cell.LiveFigures;
import org.rumbench.harness.cell.RunningCell;
import org.rumbench.harness.cell.TestCellLauncher;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkKind;

/// Runs real cells, but a test decides what disturbed them, and each takes 10 s on its clock.
final class PlantingLauncher implements CellLauncher {
  final List<CellRequest> started = new ArrayList<>();
  private final CellLauncher real = new TestCellLauncher();
  private final BiFunction<CellResult, Long, CellResult> planting;

  /// `planting` gets a result without the machine's own disturbances, and the number of that cell's attempt, from 1.
  PlantingLauncher(BiFunction<CellResult, Long, CellResult> planting) {
    this.planting = planting;
  }

  List<String> ids() {
    return started.stream().map(CellRequest::id).toList();
  }

  @Override
  public RunningCell start(CellRequest request) throws IOException {
    started.add(request);
    RunningCell cell = real.start(request);
    return new RunningCell() {
      @Override
      public int run(Consumer<String> onProgress, Consumer<LiveFigures> onFigures)
          throws IOException, InterruptedException {
        int status = cell.run(onProgress, onFigures);
        plant(request);
        return status;
      }

      @Override
      public Optional<String> abortReason() {
        return cell.abortReason();
      }

      @Override
      public List<String> lastLines() {
        return cell.lastLines();
      }

      @Override
      public void stop() {
        cell.stop();
      }
    };
  }

  private void plant(CellRequest request) throws IOException {
    Path output = Path.of(request.output());
    CellResult result = CellResult.take(output, request.id());
    if (result != null) {
      List<Mark> marks = result.cell().marks().stream().filter(mark -> mark.kind() != MarkKind.DISTURBED).toList();
      CellResult quiet = new CellResult(result.cell().withMarks(marks), result.timeline());
      planting.apply(quiet, ids().stream().filter(request.id()::equals).count()).write(output, request.id());
    }
  }

  @Override
  public long nanos() {
    return TimeUnit.SECONDS.toNanos(10L * started.size());
  }

  @Override
  public boolean forks() {
    return real.forks();
  }

  @Override
  public Cooldown cooldown() {
    return real.cooldown();
  }

  @Override
  public boolean probesMachine() {
    return false;
  }
}
