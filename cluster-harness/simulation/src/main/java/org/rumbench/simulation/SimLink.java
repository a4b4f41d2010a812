package org.rumbench.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Timer;
import org.rumbench.runtime.sim.SimRuntime;

/// One direction between two hosts: its random draws, the bandwidth in use, its state, and what waits because of that.
final class SimLink {
  /// What a link does with what is sent over it.
  enum State {
    /// Delivers it.
    OPEN,
    /// Holds it until the link opens.
    CLOGGED,
    /// Holds it too, but connections do not survive that for long.
    CUT
  }

  /// What a connection sent: frames, or its closing when `batch` is null.
  record Sent(SimConnection from, @Nullable SimBatch batch) {}

  private final SimRuntime runtime;
  private final RandomStream random;
  private final Queue<Sent> held = new ArrayDeque<>();
  private final List<Timer> breaks = new ArrayList<>();
  private final Queue<Sent> inTransit = new ArrayDeque<>();
  private final long latencyNanos;
  private LinkModel model;
  private State state = State.OPEN;
  private long busyUntilNanos;
  private long bookedNanos;

  SimLink(SimRuntime runtime, RandomStream random, LinkModel model, long latencyNanos) {
    this.latencyNanos = latencyNanos;
    this.runtime = runtime;
    this.random = random;
    this.model = model;
  }

  LinkModel model() {
    return model;
  }

  void setModel(LinkModel changed) {
    model = changed;
  }

  boolean isOpen() {
    return state == State.OPEN;
  }

  boolean isCut() {
    return state == State.CUT;
  }

  void setState(State changed) {
    state = changed;
    breaks.forEach(Timer::cancel);
    breaks.clear();
  }

  /// Adds something that happens unless the state changes first.
  void breakLater(Timer timer) {
    breaks.add(timer);
  }

  /// Passes `sent` on after the link's added latency, unless its connection is forgotten first.
  void delay(Sent sent, Consumer<Sent> next) {
    if (latencyNanos == 0) {
      next.accept(sent);
      return;
    }
    inTransit.add(sent);
    runtime.schedule(latencyNanos, "latency", () -> {
      if (inTransit.remove(sent)) {
        next.accept(sent);
      }
    });
  }

  void hold(Sent sent) {
    held.add(sent);
  }

  /// Removes and returns what waits, in the order in which it was sent.
  List<Sent> release() {
    List<Sent> all = List.copyOf(held);
    held.clear();
    return all;
  }

  /// Drops what a connection sent and the link still holds.
  void forget(SimConnection connection) {
    held.removeIf(sent -> sent.from().equals(connection));
    inTransit.removeIf(sent -> sent.from().equals(connection));
  }

  /// When something sent now would arrive; its bytes queue after those sent before.
  long drawArrivalNanos(int lengthBytes) {
    long nowNanos = runtime.nanos();
    long sendingNanos = (long) (lengthBytes * 1e9 / model.bytesPerSecond());
    bookedNanos += sendingNanos;
    busyUntilNanos = Math.max(nowNanos, busyUntilNanos) + sendingNanos;
    return busyUntilNanos + model.drawDelayNanos(random);
  }

  /// The time that it has spent sending so far, without that of the bytes that still queue.
  long busyNanos() {
    return bookedNanos - Math.max(0, busyUntilNanos - runtime.nanos());
  }
}
