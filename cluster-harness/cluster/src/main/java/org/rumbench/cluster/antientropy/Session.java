package org.rumbench.cluster.antientropy;

import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.RepairMessage.RoundId;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.KeyRange;
import org.rumbench.cluster.replica.PassThrottle;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.replica.RecordPass;
import org.rumbench.cluster.replica.Replica;
import org.rumbench.cluster.topology.LayoutCodec;
import org.rumbench.cluster.topology.Topology;
import org.rumbench.cluster.version.Fence;
import org.rumbench.runtime.Environment;
import org.rumbench.storage.CorruptionException;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;

/// One node's part in a round: its trees, and the requests that it serves from them. Every request gets an answer.
final class Session {
  private static final int MIN_SUSPECTS = 10_000;
  /// The heap that a suspect takes, besides its key.
  private static final int SUSPECT_BYTES = 150;

  /// What all sessions of a node share.
  record Context(
      ClusterConfig config, Environment environment, Replica replica, PassThrottle throttle, Calls calls,
      Topology topology, Storage directory) {}

  final RoundId id;
  final Context context;
  final MerkleForest forest;
  /// The fence and the number of ended moves that the leader knew before any cursor of the round was opened.
  final Fence fence;
  final long endedMoves;
  /// For each tree node, the hash of the subtree last pulled in this round. Another source with that hash has nothing
  /// more to give, though it still differs from the local tree.
  final long[] pulledHashes;
  /// Records at or below the purge fence in a corrupt range, whose tombstones may have been in the corrupt block and are
  /// gone elsewhere. They count as absent; a pull that brings the key takes it out of here.
  final Map<UnsafeBuffer, Long> suspects = new LinkedHashMap<>();
  /// For each record from the future that was left out, the node that has it.
  final Map<UnsafeBuffer, Integer> leftOut = new LinkedHashMap<>();
  private final Request build;
  private final LeafIndex index;
  /// The ranges that were corrupt when the pass began, so that it has shown none of their skipped blocks.
  private List<KeyRange> covered = List.of();
  private volatile CorruptionSurvey.Loss loss = CorruptionSurvey.Loss.RANGES;
  private long refilledCount;
  private boolean isWaitingForStream;
  private final int epoch;
  private @Nullable RecordPass building;
  /// By source. Only streams, which take disjoint partitions, run concurrently.
  private final Map<Integer, Pull> pulls = new TreeMap<>();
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
    // A page in memory takes up to twice its length.
    this.index = new LeafIndex(forest, context.directory, (id.isTransfer() ? "transfer-" : "repair-") + id.leaderId(), purpose(),
        context.config.repair().listingBytes() / 4);
  }

  IoPurpose purpose() {
    return id.isTransfer() ? IoPurpose.TRANSFER : IoPurpose.REPAIR;
  }

  /// Whether a record that one source turns out not to read can wait for the next round, although another has it. After a
  /// move or a refill the other copy may be gone or hidden.
  boolean mayLeaveGaps() {
    return !id.isTransfer() && covered.isEmpty();
  }

  /// Whether a range was refilled since the trees were begun. A pass may then show a record that the refill has deleted.
  boolean isOvertaken() {
    return context.replica.corrupt().refilledCount() != refilledCount;
  }

  void build() {
    covered = context.replica.corrupt().open();
    refilledCount = context.replica.corrupt().refilledCount();
    if (build.message.values[3] == 1) {
      isWaitingForStream = true;
      build.reply(epoch, 0);
    } else if (build.message.indexes.length == 0) {
      onBuilt();
    } else {
      building = newPass(null);
      run(building, this::add, this::onBuilt, build::refuse);
    }
  }

  /// Takes a record of the pass into the trees and the index.
  void add(RecordCursor record) {
    ByteRegion key = record.key();
    if (isSuspect(key, record.version())) {
      addSuspect(key, record.version());
    } else if (forest.add(record) != 0) {
      index.add(record.token(), key, record.version(), record.isTombstone(), Listing.outline(context.config.versionMode(), record));
    }
  }

  private void addSuspect(ByteRegion key, long version) {
    if (id.isTransfer()) {
      return;
    }
    if (suspects.size() >= Math.max(MIN_SUSPECTS, context.config.repair().listingBytes() / (SUSPECT_BYTES + key.length()))) {
      throw new CorruptionException("a key range", 0, "few enough records to refill within cluster.repairListingBytes", "more");
    }
    suspects.put(copyOf(key), version);
  }

  /// Takes a record that a pull writes into the listing for the next source, and a streamed one also into the trees.
  void add(ReplicaWrite write, boolean isStreamed) {
    ByteRegion outline = Listing.outline(context.config.versionMode(), write.value);
    forest.addListingBytes(write.keyHash, write.key.length() + outline.length());
    index.add(write.keyHash, write.key, write.version, write.isDelete, outline);
    if (isStreamed) {
      forest.add(write, outline);
    }
    if (!suspects.isEmpty()) {
      suspects.remove(copyOf(write.key));
    }
  }

  boolean isSuspect(ByteRegion key, long version) {
    return version <= fence.purgedVersion() && context.replica.corrupt().find(key.buffer(), key.offset(), key.length()) != null;
  }

  static UnsafeBuffer copyOf(ByteRegion key) {
    byte[] bytes = new byte[key.length()];
    key.buffer().getBytes(key.offset(), bytes);
    return new UnsafeBuffer(bytes);
  }

  void onBuilt() {
    forest.seal();
    isBuilt = true;
    build.reply(epoch, forest.listingBytes());
  }

  /// A pass that reads the values of the tokens in `isSent`, if any. With siblings it reads all, for their outlines.
  RecordPass newPass(@Nullable LongPredicate isSent) {
    context.calls.counters(id.isTransfer()).passes++;
    LongPredicate isValueRead =
        context.config.versionMode().hasSiblings() ? token -> forest.hasNode(forest.leafOf(token)) : isSent;
    RecordPass pass = isValueRead == null
        ? context.replica.pass(purpose(), context.throttle)
        : context.replica.pass(purpose(), context.throttle, isValueRead);
    return pass.skipping(this::onUnreadable);
  }

  /// The pulls that share the replica's queue.
  int runningPulls() {
    return (int) pulls.values().stream().filter(Pull::isRunning).count();
  }

  /// A walk over what the pass saw in these leaves, and in some others.
  RecordPass indexed(BitSet leaves) {
    return context.replica.pass(() -> index.entries(leaves), context.throttle);
  }

  long indexedRecords() {
    return index.records();
  }

  /// Corruption ends a pass as if it had seen all, and is reported at the end of the round.
  void run(RecordPass pass, RecordPass.Visitor visitor, Runnable then, Consumer<String> refusal) {
    pass.run(visitor, failure -> {
      if (failure instanceof CorruptionException corruption) {
        onUnreadable(corruption);
        loss = CorruptionSurvey.Loss.REST;
      }
      if (failure == null || failure instanceof CorruptionException) {
        then.run();
      } else {
        refusal.accept("cannot read its records: " + failure.getMessage());
      }
    });
  }

  void onUnreadable(CorruptionException cause) {
    loss = loss == CorruptionSurvey.Loss.REST ? loss : CorruptionSurvey.Loss.RECORDS;
    context.replica.onFailure(cause);
  }

  void serve(Request request) {
    RepairMessage message = request.message;
    boolean isValid = message.kind == Kind.PULL
        ? message.values.length >= 1 && (int) message.values[0] >= 0
            && IntStream.of(message.indexes).allMatch(forest::hasPartition)
        : IntStream.of(message.indexes).allMatch(message.kind == Kind.STREAM ? forest::hasPartition : forest::hasNode);
    boolean isStreaming = source != null && (message.kind == Kind.LISTING || message.kind == Kind.FETCH);
    if (!isValid || !(message.kind == Kind.STREAM ? isWaitingForStream : isBuilt || isStreaming)) {
      request.refuse("has not built the requested trees");
      return;
    }
    switch (message.kind) {
      case HASHES -> request.reply(IntStream.of(message.indexes).mapToLong(forest::hash).toArray());
      case PULL -> {
        Pull pull = new Pull(this, request);
        if (message.values.length == 1 || pulls.containsKey((int) message.values[0])) {
          closePulls();
        }
        pulls.put((int) message.values[0], pull);
        pull.start();
      }
      case SELECT, STREAM -> {
        isWaitingForStream = false;
        closeSource();
        source = new RecordSource(this, request);
        source.open();
      }
      case SYNC -> new RecordWriter(this, request::refuse).sync(() -> request.reply());
      case CORRUPT -> reportCorruption(request);
      case REFILLED -> endRefill(request);
      default -> {
        if (source == null) {
          request.refuse("has no open pass");
        } else {
          source.serve(request);
        }
      }
    }
  }

  private void reportCorruption(Request request) {
    if (!id.isTransfer() && context.replica.failure() instanceof CorruptionException earlier) {
      onUnreadable(earlier);
    }
    List<KeyRange> ranges = loss == CorruptionSurvey.Loss.RANGES ? context.replica.corrupt().open() : List.of(KeyRange.ALL);
    request.reply(LayoutCodec.bytesOf(out -> {
      out.writeInt(ranges.size());
      for (KeyRange range : ranges) {
        range.write(out);
      }
      out.writeInt(leftOut.size());
      for (Map.Entry<UnsafeBuffer, Integer> each : leftOut.entrySet()) {
        out.writeInt(each.getValue());
        KeyRange.of(each.getKey().byteArray()).write(out);
      }
    }), context.topology.epoch(), loss.ordinal());
  }

  /// A suspect that no other owner has was deleted. A tombstone of its version hides it, and counts as purged.
  private void endRefill(Request request) {
    RecordPage tombstones = new RecordPage();
    suspects.forEach((key, version) -> tombstones.add(new ByteRegion().wrap(key, 0, key.capacity()),
        version, true, 0, new ByteRegion()));
    UnsafeBuffer page = new UnsafeBuffer(tombstones.toBytes());
    RecordWriter writer = new RecordWriter(this, request::refuse);
    writer.write(page, Objects.requireNonNull(RecordPage.offsets(page)), () -> writer.sync(() -> {
      if (context.topology.epoch() != epoch) {
        request.fail(Round.CHANGING);
        return;
      }
      context.replica.onRefilled(covered);
      context.replica.corrupt().stored().onDone(_ -> context.environment.scheduler().execute(() -> {
        if (context.replica.corrupt().open().isEmpty()) {
          request.reply();
        } else {
          request.refuse("has found more corrupt blocks; repair again");
        }
      }));
    }));
  }

  private void closePulls() {
    pulls.values().forEach(pull -> pull.refuse("has abandoned a pull"));
    pulls.clear();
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
    closePulls();
    closeSource();
    index.close();
  }

  static BitSet setOf(int[] indexes) {
    return IntStream.of(indexes).collect(BitSet::new, BitSet::set, BitSet::or);
  }
}
