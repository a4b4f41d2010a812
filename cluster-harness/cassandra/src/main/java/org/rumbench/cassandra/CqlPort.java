package org.rumbench.cassandra;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.ConsistencyLevel;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverTimeoutException;
import com.datastax.oss.driver.api.core.NoNodeAvailableException;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.BoundStatement;
import com.datastax.oss.driver.api.core.cql.PreparedStatement;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.ReadTimeoutException;
import com.datastax.oss.driver.api.core.servererrors.UnavailableException;
import com.datastax.oss.driver.api.core.servererrors.WriteTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.workload.DriverLoop;
import org.rumbench.workload.KeyValueTarget;
import org.rumbench.workload.Operation;
import org.rumbench.workload.OperationCompletion;
import org.rumbench.workload.OperationOutcome;

/// The workload's port on a CQL session: a key is the primary key of a table, a record one blob. Answers come on threads
/// of the session and are handed over to the driver's loop.
final class CqlPort implements KeyValueTarget {
  private final CqlSession session;
  private final DriverLoop loop;
  private final PreparedStatement read;
  private final PreparedStatement write;
  private final PreparedStatement delete;
  private final Duration timeout;
  private volatile String lastFailure = "";

  /// `table` exists, with the columns `k` and `v`.
  CqlPort(
      CqlSession session, String table, ConsistencyLevel reads, ConsistencyLevel writes, Duration timeout, DriverLoop loop) {
    this.session = session;
    this.loop = loop;
    this.timeout = timeout;
    this.read = prepared("SELECT v FROM " + table + " WHERE k = ?", reads);
    this.write = prepared("INSERT INTO " + table + " (k, v) VALUES (?, ?)", writes);
    this.delete = prepared("DELETE FROM " + table + " WHERE k = ?", writes);
  }

  private PreparedStatement prepared(String cql, ConsistencyLevel level) {
    return session.prepare(SimpleStatement.newInstance(cql).setConsistencyLevel(level));
  }

  @Override
  public void submit(Operation operation, OperationCompletion completion) {
    ByteBuffer key = copied(operation.key(), operation.keyLength());
    BoundStatement statement = switch (operation.request()) {
      case GET -> read.bind(key);
      case PUT -> write.bind(key, copied(operation.value(), operation.valueLength()));
      case DELETE -> delete.bind(key);
      case SCAN, DELETE_RANGE -> null;
    };
    if (statement == null) {
      completion.onCompleted(operation, OperationOutcome.UNSUPPORTED);
      return;
    }
    session.executeAsync(statement.setTimeout(timeout)).whenComplete((rows, failure) ->
        loop.execute(() -> completion.onCompleted(operation, outcome(operation, rows, failure))));
  }

  /// The session may still hold a request that has timed out, when the operation's buffers are the driver's again.
  private static ByteBuffer copied(DirectBuffer buffer, int length) {
    byte[] bytes = new byte[length];
    buffer.getBytes(0, bytes);
    return ByteBuffer.wrap(bytes);
  }

  /// On the driver's loop.
  private OperationOutcome outcome(Operation operation, @Nullable AsyncResultSet rows, @Nullable Throwable failure) {
    if (failure != null || rows == null) {
      Throwable cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
      lastFailure = String.valueOf(cause);
      return outcome(cause);
    }
    return switch (operation.request()) {
      case GET -> found(operation, rows.one());
      default -> OperationOutcome.OK;
    };
  }

  private static OperationOutcome found(Operation operation, @Nullable Row row) {
    ByteBuffer value = row == null ? null : row.getByteBuffer(0);
    if (value == null) {
      return OperationOutcome.NOT_FOUND;
    }
    int length = value.remaining();
    operation.ensureValueCapacity(length);
    operation.value().putBytes(0, value, value.position(), length);
    operation.setValueLength(length);
    return OperationOutcome.OK;
  }

  /// A write that failed may have taken effect unless no replica was asked.
  static OperationOutcome outcome(@Nullable Throwable failure) {
    return switch (failure) {
      case DriverTimeoutException _, ReadTimeoutException _, WriteTimeoutException _ -> OperationOutcome.TIMED_OUT;
      case UnavailableException _, NoNodeAvailableException _ -> OperationOutcome.UNAVAILABLE;
      // The driver retries "unavailable" on the next node, and reports this when none is left.
      case AllNodesFailedException all when all.getAllErrors().values().stream().flatMap(List::stream)
          .allMatch(UnavailableException.class::isInstance) -> OperationOutcome.UNAVAILABLE;
      case null, default -> OperationOutcome.FAILED;
    };
  }

  /// What the latest failure said; empty if there was none. Any thread.
  String lastFailure() {
    return lastFailure;
  }
}
