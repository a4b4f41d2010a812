package org.rumbench.cluster.version;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rumbench.runtime.RandomStream;
import org.rumbench.runtime.Seeds;

/// Clocks against a model that keeps whole sets of writes: replicas write, merge and are read in orders drawn by seed.
/// Some writes are sent again to other replicas, which make events of them too.
@Tag("deep")
class CausalHistoryTest {
  private static final int REPLICAS = 4;
  private static final int STEPS = 60;

  /// Every write that somebody has seen, and which of them are replaced.
  private record History(Set<Integer> seen, Set<Integer> replaced) {
    static final History NONE = new History(Set.of(), Set.of());

    History merge(History other) {
      return new History(union(seen, other.seen), union(replaced, other.replaced));
    }

    /// A put replaces what its client has seen; with plain clocks nothing that the replica has, unless the client has
    /// seen all of that. One that the replica has seen before changes nothing.
    History put(VersionMode mode, int event, Set<Integer> context) {
      if (seen.contains(event)) {
        return this;
      }
      Set<Integer> gone = new HashSet<>(context);
      if (mode == VersionMode.VECTOR_CLOCKS && !context.containsAll(seen)) {
        gone.removeAll(seen);
      }
      return new History(union(union(seen, context), Set.of(event)), union(replaced, gone));
    }

    Set<String> left() {
      Set<String> left = new TreeSet<>();
      seen.stream().filter(event -> !replaced.contains(event)).forEach(event -> left.add("event " + event));
      return left;
    }

    private static Set<Integer> union(Set<Integer> one, Set<Integer> other) {
      Set<Integer> union = new HashSet<>(one);
      union.addAll(other);
      return union;
    }
  }

  /// What a replica holds, or a client has read, and the same in the model.
  private record Pair(DottedVersions state, History history) {
    Pair merge(Pair other) {
      return new Pair(state.merge(other.state), history.merge(other.history));
    }
  }

  /// A put as its client sends it, perhaps several times.
  private record Put(int event, Sibling written, Pair context) {}

  /// Draws a history and returns every state that it went through. One put in `resent` is sent again, none if that is
  /// 0. Between two steps `stepMillis` pass.
  private static List<Pair> draw(VersionMode mode, RandomStream random, int resent, long stepMillis) {
    Pair none = new Pair(DottedVersions.NONE, History.NONE);
    List<Pair> replicas = new ArrayList<>(Collections.nCopies(REPLICAS, none));
    List<Pair> met = new ArrayList<>(List.of(none));
    List<Put> puts = new ArrayList<>();
    for (int event = 0; event < STEPS; event++) {
      int replica = random.nextInt(REPLICAS);
      Pair there = replicas.get(replica);
      Pair after;
      if (random.nextInt(3) == 0) {
        after = there.merge(replicas.get(random.nextInt(REPLICAS)));
      } else {
        boolean isAgain = resent > 0 && !puts.isEmpty() && random.nextInt(resent) == 0;
        Put put = isAgain
            ? puts.get(random.nextInt(puts.size()))
            : put(event, met, random, event * stepMillis);
        puts.add(put);
        after = new Pair(
            there.state.put(mode, new Actor(replica, 1), put.context.state.context(), put.written),
            there.history.put(mode, put.event, put.context.history.seen));
      }
      replicas.set(replica, after);
      met.add(after);
    }
    return met;
  }

  /// The client has read lately, or long ago, or has merged two reads.
  private static Put put(int event, List<Pair> met, RandomStream random, long millis) {
    Pair read = met.get(Math.max(0, met.size() - 1 - random.nextInt(random.nextBoolean() ? 4 : met.size())));
    Pair context = random.nextInt(4) == 0 ? read.merge(met.getLast()) : read;
    long version = (millis << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS)) + 1 + random.nextInt(1_000);
    return new Put(
        event, Sibling.put(version, event, new UnsafeBuffer(("event " + event).getBytes(StandardCharsets.UTF_8))),
        context);
  }

  private static void forEachHistory(int seeds, int resent, long stepMillis, BiConsumer<String, List<Pair>> check) {
    for (VersionMode mode : List.of(VersionMode.VECTOR_CLOCKS, VersionMode.DOTTED_VERSION_VECTORS)) {
      Seeds.of(seeds).forEach(seed ->
          check.accept(mode.text() + ", seed " + seed, draw(mode, new RandomStream(seed), resent, stepMillis)));
    }
  }

  private static Set<String> values(DottedVersions state) {
    Set<String> values = new TreeSet<>();
    state.siblings().forEach(sibling -> values.add(sibling.text()));
    return values;
  }

  @Test
  void siblingsAreTheWritesThatNothingReplaced() {
    forEachHistory(200, 0, 0, (name, met) -> {
      for (Pair pair : met) {
        assertThat(values(pair.state)).as(name).isEqualTo(pair.history.left());
      }
    });
  }

  /// A node begins a new life every few hours, and each replica meets another one every day: so clocks are pruned, but
  /// no replacement is forgotten, and who has met everybody has the same clock as everybody.
  @Test
  void prunedClocksForgetNoReplacement() {
    Seeds.of(8).forEach(seed -> {
      RandomStream random = new RandomStream(seed);
      List<Pair> replicas = new ArrayList<>(Collections.nCopies(REPLICAS, new Pair(DottedVersions.NONE, History.NONE)));
      for (int hour = 1; hour <= 400; hour++) {
        int replica = random.nextInt(REPLICAS);
        Pair there = replicas.get(replica);
        Pair read = there.merge(replicas.get(random.nextInt(REPLICAS)));
        Sibling written = Sibling.put(
            (hour * 3_600_000L) << (HybridTime.TAG_BITS + HybridTime.COUNTER_BITS), 0,
            new UnsafeBuffer(("event " + hour).getBytes(StandardCharsets.UTF_8)));
        replicas.set(replica, new Pair(
            there.state.put(
                VersionMode.DOTTED_VERSION_VECTORS, new Actor(replica, 1 + hour / 5), read.state.context(), written),
            there.history.put(VersionMode.DOTTED_VERSION_VECTORS, hour, read.history.seen)));
        if (hour % 12 == 0) {
          Pair all = replicas.stream().reduce(Pair::merge).orElseThrow();
          assertThat(values(all.state)).as("seed %d, hour %d", seed, hour).isEqualTo(all.history.left());
          for (int i = 0; i < REPLICAS; i++) {
            Pair met = replicas.get(i).merge(all);
            assertThat(met.state).as("seed %d, hour %d", seed, hour).isEqualTo(all.state);
            replicas.set(i, met);
          }
        }
      }
      assertThat(replicas.getFirst().state.clock().floor()).as("seed %d", seed).isPositive();
    });
  }

  @Test
  void clocksDescendAsSetsOfEventsDo() {
    forEachHistory(20, 0, 0, (name, met) -> {
      for (Pair one : met) {
        for (Pair other : met) {
          assertThat(one.state.clock().descends(other.state.clock()))
              .as(name)
              .isEqualTo(one.history.seen.containsAll(other.history.seen));
        }
      }
    });
  }

  /// Within a moment, a minute, and days.
  @ParameterizedTest
  @ValueSource(longs = {0, 1_000, 3_600_000})
  void mergingIsCommutativeAssociativeAndIdempotent(long stepMillis) {
    forEachHistory(50, 3, stepMillis, (name, met) -> {
      RandomStream random = new RandomStream(name.hashCode());
      for (int i = 0; i < 100; i++) {
        DottedVersions a = met.get(random.nextInt(met.size())).state;
        DottedVersions b = met.get(random.nextInt(met.size())).state;
        DottedVersions c = met.get(random.nextInt(met.size())).state;
        assertThat(a.merge(b)).as(name).isEqualTo(b.merge(a));
        assertThat(a.merge(b).merge(c)).as(name).isEqualTo(a.merge(b.merge(c)));
        assertThat(a.merge(a)).as(name).isEqualTo(a);
        assertThat(a.merge(b).merge(b)).as(name).isEqualTo(a.merge(b));
      }
    });
  }

  @Test
  void retriesLoseNothingAndOnlyRetriedPutsReturn() {
    Seeds.of(200).forEach(seed -> {
      List<Pair> met = draw(VersionMode.DOTTED_VERSION_VECTORS, new RandomStream(seed), 3, 0);
      Map<String, Set<Dot>> events = new HashMap<>();
      for (Pair pair : met) {
        pair.state.siblings().forEach(
            sibling -> events.computeIfAbsent(sibling.text(), _ -> new HashSet<>()).addAll(sibling.dots()));
        Set<String> expected = pair.history.left();
        assertThat(pair.state.siblings().stream().map(Sibling::text)).as("seed %d", seed)
            .doesNotHaveDuplicates()
            .containsAll(expected)
            .allMatch(value -> expected.contains(value) || events.getOrDefault(value, Set.of()).size() > 1);
      }
    });
  }
}
