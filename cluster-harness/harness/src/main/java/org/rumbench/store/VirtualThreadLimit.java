package org.rumbench.store;

import java.util.concurrent.Semaphore;

/// Bounds the virtual threads that are inside a call, where each holds buffers; the others wait without any. Platform
/// threads pass freely, since their number is their owner's choice of load.
final class VirtualThreadLimit {
  private static final int MAX_CALLS = 64;

  private final Semaphore permits = new Semaphore(MAX_CALLS, true);

  void enter() {
    if (Thread.currentThread().isVirtual()) {
      permits.acquireUninterruptibly();
    }
  }

  void leave() {
    if (Thread.currentThread().isVirtual()) {
      permits.release();
    }
  }

  /// Runs `action` while no virtual thread is inside a call.
  void excluding(Runnable action) {
    permits.acquireUninterruptibly(MAX_CALLS);
    try {
      action.run();
    } finally {
      permits.release(MAX_CALLS);
    }
  }
}
