package org.rumbench.harness.targets;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineListener;
import org.rumbench.result.Compaction;
import org.rumbench.result.EventKind;

/// Combines the begin and end events of engines into pieces of work. Any thread.
///
/// If equal pieces overlap on one node, their times may be swapped, but not their number and sum. The events of a stall
/// come from different threads and in any order, so only its end is used.
public final class EventLog {
  /// A piece of work; times are in nanoseconds on the engines' clock.
  public record Piece(
      EventKind kind, String node, long beginNanos, long endNanos, long readBytes, long writtenBytes,
      @Nullable Compaction compaction) {}

  private record Begin(long atNanos, long inputBytes) {}

  private static final String MERGE = "merge";

  private final List<Piece> pieces = new ArrayList<>();
  private final Map<String, Deque<Begin>> begun = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private final CompletableFuture<String> firstFailure = new CompletableFuture<>();
  private @Nullable EventSpill spill;
  private long maxInMemory = Long.MAX_VALUE;

  /// From now on it keeps at most `limit` pieces in memory, and further ones in `overflow`.
  public synchronized void spillTo(EventSpill overflow, long limit) {
    spill = overflow;
    maxInMemory = limit;
  }

  /// The listener to open the engine of `node` with.
  public EngineListener listener(String node) {
    return event -> on(node, event);
  }

  /// A new life of `node` begins: what an earlier one had begun never ended.
  synchronized void newLife(String node) {
    begun.keySet().removeIf(key -> key.endsWith(" " + node));
  }

  private synchronized void on(String node, EngineEvent event) {
    switch (event) {
      case EngineEvent.FlushBegan began -> begin(EventKind.FLUSH, node, began.atNanos(), began.inputBytes());
      case EngineEvent.FlushEnded ended ->
          end(EventKind.FLUSH, node, ended.atNanos(), ended.outputBytes(), null);
      case EngineEvent.CompactionBegan began ->
          begun(EventKind.COMPACTION, began.fromLevel(), node)
              .addLast(new Begin(began.atNanos(), began.inputBytes()));
      case EngineEvent.CompactionEnded ended ->
          end(EventKind.COMPACTION, node, ended.atNanos(), ended.outputBytes(),
              new Compaction(ended.action().name().toLowerCase(Locale.ROOT), ended.fromLevel(), ended.toLevel(),
                  ended.inputBytes(), ended.reason()));
      case EngineEvent.MergeBegan began -> begin(EventKind.MERGE, node, began.atNanos(), began.inputBytes());
      case EngineEvent.MergeEnded ended ->
          end(EventKind.MERGE, node, ended.atNanos(), ended.outputBytes(),
              new Compaction(MERGE, null, null, ended.inputBytes(), ended.reason()));
      case EngineEvent.CollectionBegan began ->
          begin(EventKind.COLLECTION, node, began.atNanos(), began.inputBytes());
      case EngineEvent.CollectionEnded ended ->
          end(EventKind.COLLECTION, node, ended.atNanos(), ended.rewrittenBytes(),
              new Compaction(MERGE, null, null, ended.inputBytes(), ended.reason()));
      case EngineEvent.StallEnded ended ->
          add(new Piece(EventKind.STALL, node, ended.atNanos() - ended.stalledNanos(), ended.atNanos(), 0, 0, null));
      case EngineEvent.StallBegan _, EngineEvent.ComponentChanged _ -> {
        // The ends of stalls, flushes and compactions report these.
      }
      case EngineEvent.Failed failed -> addFailure(node + ": " + failed.message());
    }
  }

  private void addFailure(String reason) {
    failures.add(reason);
    firstFailure.complete(reason);
  }

  private void begin(EventKind kind, String node, long atNanos, long inputBytes) {
    begun(kind, null, node).addLast(new Begin(atNanos, inputBytes));
  }

  private Deque<Begin> begun(EventKind kind, @Nullable Integer fromLevel, String node) {
    return begun.computeIfAbsent(kind + " " + fromLevel + " " + node, key -> new ArrayDeque<>());
  }

  private void end(EventKind kind, String node, long atNanos, long writtenBytes, @Nullable Compaction compaction) {
    Deque<Begin> open = begun(kind, compaction == null ? null : compaction.fromLevel(), node);
    Begin begin = kind == EventKind.COMPACTION && compaction != null
        ? takeBegin(open, compaction.inputBytes())
        : open.pollFirst();
    long beginNanos = begin == null ? atNanos : begin.atNanos();
    long readBytes = compaction != null && compaction.action().equals(MERGE) ? compaction.inputBytes() : 0;
    add(new Piece(kind, node, beginNanos, atNanos, readBytes, writtenBytes, compaction));
  }

  /// The newest begin with these inputs, or else the oldest of all. A compaction that found no room has left its begin,
  /// and the engine goes on.
  private static @Nullable Begin takeBegin(Deque<Begin> open, long inputBytes) {
    for (Begin begin : open.reversed()) {
      if (begin.inputBytes() == inputBytes) {
        open.removeLastOccurrence(begin);
        return begin;
      }
    }
    return open.pollFirst();
  }

  private void add(Piece piece) {
    if (spill != null && pieces.size() >= maxInMemory) {
      spill.add(piece);
    } else {
      pieces.add(piece);
    }
  }

  /// Moves out what has ended or failed so far, for the log of another process.
  public synchronized void drainTo(List<Piece> ended, List<String> failed) {
    ended.addAll(pieces);
    failed.addAll(failures);
    pieces.clear();
    failures.clear();
  }

  /// Adds what was drained from the log of another process.
  public synchronized void addAll(List<Piece> ended, List<String> failed) {
    ended.forEach(this::add);
    failed.forEach(this::addFailure);
  }

  /// Pieces that have ended and were not spilled, those of each node in order of their ends.
  public synchronized List<Piece> pieces() {
    return List.copyOf(pieces);
  }

  /// Gives `action` the reason of the first engine that stops, or has stopped. It may run under that engine's locks, so
  /// it must not block.
  public void onFirstFailure(Consumer<String> action) {
    var _ = firstFailure.thenAccept(action);
  }

  /// Throws [IllegalStateException] if an engine has stopped, for a wait that it would never let end.
  public void throwIfFailed() {
    if (firstFailure.isDone()) {
      throw new IllegalStateException(firstFailure.join());
    }
  }

  /// What engines reported as failed.
  public synchronized List<String> failures() {
    return List.copyOf(failures);
  }
}
