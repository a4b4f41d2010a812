package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineListener;

/// The finished background work of one node's engine, across restarts, as lines of text.
final class EngineHistory implements EngineListener {
  private final List<String> lines = new ArrayList<>();
  private final List<String> decisions = new ArrayList<>();
  private String failure = "";

  @Override
  public void onEvent(EngineEvent event) {
    switch (event) {
      case EngineEvent.FlushEnded ended -> lines.add("flush, " + Plain.bytes(ended.outputBytes()));
      case EngineEvent.CompactionEnded ended -> decided(Plain.words(ended.action())
          + (ended.fromLevel() == ended.toLevel() ? " in L" : " L" + ended.fromLevel() + " to L") + ended.toLevel(),
          ended.inputBytes(), ended.outputBytes(), ended.reason());
      case EngineEvent.MergeEnded ended -> decided("merge", ended.inputBytes(), ended.outputBytes(), ended.reason());
      case EngineEvent.CollectionEnded ended ->
          decided("value-log GC", ended.inputBytes(), ended.rewrittenBytes(), ended.reason());
      case EngineEvent.Failed failed -> failure = failed.message();
      default -> {}
    }
  }

  private void decided(String what, long inputBytes, long writtenBytes, String reason) {
    String line = what + ", " + Plain.bytes(inputBytes) + " in, " + Plain.bytes(writtenBytes) + " written"
        + (reason.isEmpty() ? "" : ": " + reason);
    lines.add(line);
    decisions.add(line);
  }

  /// The engine is opened again.
  void onRestart() {
    failure = "";
  }

  /// Why the engine refuses writes; empty if it does not.
  String failure() {
    return failure;
  }

  /// All work, oldest first.
  List<String> lines() {
    return List.copyOf(lines);
  }

  /// All but the flushes.
  List<String> decisions() {
    return List.copyOf(decisions);
  }
}
