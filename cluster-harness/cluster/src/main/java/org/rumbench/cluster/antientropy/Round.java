package org.rumbench.cluster.antientropy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.RepairMessage.RoundId;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.cluster.topology.Layout;
import org.rumbench.cluster.topology.LayoutCodec;

/// The leader's side of a repair or a transfer: all nodes build their trees concurrently, then each receiver pulls
/// from each of its sources, and fsyncs. A node is in one pull at a time; disjoint pairs run concurrently.
///
/// A step that fails is reported, and the others still run.
final class Round {
  /// Future owners take no part in a repair.
  static final String CHANGING = "a membership change or a purge overlapped it";

  private final RoundId id;
  private final int epoch;
  private final Calls calls;
  /// The partitions to pull, by receiver and source.
  private final Map<Integer, Map<Integer, BitSet>> plan;
  private final Consumer<Round> done;
  private final Map<Integer, BitSet> partitionsByNode = new TreeMap<>();
  private final BitSet built = new BitSet();
  /// By receiver, the sources of the pulls that have not started.
  private final Map<Integer, BitSet> waitingSources = new TreeMap<>();
  private final BitSet idle = new BitSet();
  /// What follows the pulls.
  private final ArrayDeque<Runnable> steps = new ArrayDeque<>();
  private final List<RepairReport.Exchange> exchanges = new ArrayList<>();
  private final Set<String> failures = new LinkedHashSet<>();
  private int building;
  private boolean isOver;

  Round(RoundId id, int epoch, Calls calls, Map<Integer, Map<Integer, BitSet>> plan, Consumer<Round> done) {
    this.id = id;
    this.epoch = epoch;
    this.calls = calls;
    this.plan = plan;
    this.done = done;
    plan.forEach((receiverId, sources) -> {
      BitSet received = partitionsByNode.computeIfAbsent(receiverId, _ -> new BitSet());
      sources.forEach((sourceId, partitions) -> {
        received.or(partitions);
        partitionsByNode.computeIfAbsent(sourceId, _ -> new BitSet()).or(partitions);
      });
    });
  }

  /// The plan of a repair: each owner of a partition pulls it from every other owner.
  static Map<Integer, Map<Integer, BitSet>> betweenOwners(Ring ring) {
    Map<Integer, Map<Integer, BitSet>> plan = new TreeMap<>();
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      for (int receiverId : ring.preferences(partition)) {
        Map<Integer, BitSet> sources = plan.computeIfAbsent(receiverId, _ -> new TreeMap<>());
        for (int sourceId : ring.preferences(partition)) {
          if (sourceId != receiverId) {
            sources.computeIfAbsent(sourceId, _ -> new BitSet()).set(partition);
          }
        }
      }
    }
    return plan;
  }

  void start(Layout layout, int leavesPerTree) {
    byte[] fence = LayoutCodec.bytesOf(out -> LayoutCodec.writeFence(layout.fence(), out));
    building = partitionsByNode.size();
    partitionsByNode.forEach((nodeId, partitions) -> call(nodeId,
        RepairMessage.of(Kind.BUILD, id).indexes(partitions.stream().toArray())
            .values(layout.ring().partitionCount(), leavesPerTree, layout.endedMoves()).bytes(fence),
        reply -> {
          built.set(nodeId);
          if (!id.isTransfer() && !Arrays.equals(reply.values, new long[] {epoch})) {
            addFailure(CHANGING);
          }
        }, this::onBuilt));
  }

  private void onBuilt() {
    if (--building > 0) {
      return;
    }
    plan.forEach((receiverId, sources) -> {
      if (built.get(receiverId)) {
        BitSet sourceIds = new BitSet();
        sources.keySet().stream().filter(built::get).forEach(sourceIds::set);
        waitingSources.put(receiverId, sourceIds);
        // Even if nothing arrived: the trees include records that are not durable yet.
        steps.add(() -> call(receiverId, RepairMessage.of(Kind.SYNC, id), _ -> {}, this::next));
      }
    });
    steps.add(this::end);
    idle.or(built);
    startPulls();
  }

  private void startPulls() {
    waitingSources.forEach((receiverId, sourceIds) -> {
      if (idle.get(receiverId)) {
        sourceIds.stream().filter(idle::get).findFirst().ifPresent(sourceId -> {
          sourceIds.clear(sourceId);
          pull(receiverId, sourceId);
        });
      }
    });
    if (idle.equals(built)) {
      next();
    }
  }

  private void next() {
    steps.remove().run();
  }

  private void pull(int receiverId, int sourceId) {
    int[] partitions = Objects.requireNonNull(plan.getOrDefault(receiverId, Map.of()).get(sourceId)).stream().toArray();
    idle.clear(receiverId);
    idle.clear(sourceId);
    call(receiverId, RepairMessage.of(Kind.PULL, id).indexes(partitions).values(sourceId), reply -> {
      long[] counts = Arrays.copyOf(reply.values, 5);
      exchanges.add(new RepairReport.Exchange(
          receiverId, sourceId, partitions.length, counts[0], counts[1], counts[2], counts[3], counts[4]));
    }, () -> {
      idle.set(receiverId);
      idle.set(sourceId);
      startPulls();
    });
  }

  private void call(int nodeId, RepairMessage request, Consumer<RepairMessage> onReply, Runnable then) {
    calls.call(nodeId, request, reply -> {
      if (!isOver) {
        onReply.accept(reply);
        then.run();
      }
    }, reason -> {
      if (!isOver) {
        addFailure(reason);
        then.run();
      }
    });
  }

  void addFailure(String reason) {
    failures.add(reason);
  }

  void cancel() {
    addFailure("it was cancelled");
    end();
  }

  private void end() {
    if (!isOver) {
      isOver = true;
      partitionsByNode.keySet().forEach(nodeId -> calls.send(nodeId, RepairMessage.of(Kind.END, id)));
      calls.later(() -> done.accept(this));
    }
  }

  RepairReport report(long durationNanos) {
    return new RepairReport(durationNanos, exchanges, List.copyOf(failures));
  }
}
