package org.rumbench.cluster.antientropy;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.message.RepairMessage;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.replica.RecordPass;

/// Fetches what one source has and the local replica lacks.
///
/// It compares the trees from the roots down. For each batch of differing leaves it then sends a [Listing] of the local
/// records, and writes the records that come back. One request is in flight at a time. A stream compares nothing, and
/// takes all leaves as one batch.
final class Pull {
  private static final int HASHES_PER_REQUEST = 16 * 1024;

  private final Session session;
  private final MerkleForest forest;
  private final ClusterConfig config;
  private final Request request;
  private final int sourceId;
  private final RecordWriter writer;
  private final BitSet toCompare = new BitSet();
  private final BitSet differingLeaves = new BitSet();
  private @Nullable RecordPass listing;
  private boolean isStream;
  private long rootCount;
  private long hashCount;
  private long leafCount;
  private long listedCount;
  private long recordCount;

  Pull(Session session, Request request) {
    this.session = session;
    this.forest = session.forest;
    this.config = session.context.config();
    this.request = request;
    this.sourceId = (int) request.message.values[0];
    this.writer = new RecordWriter(session, this::refuse);
  }

  void start() {
    if (request.message.values.length > 1) {
      isStream = true;
      select(message(Kind.STREAM).indexes(request.message.indexes), forest.leavesOf(request.message.indexes));
      return;
    }
    IntStream.of(request.message.indexes).map(forest::root).forEach(toCompare::set);
    descend();
  }

  private void descend() {
    if (toCompare.isEmpty()) {
      leafCount = differingLeaves.cardinality();
      nextBatch();
      return;
    }
    int[] nodes = toCompare.stream().limit(HASHES_PER_REQUEST).toArray();
    call(message(Kind.HASHES).indexes(nodes), reply -> {
      if (reply.values.length != nodes.length) {
        refuse("received malformed hashes");
        return;
      }
      for (int i = 0; i < nodes.length; i++) {
        compare(nodes[i], reply.values[i]);
      }
      descend();
    });
  }

  private void compare(int node, long sourceHash) {
    toCompare.clear(node);
    hashCount++;
    if (sourceHash == 0 || sourceHash == forest.hash(node) || sourceHash == session.pulledHashes[node]) {
      return;
    }
    if (session.mayLeaveGaps()) {
      session.pulledHashes[node] = sourceHash;
    }
    rootCount += forest.isRoot(node) ? 1 : 0;
    if (forest.isLeaf(node)) {
      differingLeaves.set(node);
    } else {
      toCompare.set(forest.leftChild(node), forest.leftChild(node) + 2);
    }
  }

  private void nextBatch() {
    if (differingLeaves.isEmpty()) {
      if (isStream) {
        forest.seal();
      }
      writer.finish(() -> request.reply(
          writer.note().getBytes(StandardCharsets.UTF_8), rootCount, hashCount, leafCount, listedCount, recordCount - writer.leftOutCount()));
      return;
    }
    BitSet batch = new BitSet();
    long bytes = 0;
    int leaf = differingLeaves.nextSetBit(0);
    while (leaf >= 0 && bytes < config.repair().listingBytes()) {
      batch.set(leaf);
      bytes += forest.listingBytes(leaf);
      leaf = differingLeaves.nextSetBit(leaf + 1);
    }
    differingLeaves.andNot(batch);
    select(message(Kind.SELECT).indexes(batch.stream().toArray()), batch);
  }

  private void select(RepairMessage selection, BitSet batch) {
    call(selection, reply -> {
      writer.from(sourceId, reply.values.length == 0 ? Long.MAX_VALUE : reply.values[0], isStream);
      if (batch.stream().anyMatch(leaf -> forest.listingBytes(leaf) > 0)) {
        listing = session.indexed(batch);
        list(listing, batch);
      } else {
        fetch();
      }
    });
  }

  private void list(RecordPass pass, BitSet batch) {
    if (pass.isAtEnd()) {
      fetch();
      return;
    }
    RecordPage page = new RecordPage();
    session.run(pass, page.filledBy(record -> {
      if (batch.get(forest.leafOf(record.token()))) {
        page.add(record, 0, record.value());
      }
    }), () -> {
      listedCount += page.count();
      call(message(Kind.LISTING).bytes(page.toBytes()), _ -> list(pass, batch));
    }, this::refuse);
  }

  private void fetch() {
    call(message(Kind.FETCH), reply -> {
      UnsafeBuffer page = new UnsafeBuffer(reply.bytes);
      int[] offsets = RecordPage.offsets(page);
      if (offsets == null) {
        refuse("received a malformed page");
      } else if (offsets.length == 0) {
        nextBatch();
      } else {
        recordCount += offsets.length;
        writer.write(page, offsets, this::fetch);
      }
    });
  }

  private RepairMessage message(Kind kind) {
    return RepairMessage.of(kind, session.id);
  }

  private void call(RepairMessage message, Consumer<RepairMessage> onReply) {
    session.context.calls().call(sourceId, message, reply -> {
      if (!request.isAnswered()) {
        onReply.accept(reply);
      }
    }, reason -> {
      abandon();
      request.fail(reason);
    });
  }

  boolean isRunning() {
    return !request.isAnswered();
  }

  /// Ends the pull as failed, unless it is over.
  void refuse(String predicate) {
    abandon();
    request.refuse(predicate);
  }

  private void abandon() {
    if (!request.isAnswered()) {
      Arrays.fill(session.pulledHashes, 0);
      writer.close();
      if (listing != null) {
        listing.close();
      }
    }
  }
}
