package org.rumbench.storage.system;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Completion;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;
import org.rumbench.storage.fault.KilledDiskException;

/// Sits between a process and its disk in real time: it can kill the process, make it hang at its next call, or slow
/// down reads and writes. It outlives the process lives, each of which gets its own storage from [#over].
///
/// After [#kill] every call of that life throws [KilledDiskException], and its completions are never called;
/// what was handed over before stays. Any thread.
public final class FaultyDisk {
  /// Short waits take longer than they should, so the time that calls owe is added up until it reaches this.
  private static final long LEAST_PARK_NANOS = 1_000_000;

  private static final long MOST_PARK_NANOS = 10_000_000;

  private final Object gate = new Object();
  private final AtomicLong owedNanos = new AtomicLong();
  private volatile boolean isHeld;
  private volatile long slowness = 1;
  private volatile AtomicBoolean isDead = new AtomicBoolean(true);

  /// The storage of a new life.
  public Storage over(Storage storage) {
    AtomicBoolean dead = new AtomicBoolean();
    isDead = dead;
    return new Life(storage, dead);
  }

  /// Ends the current life.
  public void kill() {
    isDead.set(true);
  }

  /// Whether the latest life was killed.
  public boolean isKilled() {
    return isDead.get();
  }

  /// Makes calls wait from now on, or lets them continue.
  public void hold(boolean isOn) {
    synchronized (gate) {
      isHeld = isOn;
      gate.notifyAll();
    }
  }

  /// Makes reads and writes take `times` times as long; syncs, which do not block their caller, are not slowed down.
  public void setSlowness(long times) {
    slowness = times;
  }

  private void enter(AtomicBoolean dead) {
    if (isHeld) {
      awaitRelease();
    }
    if (dead.get()) {
      throw new KilledDiskException();
    }
  }

  private void awaitRelease() {
    boolean isInterrupted = false;
    synchronized (gate) {
      while (isHeld) {
        try {
          gate.wait();
        } catch (InterruptedException e) {
          isInterrupted = true;
        }
      }
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void leave(long sinceNanos) {
    long times = slowness;
    if (times > 1 && owedNanos.addAndGet((times - 1) * (System.nanoTime() - sinceNanos)) >= LEAST_PARK_NANOS) {
      long endNanos = System.nanoTime() + owedNanos.getAndSet(0);
      for (long left = endNanos - System.nanoTime(); left > 0 && slowness > 1 && !isDead.get();
          left = endNanos - System.nanoTime()) {
        LockSupport.parkNanos(Math.min(left, MOST_PARK_NANOS));
      }
    }
  }

  private final class Life extends ForwardingStorage {
    private final AtomicBoolean dead;

    Life(Storage storage, AtomicBoolean dead) {
      super(storage);
      this.dead = dead;
    }

    @Override
    public StorageFile create(String name, IoPurpose purpose) {
      enter(dead);
      return new LifeFile(storage.create(name, purpose), dead);
    }

    @Override
    public StorageFile open(String name, IoPurpose purpose) {
      enter(dead);
      return new LifeFile(storage.open(name, purpose), dead);
    }

    @Override
    public void publish(String from, String to) {
      enter(dead);
      storage.publish(from, to);
    }

    @Override
    public void remove(String name) {
      enter(dead);
      storage.remove(name);
    }

    @Override
    public void syncNames(Completion completion) {
      enter(dead);
      storage.syncNames(whileAlive(completion, dead));
    }

    @Override
    public Storage sub(String name) {
      return new Life(storage.sub(name), dead);
    }

    /// What an engine does there itself is neither killed, held nor slowed down.
    @Override
    public @Nullable String directory() {
      return storage.directory();
    }
  }

  private static Completion whileAlive(Completion completion, AtomicBoolean dead) {
    Completion below = new Completion();
    below.onDone(failure -> {
      if (!dead.get()) {
        if (failure == null) {
          completion.complete();
        } else {
          completion.fail(failure);
        }
      }
    });
    return below;
  }

  private final class LifeFile extends ForwardingFile {
    private final AtomicBoolean dead;

    LifeFile(StorageFile file, AtomicBoolean dead) {
      super(file);
      this.dead = dead;
    }

    @Override
    public long append(DirectBuffer source, int offset, int lengthBytes) {
      enter(dead);
      long sinceNanos = System.nanoTime();
      long start = file.append(source, offset, lengthBytes);
      leave(sinceNanos);
      return start;
    }

    @Override
    public void read(long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes, IoPurpose purpose) {
      enter(dead);
      long sinceNanos = System.nanoTime();
      file.read(offsetBytes, target, targetOffset, lengthBytes, purpose);
      leave(sinceNanos);
    }

    @Override
    public void reserve(long lengthBytes) {
      enter(dead);
      file.reserve(lengthBytes);
    }

    @Override
    public void sync(Completion completion) {
      enter(dead);
      file.sync(whileAlive(completion, dead));
    }

    @Override
    public void truncate(long lengthBytes) {
      enter(dead);
      file.truncate(lengthBytes);
    }

    @Override
    public void seal() {
      enter(dead);
      file.seal();
    }
  }
}
