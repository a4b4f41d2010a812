package org.rumbench.simulation.scenario;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.rumbench.analysis.history.Operation;
import org.rumbench.analysis.history.Span;
import org.rumbench.analysis.history.Violation;
import org.rumbench.cluster.version.Dot;
import org.rumbench.cluster.version.VectorClock;

/// What clients may expect of keys that can have siblings, whatever the clocks say:
///
/// 1. a read shows every acknowledged write before it, or a successor: a write whose client had seen it, or had seen
///    another successor;
/// 2. a read shows no write that an acknowledged one before it has replaced; with plain vector clocks a put does not
///    always replace what its client has seen, but what a read of all replicas shows to be replaced does not return.
///
/// Both hold for reads whose quorum has a replica in common with that of the write. The only exception to the second
/// is a retried write that became several events: it may return under dots that had not been seen when it was replaced.
/// And an unacknowledged write may have a single copy, so what only it has replaced returns if that disk is lost.
final class SiblingCheck {
  /// A put or delete.
  ///
  /// @param operation what its client knows of it
  /// @param name      how reads name it
  /// @param seen      names and dots of the siblings that its client had read, and so replaces
  record Write(Operation operation, String name, Map<String, List<Dot>> seen) {}

  /// A get, with the names and dots of all siblings that it returned, and its causal context.
  record Read(Operation operation, Map<String, List<Dot>> siblings, VectorClock context) {}

  private record OfKey(List<Write> writes, List<Read> reads) {}

  private final int replicas;
  private final boolean isReplacingAlways;
  private final Map<String, OfKey> byKey = new TreeMap<>();
  private final List<Violation> violations = new ArrayList<>();
  private final Set<String> excusedReturns = new HashSet<>();
  private List<Span> diskLosses = List.of();

  /// A check without operations. `isReplacingAlways`: whether a put replaces all that its client has seen.
  SiblingCheck(int replicas, boolean isReplacingAlways) {
    this.replicas = replicas;
    this.isReplacingAlways = isReplacingAlways;
  }

  private OfKey key(Operation operation) {
    return byKey.computeIfAbsent(operation.key(), _ -> new OfKey(new ArrayList<>(), new ArrayList<>()));
  }

  void wrote(Write write) {
    if (write.operation.fate() != Operation.Fate.FAILED) {
      key(write.operation).writes.add(write);
    }
  }

  void read(Read read) {
    if (read.operation.isDone()) {
      key(read.operation).reads.add(read);
    }
  }

  /// During each span, a node lost its data.
  void lostDisks(List<Span> spans) {
    diskLosses = List.copyOf(spans);
  }

  /// What was broken by reads that began at `fromNanos` or later; each write is reported once.
  List<Violation> violations(long fromNanos) {
    byKey.values().forEach(key -> check(key, fromNanos));
    return violations;
  }

  private void check(OfKey key, long fromNanos) {
    Map<String, List<Write>> replacers = new HashMap<>();
    key.writes.forEach(
        write -> write.seen.forEach((name, _) -> replacers.computeIfAbsent(name, _ -> new ArrayList<>()).add(write)));
    Map<String, Write> byName = new HashMap<>();
    key.writes.forEach(write -> byName.put(write.name, write));
    Set<String> reported = new HashSet<>();
    for (Read read : key.reads) {
      if (read.operation.beginNanos() < fromNanos) {
        continue;
      }
      Set<String> replaced = predecessors(key, read, byName);
      for (Write write : key.writes) {
        Violation broken =
            read.siblings.containsKey(write.name) ? returned(key, read, write, replacers) : lost(read, write, replaced);
        if (broken != null && reported.add(write.name)) {
          violations.add(broken);
        }
      }
    }
  }

  private boolean mustShow(Read read, Write write) {
    return write.operation.isDone() && write.operation.isBefore(read.operation)
        && write.operation.meets(read.operation, replicas);
  }

  /// The writes of which a read shows a successor. A delete whose client never learned its version has no name, so it
  /// may be any unknown sibling.
  private static Set<String> predecessors(OfKey key, Read read, Map<String, Write> byName) {
    Set<String> found = new HashSet<>();
    ArrayDeque<String> pending = new ArrayDeque<>(read.siblings.keySet());
    while (!pending.isEmpty()) {
      Write named = byName.get(pending.remove());
      List<Write> candidates = named != null ? List.of(named) : key.writes.stream()
          .filter(write -> write.operation.kind() == Operation.Kind.DELETE && write.operation.version() == 0).toList();
      for (Write write : candidates) {
        for (String name : write.seen.keySet()) {
          if (found.add(name)) {
            pending.add(name);
          }
        }
      }
    }
    return found;
  }

  private @Nullable Violation lost(Read read, Write write, Set<String> replaced) {
    return replaced.contains(write.name) || !mustShow(read, write) ? null : new Violation(
        "loss",
        read.operation.key() + " does not show " + write.name + ", which was acknowledged and which nobody replaced",
        List.of(write.operation, read.operation));
  }

  private @Nullable Violation returned(
      OfKey key, Read read, Write write, Map<String, List<Write>> replacers) {
    for (Write by : replacers.getOrDefault(write.name, List.of())) {
      if (isReplacingAlways && mustShow(read, by)
          && !isRetry(read, write, by.seen.getOrDefault(write.name, List.of())::contains)) {
        return new Violation(
            "return", read.operation.key() + " shows " + write.name + ", which " + by.name + " had replaced",
            List.of(write.operation, by.operation, read.operation));
      }
    }
    if (read.operation.quorum() < replicas) {
      return null;
    }
    for (Read earlier : key.reads) {
      if (earlier.operation.quorum() == replicas && earlier.operation.isBefore(read.operation)
          && !earlier.siblings.containsKey(write.name) && mustShow(earlier, write)
          && !mayHaveLostReplacer(earlier, read, write, replacers)
          && !isRetry(read, write, earlier.context::hasSeen)) {
        return new Violation("return", read.operation.key() + " shows " + write.name + " again, which was gone",
            List.of(write.operation, earlier.operation, read.operation));
      }
    }
    return null;
  }

  /// Whether a disk was lost between two reads, before which a write had successors, but no acknowledged one.
  private boolean mayHaveLostReplacer(Read earlier, Read read, Write write, Map<String, List<Write>> replacers) {
    if (diskLosses.stream().noneMatch(loss -> loss.overlaps(earlier.operation.beginNanos(), read.operation.endNanos()))) {
      return false;
    }
    Set<Write> successors = new HashSet<>();
    ArrayDeque<Write> pending = new ArrayDeque<>(List.of(write));
    while (!pending.isEmpty()) {
      replacers.getOrDefault(pending.remove().name, List.of()).stream().filter(successors::add).forEach(pending::add);
    }
    return successors.stream().anyMatch(by -> !by.operation.isDone() && by.operation.beginNanos() < earlier.operation.endNanos())
        && successors.stream().noneMatch(by -> mustShow(read, by));
  }

  /// Whether a read shows only other events of a write than those that were replaced.
  private boolean isRetry(Read read, Write write, Predicate<Dot> isReplaced) {
    boolean isRetry = read.siblings.getOrDefault(write.name, List.of()).stream().noneMatch(isReplaced);
    if (isRetry) {
      excusedReturns.add(write.name);
    }
    return isRetry;
  }

  /// How many retried writes [#violations] allowed to return.
  int excusedReturns() {
    return excusedReturns.size();
  }
}
