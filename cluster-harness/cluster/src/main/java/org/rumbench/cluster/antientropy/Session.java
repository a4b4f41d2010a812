package org.rumbench.cluster.antientropy;

import java.util.BitSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.RepairMessage.RoundId;
import org.rumbench.cluster.replica.PassThrottle;
import org.rumbench.cluster.replica.RecordPass;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.Fence;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.IoPurpose;

/// One node's part in a round: its trees, and the requests that it serves from them. Every request gets an answer.
final class Session {
  /// What all sessions of a node share.
  record Context(
      ClusterConfig config, Environment environment, Replica replica, PassThrottle throttle, Calls calls,
      Topology topology) {}

  final RoundId id;
  final Context context;
  final MerkleForest forest;
  /// The fence and the number of ended moves that the leader knew before any cursor of the round was opened.
  final Fence fence;
  final long endedMoves;
  /// For each tree node, the hash of the subtree last pulled in this round. Another source with that hash has nothing
  /// more to give, though it still differs from the local tree.
  final long[] pulledHashes;
  private final Request build;
  private final int epoch;
  private @Nullable RecordPass building;
  private @Nullable Pull pull;
  private @Nullable RecordSource source;
  private boolean isBuilt;

  Session(Context context, MerkleForest forest, Request build, int epoch) {
    this.epoch = epoch;
    this.id = build.message.round;
    this.context = context;
    this.forest = forest;
    this.fence = forest.fence;
    this.endedMoves = build.message.values[2];
    this.pulledHashes = new long[forest.nodeCount()];
    this.build = build;
  }

  void build() {
    if (build.message.indexes.length == 0) {
      onBuilt();
    } else {
      building = newPass();
      run(building, forest::add, this::onBuilt, build::refuse);
    }
  }

  private void onBuilt() {
    forest.seal();
    isBuilt = true;
    build.reply(epoch);
  }

  RecordPass newPass() {
    context.calls.counters(id.isTransfer()).passes++;
    return context.replica.pass(id.isTransfer() ? IoPurpose.TRANSFER : IoPurpose.REPAIR, context.throttle);
  }

  static void run(RecordPass pass, RecordPass.Visitor visitor, Runnable then, Consumer<String> refusal) {
    pass.run(visitor, failure -> {
      if (failure == null) {
        then.run();
      } else {
        refusal.accept("cannot read its records: " + failure.getMessage());
      }
    });
  }

  void serve(Request request) {
    RepairMessage message = request.message;
    boolean isValid = message.kind == Kind.PULL
        ? message.values.length == 1 && (int) message.values[0] >= 0
            && IntStream.of(message.indexes).allMatch(forest::hasPartition)
        : IntStream.of(message.indexes).allMatch(forest::hasNode);
    if (!isBuilt || !isValid) {
      request.refuse("has not built the requested trees");
      return;
    }
    switch (message.kind) {
      case HASHES -> request.reply(IntStream.of(message.indexes).mapToLong(forest::hash).toArray());
      case PULL -> {
        closePull();
        pull = new Pull(this, request);
        pull.start();
      }
      case SELECT -> {
        closeSource();
        source = new RecordSource(this, request);
        source.open();
      }
      case SYNC -> new RecordWriter(this, request::refuse).sync(() -> request.reply());
      default -> {
        if (source == null) {
          request.refuse("has no open pass");
        } else {
          source.serve(request);
        }
      }
    }
  }

  private void closePull() {
    if (pull != null) {
      pull.refuse("has abandoned a pull");
    }
  }

  void closeSource() {
    if (source != null) {
      source.close();
      source = null;
    }
  }

  void close() {
    build.refuse("has left the round");
    if (building != null) {
      building.close();
    }
    closePull();
    closeSource();
  }

  static BitSet setOf(int[] indexes) {
    return IntStream.of(indexes).collect(BitSet::new, BitSet::set, BitSet::or);
  }
}
