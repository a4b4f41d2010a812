package org.rumbench.lsm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.rumbench.engine.DataProfile;
import org.rumbench.engine.Durability;
import org.rumbench.engine.EngineEvent;
import org.rumbench.engine.EngineOptions;
import org.rumbench.engine.OptionSpec;
import org.rumbench.lsm.compaction.CompactionDecision;
import org.rumbench.lsm.compaction.CompactionPolicy;
import org.rumbench.lsm.compaction.CompactionRule;
import org.rumbench.lsm.compaction.TableSummary;
import org.rumbench.lsm.compaction.TreeShape;
import org.rumbench.runtime.sim.SimRuntime;
import org.rumbench.testkit.Design;
import org.rumbench.testkit.model.Seen;
import org.rumbench.testkit.script.Edit;
import org.rumbench.testkit.store.TestStore;

/// Faulty policies in a real tree.
class PluginPolicyTest {
  private static final int KEYS = 40;

  private static LsmFactory factory(CompactionPolicy policy, OptionSpec... own) {
    return new LsmFactory("mine", "a test", List.of(own), Map.of()) {
      @Override
      protected CompactionPolicy policy(EngineOptions given) {
        return policy;
      }
    };
  }

  private static CompactionDecision faulty(CompactionRule rule, TreeShape shape) {
    List<TableSummary> newest = shape.runs().getFirst().tables();
    return switch (rule) {
      case SAFE_DROP -> CompactionDecision.ofDrop("why", newest);
      case IDLE_INPUTS, TERMINATION -> CompactionDecision.ofRuns("why", 0, newest, Long.MAX_VALUE);
      case DISJOINT_RUN -> new CompactionDecision(
          "why", CompactionDecision.Kind.MOVE, 0, 1, true, 1, shape.tables(), List.of(), 1, List.of());
      default -> throw new ArithmeticException("a bug");
    };
  }

  @ParameterizedTest
  @EnumSource(names = {"SAFE_DROP", "IDLE_INPUTS", "DISJOINT_RUN", "TERMINATION", "NO_EXCEPTION"})
  void aRejectionStopsWritesAndLosesNothing(CompactionRule rule) {
    AtomicBoolean isFixed = new AtomicBoolean();
    LsmFactory factory = factory(shape ->
        isFixed.get() || shape.runs().size() < 2 || (shape.isAnyBusy() && rule != CompactionRule.IDLE_INPUTS)
            ? Optional.empty()
            : Optional.of(faulty(rule, shape)));
    String message = "compaction policy mine breaks rule " + rule;
    TestStore store = new TestStore(Design.miniature(factory), new SimRuntime(1)).open();
    write(store, 1);
    store.drive(store.engine().flush());
    write(store, 2);
    SortedMap<String, Seen> written = store.entries();
    assertThatThrownBy(() -> {
      store.drive(store.engine().flush());
      store.drive(store.engine().settle());
    }).hasMessageContaining(message);
    assertThatThrownBy(() -> write(store, 3)).cause().hasMessageContaining(message);
    assertThat(store.events()).filteredOn(EngineEvent.Failed.class::isInstance).hasSize(1);
    assertThat(store.engine().metrics().shape().getFirst().files()).isEqualTo(2);
    assertThat(store.entries()).hasSize(KEYS).isEqualTo(written);
    store.close();

    isFixed.set(true);
    store.open();
    store.drive(store.engine().compactAll());
    assertThat(store.entries()).isEqualTo(written);
    store.close();

    isFixed.set(false);
    EngineOptions options = EngineOptions.of(factory.options(), Map.of());
    assertThatThrownBy(() -> factory.forecast(options, new DataProfile(10_000, 16, 1_000, 0)))
        .hasMessageStartingWith("compaction policy mine breaks rule");
  }

  @Test
  void aDecisionWithoutAKindDropsNothing() {
    TestStore store = open(shape -> shape.runs().isEmpty() || shape.isAnyBusy() ? Optional.empty()
        : Optional.of(withoutKind(shape)));
    write(store, 1);
    Throwable failure = catchThrowable(() -> {
      store.drive(store.engine().flush());
      store.drive(store.engine().settle());
    });
    assertThat(store.entries()).hasSize(KEYS);
    assertThat(failure).hasMessageContaining("a decision without a kind");
    store.close();
  }

  @SuppressWarnings("NullAway") // Plugins are compiled without it.
  private static CompactionDecision withoutKind(TreeShape shape) {
    return new CompactionDecision("why", null, 0, 0, false, 0, shape.tables(), List.of(), 100, List.of());
  }

  @Test
  void aBacklogWithoutACompactionStallsNoWrite() {
    TestStore store = open(new CompactionPolicy() {
      @Override
      public Optional<CompactionDecision> pick(TreeShape shape) {
        return Optional.empty();
      }

      @Override
      public long debtBytes(TreeShape shape) {
        return shape.bytes(0);
      }
    }, new OptionSpec("l0SlowdownTrigger", OptionSpec.Kind.LONG, "2", "mine"),
        new OptionSpec("l0StopTrigger", OptionSpec.Kind.LONG, "2", "mine"));
    for (int version = 1; store.engine().metrics().work().flushes() < 8; version++) {
      write(store, version);
    }
    assertThat(store.engine().describeFiles()).hasSizeGreaterThanOrEqualTo(8);
    store.close();
  }

  @Test
  void aHugeOutputSizeGivesOneTable() {
    TestStore store = open(shape -> shape.level(0).isEmpty() || shape.isAnyBusy() ? Optional.empty()
        : Optional.of(CompactionDecision.intoLevel("why", shape, shape.level(0), 1, Long.MAX_VALUE - 1)));
    write(store, 1);
    store.drive(store.engine().flush());
    store.drive(store.engine().settle());
    assertThat(store.engine().describeFiles()).hasSize(1);
    store.close();
  }

  @Test
  void aTieredFullCompactionTakesTheLevelsThatAnotherPolicyLeft() {
    TreeShape[] left = new TreeShape[1];
    TestStore store = open(shape -> {
      left[0] = shape;
      return shape.level(0).isEmpty() || shape.isAnyBusy() ? Optional.empty()
          : Optional.of(CompactionDecision.intoLevel("why", shape, shape.level(0), 1, Long.MAX_VALUE));
    });
    write(store, 1);
    store.drive(store.engine().flush());
    store.drive(store.engine().settle());
    store.close();
    for (LsmFactory tiered : List.of(new SizeTieredFactory(), new TimeWindowFactory())) {
      CompactionPolicy policy = tiered.policy(EngineOptions.of(tiered.options(), Map.of()));
      assertThat(policy.full(left[0], true).orElseThrow().inputs()).isEqualTo(left[0].level(1));
    }
  }

  private static TestStore open(CompactionPolicy policy, OptionSpec... own) {
    return new TestStore(Design.miniature(factory(policy, own)), new SimRuntime(1)).open();
  }

  private static void write(TestStore store, long version) {
    for (int i = 0; i < KEYS; i++) {
      store.write(List.of(new Edit.Put("k" + i, version, 8, 0)), Durability.BUFFERED, _ -> {});
    }
  }

  @Test
  void anOwnOptionReplacesTheSharedOneOfItsName() {
    OptionSpec own = new OptionSpec("l0StopTrigger", OptionSpec.Kind.LONG, "99", "mine");
    assertThat(factory(_ -> Optional.empty(), own).options()).filteredOn(option -> option.name().equals(own.name()))
        .containsExactly(own);
  }
}
