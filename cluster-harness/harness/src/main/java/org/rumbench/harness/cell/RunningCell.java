package org.rumbench.harness.cell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// A cell that a [CellLauncher] has started, as the run sees it. One owner; [#stop] from any thread.
public interface RunningCell {
  /// Passes on each line of progress and the live figures until the cell ends, and returns its exit status.
  int run(Consumer<String> onProgress, Consumer<LiveFigures> onFigures) throws IOException, InterruptedException;

  /// Why its [CellWatchdog] aborted it, in one line; empty if that did not happen.
  Optional<String> abortReason();

  /// The last lines of output that were not progress: they show why it died.
  List<String> lastLines();

  /// Asks it to end with what it has measured so far, and kills it if it does not.
  void stop();
}
