package org.rumbench.cluster.flight;

import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.rumbench.runtime.Environment;
import org.rumbench.runtime.Invariant;

/// Requests in flight: found by id in O(1), woken on their way if wanted, and expired at their deadline. One owner: an
/// event loop.
///
/// An id is a slot number and a sequence number, so an answer to a request that has ended finds nothing. A request
/// waits either for its wake-up or for its deadline, in one of two sorted lists; since nearly all requests have the
/// same time limits, a new one goes straight to the end of its list. One timer runs for the whole table, and none while
/// it is empty.
public final class FlightTable<T extends InFlight> {
  /// Called for requests whose time has come.
  ///
  /// @param <T> the requests
  public interface Listener<T> {
    /// It is time to wake the request. The listener may end it, or have it woken again.
    void onWake(T request);

    /// The request's deadline has passed; the listener must end it.
    void onExpired(T request);
  }

  private static final int SLOT_BITS = 20;
  private static final int SLOT_MASK = (1 << SLOT_BITS) - 1;
  /// The slack of a table whose times are long.
  public static final long DEFAULT_SLACK_NANOS = 1_000_000;

  private final Environment environment;
  private final int maxInFlight;
  private final long slackNanos;
  private final Listener<T> listener;
  private final TimeList wakes = new TimeList();
  private final TimeList deadlines = new TimeList();
  private @Nullable Object[] slots = new @Nullable Object[64];
  private int[] freeSlots = new int[64];
  private int freeCount;
  private int usedSlots;
  private int size;
  private long sequence;
  private boolean isTimerSet;
  private boolean isStopped;
  private long timerNanos;

  /// A table for at most `maxInFlight` requests.
  public FlightTable(Environment environment, int maxInFlight, Listener<T> listener) {
    this(environment, maxInFlight, DEFAULT_SLACK_NANOS, listener);
  }

  /// The same with another slack: times this close together share a timer, which is as much too late.
  public FlightTable(Environment environment, int maxInFlight, long slackNanos, Listener<T> listener) {
    Invariant.check(maxInFlight <= SLOT_MASK + 1, "slots fit the id", maxInFlight, SLOT_MASK + 1L);
    this.environment = environment;
    this.maxInFlight = maxInFlight;
    this.slackNanos = slackNanos;
    this.listener = listener;
  }

  /// The slot of a request id: a small index that no other request in flight has.
  public static int slotOf(long id) {
    return (int) id & SLOT_MASK;
  }

  /// Requests in flight.
  public int size() {
    return size;
  }

  /// Whether there is no room for another request.
  public boolean isFull() {
    return size >= maxInFlight;
  }

  /// Puts a request in flight; the caller has checked [#isFull]. It is woken after `wakeNanos`, unless that is 0 or not
  /// before its deadline.
  public void begin(T request, long wakeNanos, long timeoutNanos) {
    int slot;
    if (freeCount > 0) {
      slot = freeSlots[--freeCount];
    } else {
      slot = usedSlots++;
      if (slot == slots.length) {
        slots = Arrays.copyOf(slots, 2 * slot);
        freeSlots = Arrays.copyOf(freeSlots, 2 * slot);
      }
    }
    slots[slot] = request;
    size++;
    sequence++;
    long now = environment.clock().nanos();
    request.set(sequence << SLOT_BITS | slot, now, now + timeoutNanos);
    link(request, wakeNanos == 0 ? timeoutNanos : wakeNanos, now);
    setTimer(now);
  }

  /// Has a request in flight woken (again) after `wakeNanos`, unless its deadline comes first.
  public void wakeAfter(T request, long wakeNanos) {
    list(request).remove(request);
    long now = environment.clock().nanos();
    link(request, wakeNanos, now);
    setTimer(now);
  }

  /// How long a request has been in flight.
  public long ageNanos(T request) {
    return environment.clock().nanos() - request.beginNanos();
  }

  /// The time left until a request's deadline.
  public long remainingNanos(T request) {
    return request.deadlineNanos() - environment.clock().nanos();
  }

  private void link(InFlight request, long wakeNanos, long now) {
    request.isToWake = now + wakeNanos - request.deadlineNanos() < 0;
    request.dueNanos = request.isToWake ? now + wakeNanos : request.deadlineNanos();
    list(request).add(request);
  }

  private TimeList list(InFlight request) {
    return request.isToWake ? wakes : deadlines;
  }

  /// The request with the given id; null if it has ended or never existed.
  @SuppressWarnings("unchecked")
  public @Nullable T find(long id) {
    int slot = slotOf(id);
    if (slot >= usedSlots) {
      return null;
    }
    T request = (T) slots[slot];
    return request != null && request.id() == id ? request : null;
  }

  /// Removes a request from the table.
  public void end(T request) {
    int slot = slotOf(request.id());
    Invariant.check(request.equals(slots[slot]), "a request that ends is in flight");
    slots[slot] = null;
    freeSlots[freeCount++] = slot;
    size--;
    list(request).remove(request);
    request.set(0, 0, 0);
  }

  /// Calls `action` for each request in flight now; it may end any of them and begin others.
  @SuppressWarnings("unchecked")
  public void forEach(Consumer<T> action) {
    long[] ids = new long[size];
    int count = 0;
    for (int slot = 0; slot < usedSlots; slot++) {
      if (slots[slot] instanceof InFlight request) {
        ids[count++] = request.id();
      }
    }
    // In the order in which they began, which is that of their ids.
    Arrays.sort(ids, 0, count);
    for (int i = 0; i < count; i++) {
      T request = find(ids[i]);
      if (request != null) {
        action.accept(request);
      }
    }
  }

  private void setTimer(long now) {
    long dueNanos = firstDueNanos(now);
    if (size == 0 || (isTimerSet && timerNanos - dueNanos <= slackNanos)) {
      return;
    }
    isTimerSet = true;
    timerNanos = dueNanos + slackNanos;
    long setFor = timerNanos;
    environment.scheduler().schedule(Math.max(0, timerNanos - now), () -> onTimer(setFor));
  }

  private long firstDueNanos(long now) {
    InFlight wake = wakes.first();
    InFlight deadline = deadlines.first();
    long untilWake = wake == null ? Long.MAX_VALUE : wake.dueNanos - now;
    long untilDeadline = deadline == null ? Long.MAX_VALUE : deadline.dueNanos - now;
    return now + Math.min(untilWake, untilDeadline);
  }

  /// The owner is gone: no more requests are woken or expire.
  public void stop() {
    isStopped = true;
  }

  @SuppressWarnings("unchecked")
  private void onTimer(long setFor) {
    if (isStopped) {
      return;
    }
    if (isTimerSet && setFor == timerNanos) {
      isTimerSet = false;
    }
    long now = environment.clock().nanos();
    for (InFlight head = wakes.first(); head != null && head.dueNanos - now <= 0; head = wakes.first()) {
      // Moved first, so that it waits for its deadline whatever the listener does.
      wakes.remove(head);
      head.isToWake = false;
      head.dueNanos = head.deadlineNanos();
      deadlines.add(head);
      listener.onWake((T) head);
    }
    for (InFlight head = deadlines.first(); head != null && head.dueNanos - now <= 0; head = deadlines.first()) {
      long id = head.id();
      listener.onExpired((T) head);
      Invariant.check(head.id() != id, "an expired request was ended");
    }
    setTimer(now);
  }

  /// Gives a request a new id and keeps its deadline, so that answers to what it has sent so far find nothing.
  public void restart(T request, long wakeNanos) {
    long remainingNanos = remainingNanos(request);
    end(request);
    begin(request, wakeNanos, remainingNanos);
  }
}
