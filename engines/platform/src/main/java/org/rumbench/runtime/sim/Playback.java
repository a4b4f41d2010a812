package org.rumbench.runtime.sim;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Plays the steps that a task recorded, in virtual time, after the task's code has returned.
///
/// A task's code runs at one instant. If it booked a device during the call, a long slice would take the device's
/// future from requests that arrive meanwhile. During playback its loop or worker stays busy and its outbox is held.
final class Playback {
  sealed interface Action {}

  /// Happens even if the owner dies first, because the task's code has already made the change that it accounts for.
  record Effect(Runnable effect) implements Action {}

  /// Blocks until the callback that it is given runs.
  record Wait(Consumer<Runnable> begin) implements Action {}

  /// More code of the same task, which may record further steps.
  record Continuation(Runnable code) implements Action {}

  /// Is told the time. It causes no event, so that observing a run does not change it.
  record Timestamp(LongConsumer observer) implements Action {}

  /// An action, and the CPU time between the previous one and it.
  record Entry(long cpuNanos, Action action) {}

  private final SimRuntime runtime;
  private final SimProcess process;
  private final LongConsumer onEnd;
  private final ArrayDeque<Entry> entries = new ArrayDeque<>(4);
  private final List<SimEmission> outbox = new ArrayList<>();
  private final Runnable resume = this::resume;
  private boolean isCpuSpent;
  private boolean isPlaying;
  private boolean isBlocked;

  Playback(SimRuntime runtime, SimProcess process, LongConsumer onEnd) {
    this.runtime = runtime;
    this.process = process;
    this.onEnd = onEnd;
  }

  /// Takes what the task's code has just recorded and sent. Its steps precede those that remain.
  void take(List<Entry> recorded, List<SimEmission> sent) {
    for (int i = recorded.size() - 1; i >= 0; i--) {
      entries.addFirst(recorded.get(i));
    }
    outbox.addAll(sent);
  }

  void resume() {
    isBlocked = false;
    if (isPlaying) {
      return; // A wait ended at once; the loop below continues.
    }
    isPlaying = true;
    while (!isBlocked) {
      if (!process.isAlive()) {
        abandon();
        return;
      }
      if (process.pausedUntilNanos() > runtime.nanos()) {
        blockUntil(process.pausedUntilNanos());
      } else if (entries.isEmpty()) {
        onEnd.accept(runtime.finish(process, 0, outbox));
        return;
      } else {
        playNext();
      }
    }
    isPlaying = false;
  }

  private void playNext() {
    Entry entry = entries.getFirst();
    if (entry.cpuNanos > 0 && !isCpuSpent && !(entry.action instanceof Timestamp)) {
      isCpuSpent = true;
      blockUntil(process.compute(runtime.nanos(), entry.cpuNanos));
      return;
    }
    isCpuSpent = false;
    switch (entries.removeFirst().action) {
      case Effect(Runnable effect) -> effect.run();
      case Timestamp(LongConsumer observer) -> observer.accept(runtime.nanos() + entry.cpuNanos);
      case Continuation(Runnable code) -> runtime.reenter(process, code, this);
      case Wait(Consumer<Runnable> begin) -> {
        isBlocked = true;
        begin.accept(resume);
      }
    }
  }

  private void blockUntil(long nanos) {
    isBlocked = true;
    runtime.at(nanos, resume);
  }

  private void abandon() {
    for (Entry entry : entries) {
      if (entry.action instanceof Effect(Runnable effect)) {
        effect.run();
      }
    }
  }
}
