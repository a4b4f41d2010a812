package org.rumbench.cluster.antientropy;

import java.util.BitSet;
import org.agrona.collections.LongHashSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.replica.RecordPass;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.storage.CorruptionException;

/// The source's side of a [Pull]: returns, a page at a time, the records of the selected leaves that the receiver's
/// [Listing] lacks.
///
/// It finds them in the round's [LeafIndex], and reads each by its key. If they are so many that a pass reads less, it makes
/// one. A stream takes them from the pass that builds the trees.
final class RecordSource {
  /// A pass is made for more than one in this many of the node's records.
  private static final int PASS_SHARE = 8;

  private final Session session;
  private final VersionMode mode;
  private final boolean isStream;
  private final BitSet leaves;
  private final Listing listing;
  private final UnsafeBuffer value = new UnsafeBuffer(new byte[16 * 1024]);
  private final ReplicaWrite found = new ReplicaWrite();
  /// The tokens that the receiver has listed with an older version.
  private final LongHashSet outdated = new LongHashSet();
  private @Nullable RecordPass pass;
  private boolean isByKey;
  private long lacking;
  private Request current;

  RecordSource(Session session, Request select) {
    ClusterConfig config = session.context.config();
    this.session = session;
    this.mode = config.versionMode();
    this.isStream = select.message.kind == Kind.STREAM;
    this.leaves = isStream ? session.forest.leavesOf(select.message.indexes) : Session.setOf(select.message.indexes);
    this.listing = new Listing(mode, config.repair().listingBytes());
    this.current = select;
  }

  void open() {
    current.reply(session.context.environment().clock().wallMillis());
  }

  void serve(Request request) {
    if (request.senderId != current.senderId || !current.isAnswered()) {
      request.refuse("has no open pass for node " + request.senderId);
      return;
    }
    current = request;
    if (request.message.kind != Kind.FETCH) {
      if (listing.add(new UnsafeBuffer(request.message.bytes))) {
        request.reply();
      } else {
        request.refuse("received a malformed listing");
      }
    } else if (pass != null) {
      fetch(pass);
    } else if (isStream) {
      fetch(session.newPass(this::isSent));
    } else {
      pass = session.indexed(leaves);
      session.run(pass, this::count, this::choose, this::fail);
    }
  }

  private void count(RecordCursor entry) {
    if (isSelected(entry) && listing.lacks(entry, entry.value())) {
      lacking++;
      if (listing.has(entry.token())) {
        outdated.add(entry.token());
      }
    }
  }

  /// Whether a record is known to be sent, before it is read.
  private boolean isSent(long token) {
    return leaves.get(session.forest.leafOf(token)) && (!listing.has(token) || outdated.contains(token));
  }

  private void choose() {
    isByKey = lacking * PASS_SHARE <= session.indexedRecords();
    fetch(isByKey ? session.indexed(lacking == 0 ? new BitSet() : leaves) : session.newPass(this::isSent));
  }

  private void fetch(RecordPass records) {
    pass = records;
    RecordPage page = new RecordPage();
    if (records.isAtEnd()) {
      reply(page);
      return;
    }
    session.run(records, page.filledBy(record -> {
      if (isByKey) {
        addByKey(record, page);
        return;
      }
      if (isStream) {
        session.add(record);
      }
      if (isSelected(record) && !record.isPurged(session.fence) && !session.isSuspect(record.key(), record.version())
          && listing.lacks(record, Listing.outline(mode, record))) {
        page.add(record, record.expiryMillis(), record.value());
      }
    }), () -> reply(page), this::fail);
  }

  private boolean isSelected(RecordCursor record) {
    return leaves.get(session.forest.leafOf(record.token()));
  }

  /// Adds the key's present record, which may be newer than its entry.
  private void addByKey(RecordCursor entry, RecordPage page) {
    if (!isSelected(entry) || !listing.lacks(entry, entry.value())) {
      return;
    }
    try {
      if (session.context.replica().fetch(entry.key(), session.purpose(), value, found) && !session.isSuspect(entry.key(), found.version)
          && !session.fence.isPurged(found.isDelete, found.version, found.expiryMillis)) {
        page.add(entry.key(), found.version, found.isDelete, found.expiryMillis, found.value);
      }
    } catch (CorruptionException e) {
      session.onUnreadable(e);
    }
  }

  private void reply(RecordPage page) {
    if (session.isOvertaken()) {
      fail("was refilled by another repair; try again");
      return;
    }
    if (page.count() == 0 && isStream) {
      session.onBuilt();
    }
    current.reply(page);
    if (page.count() == 0) {
      session.closeSource();
    }
  }

  /// A pass that has failed must not pass for one that has ended.
  private void fail(String predicate) {
    current.refuse(predicate);
    session.closeSource();
  }

  void close() {
    current.refuse("has abandoned a pass");
    if (pass != null) {
      pass.close();
    }
  }
}
