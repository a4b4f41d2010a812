package org.rumbench.cluster.antientropy;

import java.util.BitSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.Calls.Request;
import org.rumbench.cluster.message.RepairMessage.Kind;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.replica.RecordPass;

/// The source's side of a [Pull]: one pass that returns, a page at a time, the records of the selected leaves that the
/// receiver's [Listing] lacks.
final class RecordSource {
  /// Opens the cursor and visits nothing.
  private static final RecordPass.Visitor OPENER = new RecordPass.Visitor() {
    @Override
    public boolean isFull() {
      return true;
    }

    @Override
    public void visit(RecordCursor record) {}
  };

  private final Session session;
  private final BitSet leaves;
  private final Listing listing;
  private final RecordPass pass;
  private Request current;
  private boolean isAtEnd;

  RecordSource(Session session, Request select) {
    ClusterConfig config = session.context.config();
    this.session = session;
    this.leaves = Session.setOf(select.message.indexes);
    this.listing = new Listing(config.versionMode(), config.repair().listingBytes());
    this.pass = session.newPass();
    this.current = select;
  }

  /// Opens the pass before the receiver lists its keys, so that what clients write in between is not sent again.
  void open() {
    Session.run(pass, OPENER, () -> current.reply(), current::refuse);
  }

  void serve(Request request) {
    if (request.senderId != current.senderId || !(isAtEnd || pass.isPaused())) {
      request.refuse("has no open pass for node " + request.senderId);
      return;
    }
    current = request;
    if (request.message.kind == Kind.FETCH) {
      fetch(new RecordPage());
    } else if (listing.add(new UnsafeBuffer(request.message.bytes))) {
      request.reply();
    } else {
      request.refuse("received a malformed listing");
    }
  }

  private void fetch(RecordPage page) {
    if (isAtEnd) {
      reply(page);
      return;
    }
    Session.run(pass, page.filledBy(record -> {
      if (leaves.get(session.forest.leafOf(record.token())) && !record.isPurged(session.fence)
          && listing.lacks(record)) {
        page.add(record, record.expiryMillis(), record.value());
      }
    }), () -> reply(page), current::refuse);
  }

  private void reply(RecordPage page) {
    isAtEnd = pass.isAtEnd();
    current.reply(page);
    if (page.count() == 0) {
      session.closeSource();
    }
  }

  void close() {
    current.refuse("has abandoned a pass");
    pass.close();
  }
}
