package org.rumbench.workload;

import java.util.ArrayDeque;
import java.util.Objects;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/// Preserves the order of operations per key, like a fair read-write lock: reads of a key run concurrently, and a write
/// runs alone. A scan counts as a read of its start key. Allocates only until its pools have grown. One owner.
final class KeyOrder {
  private final Long2ObjectHashMap<KeyQueue> busy = new Long2ObjectHashMap<>();
  private final ArrayDeque<KeyQueue> spare = new ArrayDeque<>();
  private final ArrayDeque<Operation> released = new ArrayDeque<>();

  private static final class KeyQueue {
    private final ArrayDeque<Operation> held = new ArrayDeque<>();
    private int running;
    private boolean isWriting;

    boolean tryRun(Operation operation) {
      boolean isWrite = writes(operation);
      if (running > 0 && (isWriting || isWrite)) {
        return false;
      }
      running++;
      isWriting = isWrite;
      return true;
    }
  }

  /// True also while an update reads its record first.
  static boolean writes(Operation operation) {
    return operation.type != OperationType.READ && operation.type != OperationType.SCAN;
  }

  /// Whether the operation may be submitted now. If not, [#pollReleased] returns it later.
  boolean admit(Operation operation) {
    KeyQueue queue = busy.get(operation.keyNumber);
    if (queue == null) {
      queue = spare.isEmpty() ? new KeyQueue() : spare.removeLast();
      busy.put(operation.keyNumber, queue);
    }
    if (queue.held.isEmpty() && queue.tryRun(operation)) {
      return true;
    }
    queue.held.addLast(operation);
    return false;
  }

  /// Releases the operations that waited only for this one.
  void onEnded(Operation operation) {
    KeyQueue queue = Objects.requireNonNull(busy.get(operation.keyNumber));
    queue.running--;
    while (!queue.held.isEmpty() && queue.tryRun(queue.held.getFirst())) {
      released.addLast(queue.held.removeFirst());
    }
    if (queue.running == 0) {
      busy.remove(operation.keyNumber);
      spare.addLast(queue);
    }
  }

  @Nullable Operation pollReleased() {
    return released.pollFirst();
  }

  /// Forgets all operations, after the driver has abandoned them.
  void clear() {
    busy.clear();
    released.clear();
  }
}
