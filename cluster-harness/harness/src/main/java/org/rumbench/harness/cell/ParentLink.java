package org.rumbench.harness.cell;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.rumbench.harness.machine.StopSignals;

/// How the process of a cell that takes turns waits for its next one. [#onToken] from any thread.
final class ParentLink {
  /// The parent sends a token before it continues a cell. Anybody else's SIGCONT, such as that of `fg`, has none.
  private static final long TOKEN_MILLIS = 200;

  private final BlockingQueue<TurnToken> tokens = new LinkedBlockingQueue<>();

  void onToken(TurnToken token) {
    tokens.add(token);
  }

  /// Reports to the parent, and stops this whole process until it has a token.
  TurnToken awaitTurn(TurnReport report) {
    if (!tokens.contains(TurnToken.END)) {
      System.out.println(CellMain.TURN + report.encode());
    }
    TurnToken token = tokens.poll();
    try {
      while (token == null) {
        StopSignals.stopThisProcess();
        token = tokens.poll(TOKEN_MILLIS, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted while waiting for a turn", e);
    }
    return token;
  }
}
