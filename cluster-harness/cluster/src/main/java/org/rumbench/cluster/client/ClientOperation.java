package org.rumbench.cluster.client;

import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.cluster.ConsistencyLevel;
import org.rumbench.cluster.flight.InFlight;
import org.rumbench.cluster.message.ByteRegion;
import org.rumbench.cluster.message.ClientPage;
import org.rumbench.cluster.message.Outcome;
import org.rumbench.cluster.message.PageReader;
import org.rumbench.cluster.message.PageWriter;
import org.rumbench.cluster.message.RecordState;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.cluster.trace.RemoteTrace;
import org.rumbench.cluster.trace.RequestPath;
import org.rumbench.cluster.trace.Tracer;
import org.rumbench.cluster.version.DottedVersions;
import org.rumbench.cluster.version.Expiry;
import org.rumbench.cluster.version.Sibling;
import org.rumbench.cluster.version.VectorClock;
import org.rumbench.cluster.version.VersionMode;
import org.rumbench.cluster.version.VersionsCodec;

/// A request to a [ClusterClient] and its result; reusable, for one request at a time.
///
/// Prepare it with [#get], [#put], [#delete] or [#scan], submit it, read the result in the listener. The key and value
/// buffers belong to the caller and must not change until then. What the result refers to is valid only inside the
/// listener.
public final class ClientOperation extends InFlight implements Runnable {
  /// What a request asks for.
  public enum Kind {
    /// The value of one key.
    GET,
    /// Setting one key's value.
    PUT,
    /// Deleting one key.
    DELETE,
    /// Values in key order.
    SCAN
  }

  final ByteRegion key = new ByteRegion();
  final ByteRegion value = new ByteRegion();
  Kind kind = Kind.GET;
  int count;
  int quorum;
  long ttlMillis;
  @Nullable ConsistencyLevel level;
  @Nullable Session session;
  /// Whether it is a write that asks for the newest version first, and has sent nothing else yet.
  boolean isLearning;
  /// The only node that may coordinate it; -1 for any.
  int via = -1;
  @Nullable OperationListener listener;
  @Nullable ClusterClient client;
  private @Nullable Tracer tracer;
  private @Nullable RequestPath path;
  private @Nullable RemoteTrace trace;
  /// The coordinator that it was sent to last, and all that it was sent to, as bits by place in the view.
  int coordinator;
  long tried;
  /// Whether it may have been written by a coordinator that will not answer it or did not know the outcome.
  boolean isLeft;
  /// The version of a put or delete; it stays the same however often the request is sent.
  long writeVersion;
  /// What tells it from writes of other clients with the same version, where keys can have siblings; else 0.
  int nonce;

  Outcome outcome = Outcome.OK;
  boolean isFound;
  boolean isRepaired;
  boolean isIndeterminate;
  long version;
  int replicasAnswered;
  String text = "";
  final ByteRegion result = new ByteRegion();
  /// What the client of a put has seen, and what a get has found, where keys can have siblings.
  VectorClock seen = VectorClock.NONE;
  boolean isOverwriting;
  /// Whether a scan has found less than it wants, and there may be more.
  boolean isMoreWanted;
  DottedVersions found = DottedVersions.NONE;
  /// What a scan has found; null until its first page arrives.
  private @Nullable PageWriter page;
  private final PageReader records = new PageReader();
  private final UnsafeBuffer resumeKey = new UnsafeBuffer(new byte[0]);

  /// An operation without a request yet.
  public ClientOperation() {}

  private ClientOperation prepare(Kind newKind, DirectBuffer buffer, int offset, int length) {
    if (listener != null) {
      throw new IllegalStateException("the operation is in flight");
    }
    kind = newKind;
    key.wrap(buffer, offset, length);
    value.clear();
    seen = VectorClock.NONE;
    isOverwriting = false;
    via = -1;
    quorum = 0;
    ttlMillis = 0;
    level = null;
    session = null;
    tracer = null;
    path = null;
    return this;
  }

  /// Asks for a key's value.
  public ClientOperation get(DirectBuffer keyBuffer, int offset, int length) {
    return prepare(Kind.GET, keyBuffer, offset, length);
  }

  /// Asks to set a key's value.
  public ClientOperation put(
      DirectBuffer keyBuffer, int keyOffset, int keyLength, DirectBuffer valueBuffer, int valueOffset,
      int valueLength) {
    prepare(Kind.PUT, keyBuffer, keyOffset, keyLength);
    value.wrap(valueBuffer, valueOffset, valueLength);
    return this;
  }

  /// Asks to delete a key.
  public ClientOperation delete(DirectBuffer keyBuffer, int offset, int length) {
    return prepare(Kind.DELETE, keyBuffer, offset, length);
  }

  /// Asks for up to `recordCount` records in key order, starting at a key (inclusive); length 0 starts at the first.
  public ClientOperation scan(DirectBuffer fromKey, int offset, int length, int recordCount) {
    if (recordCount < 0) {
      throw new IllegalArgumentException("a scan of " + recordCount + " records");
    }
    prepare(Kind.SCAN, fromKey, offset, length);
    count = recordCount;
    return this;
  }

  /// Makes a put expire this long after the timestamp of its version, or never if 0. The key then reads as deleted.
  /// The put ends as [Outcome#UNSUPPORTED] with siblings, or on an engine without expiry.
  public ClientOperation ttlMillis(long millis) {
    if (kind != Kind.PUT) {
      throw new IllegalStateException("only a put takes a TTL");
    }
    if (millis < 0 || millis > Expiry.MAX_TTL_MILLIS) {
      throw new IllegalArgumentException("a TTL of " + millis + " ms is negative or over 100 years");
    }
    ttlMillis = millis;
    return this;
  }

  /// When the value of a put that was sent expires, in wall milliseconds; otherwise 0.
  public long expiryMillis() {
    return writeVersion == 0 ? 0 : Expiry.of(writeVersion, ttlMillis);
  }

  /// Overrides R (of a get or scan) or W (of a put or delete) for this request; 0 uses the cluster's own.
  public ClientOperation quorum(int needed) {
    quorum = needed;
    return this;
  }

  /// Has this request wait for as many replicas as a level says, in place of [#quorum] and the cluster's own.
  public ClientOperation at(ConsistencyLevel wanted) {
    level = wanted;
    return this;
  }

  /// Makes it part of a session, whose gets never go backwards.
  public ClientOperation in(Session user) {
    session = user;
    return this;
  }

  /// Appends this request's critical path to `target`, which the caller must not use until the listener is called.
  public ClientOperation traced(Tracer source, RequestPath target) {
    tracer = source;
    path = target;
    return this;
  }

  /// The request is about to be sent to its coordinator. Each round, such as a page of a scan, has its own id.
  void traceSend() {
    if (tracer == null) {
      return;
    }
    if (trace == null || trace.requestId() != id()) {
      trace = tracer.client().beginRequest(id(), beginNanos());
    }
    trace.onSent(coordinator);
  }

  void traceReply(int nodeId) {
    if (trace != null && path != null) {
      trace.onReply(nodeId);
      trace.appendTo(path);
    }
  }

  /// Has one node coordinate it and no other, even if that one does not answer.
  public ClientOperation via(int nodeId) {
    via = nodeId;
    return this;
  }

  /// For a put or delete where keys can have siblings: it replaces what a get with this [#context] has found. Without
  /// it the client has seen nothing, and all that is there stays as siblings. Last-write-wins takes no notice.
  public ClientOperation after(VectorClock context) {
    seen = context;
    return this;
  }

  /// For a put or delete where keys can have siblings: it replaces all that is there and has an older version, as with
  /// last-write-wins, though the client has not read it. Writes that other replicas take at the same time stay as
  /// siblings.
  public ClientOperation overwriting() {
    isOverwriting = true;
    return this;
  }

  /// What was asked.
  public Kind kind() {
    return kind;
  }

  /// How it ended.
  public Outcome outcome() {
    return outcome;
  }

  /// Whether a get found a value.
  public boolean isFound() {
    return isFound;
  }

  /// Whether a get found stale replicas and triggered their repair.
  public boolean isRepaired() {
    return isRepaired;
  }

  /// Whether a put or delete that did not end with OK may still take effect later.
  public boolean isIndeterminate() {
    return isIndeterminate;
  }

  /// The version read or written, or the highest one that a scan found; 0 if there is none.
  public long version() {
    return version;
  }

  /// Of a put or delete, the [Sibling#nonce] that it is found with; 0 in last-write-wins mode.
  public int nonce() {
    return nonce;
  }

  /// Replicas that had answered; for a scan, the pages of replicas that were merged.
  public int replicasAnswered() {
    return replicasAnswered;
  }

  /// One line on what went wrong; empty if nothing did.
  public String text() {
    return text;
  }

  /// The buffer of the value found.
  public DirectBuffer valueBuffer() {
    return result.buffer();
  }

  /// Where the value found starts.
  public int valueOffset() {
    return result.offset();
  }

  /// Length of the value found; 0 if there is none.
  public int valueLength() {
    return result.length();
  }

  /// All that a get found and nobody has replaced, oldest version first, deletions among them; the value found is what
  /// the client's [Resolver] made of it. Empty in last-write-wins mode.
  public List<Sibling> siblings() {
    return found.siblings();
  }

  /// Clock and siblings together, as replicas keep them.
  public DottedVersions found() {
    return found;
  }

  /// What a get has seen, for the put that follows it.
  public VectorClock context() {
    return found.context();
  }

  /// Records that a scan found.
  public int recordCount() {
    return page == null ? 0 : page.recordCount();
  }

  /// A reader of the records that a scan found, starting with the first; one reader at a time.
  public PageReader records() {
    return page == null ? records.wrap(resumeKey, 0, 0) : records.wrap(page.buffer(), 0, page.lengthBytes());
  }

  /// Discards the records that a scan found, and leaves their buffer to the client's other scans. Otherwise each
  /// operation keeps a buffer for its longest scan. Call it on the client's loop, after the operation has ended.
  public void releaseRecords() {
    if (page != null && client != null) {
      records.wrap(resumeKey, 0, 0);
      client.sparePages.addLast(page.clear());
      page = null;
    }
  }

  private PageWriter page() {
    if (page == null) {
      page = client == null || client.sparePages.isEmpty() ? new PageWriter() : client.sparePages.removeLast();
    }
    return page;
  }

  boolean isWrite() {
    return kind == Kind.PUT || kind == Kind.DELETE;
  }

  /// Whether a coordinator that has it may write it.
  boolean isWriting() {
    return isWrite() && !isLearning;
  }

  void begin() {
    trace = null;
    if (tracer != null && path != null) {
      path.extend(LatencyCause.NETWORK, tracer.nanos(), null);
    }
    tried = 0;
    isLearning = isWrite() && level == ConsistencyLevel.STRONG;
    isLeft = false;
    writeVersion = 0;
    nonce = 0;
    isFound = false;
    isRepaired = false;
    isIndeterminate = false;
    version = 0;
    replicasAnswered = 0;
    text = "";
    result.clear();
    found = DottedVersions.NONE;
    if (page != null) {
      page.clear();
    }
  }

  /// Takes all that a get has found of a key, and the value that it comes to.
  void take(DottedVersions state, Resolver resolver) {
    found = state;
    if (state.siblings().isEmpty()) {
      isFound = false;
      result.clear();
      return;
    }
    Sibling chosen = resolver.resolve(state.siblings());
    isFound = !chosen.isDelete();
    version = chosen.version();
    result.wrap(chosen.value(), 0, chosen.value().capacity());
    if (state.siblings().size() >= DottedVersions.MANY_SIBLINGS) {
      text = "the key has " + state.siblings().size() + " siblings; merge them and put the result with their context";
    }
  }

  /// Adds a page to a scan's result; where keys can have siblings, with what `resolver` makes of them. Returns false if
  /// its bytes are not valid records.
  boolean add(ClientPage message, VersionMode mode, Resolver resolver) {
    int wanted = count - recordCount();
    int inPage = 0;
    int lastOffset = 0;
    int lastLength = 0;
    records.wrap(message.records);
    while (records.next()) {
      inPage++;
      version = Math.max(version, records.version());
      lastOffset = records.keyOffset();
      lastLength = records.keyLength();
      if (mode.hasSiblings() && !addResolved(mode, resolver)) {
        return false;
      }
    }
    if (records.isDamaged() || inPage != message.recordCount || (message.hasMore && inPage == 0)) {
      return false;
    }
    if (!mode.hasSiblings()) {
      page().addAll(message.records, inPage);
    }
    // A page that is full may be followed by others, if some of its keys came to deletions.
    isMoreWanted = recordCount() < count && (message.hasMore || inPage == wanted);
    if (isMoreWanted) {
      // The smallest key after the last one is that key with a zero byte appended.
      byte[] next = new byte[lastLength + 1];
      message.records.buffer().getBytes(lastOffset, next, 0, lastLength);
      resumeKey.wrap(next);
      key.wrap(resumeKey, 0, next.length);
    }
    return true;
  }

  /// Adds the value of the present record unless it comes to a deletion. Returns false if its bytes are no siblings.
  private boolean addResolved(VersionMode mode, Resolver resolver) {
    DottedVersions state =
        VersionsCodec.decode(mode, records.buffer(), records.valueOffset(), records.valueLength());
    if (state == null || state.siblings().isEmpty()) {
      return false;
    }
    Sibling chosen = resolver.resolve(state.siblings());
    if (!chosen.isDelete()) {
      page().add(
          RecordState.VALUE, chosen.version(), records.buffer(), records.keyOffset(), records.keyLength(),
          chosen.value(), 0, chosen.value().capacity());
    }
    return true;
  }

  /// Runs on the client's loop if the operation was submitted from another thread.
  @Override
  public void run() {
    ClusterClient target = client;
    if (target != null) {
      target.start(this);
    }
  }
}
