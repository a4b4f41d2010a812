package org.rumbench.ycsb;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.Vector;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.rumbench.harness.UserException;
import org.rumbench.runtime.system.JvmFlags;
import org.rumbench.storage.StorageException;
import org.rumbench.store.Store;
import org.rumbench.store.Utf8;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.DBException;
import site.ycsb.Status;

/// The binding of the stock YCSB client to a Rumbench cluster or to one bare engine, both in the client's own process:
/// `site.ycsb.Client -db org.rumbench.ycsb.RumbenchClient -p rumbench.data.dir=PATH`.
///
/// **Settings** are YCSB properties: `rumbench.` and a name that `./rumbench settings` lists. A mistake is a
/// [DBException] of [#init] with one line that says how to mend it.
///
/// **Threads.** One owner for each object, as YCSB has it; all objects of a process share one open store. The first
/// [#init] opens it, the last [#cleanup] closes it.
///
/// **Records** are stored with the names of their fields, as this module's `FORMAT.md` says. [#update] reads the
/// record, changes the fields given and writes it back, unless the client writes all fields (`writeallfields=true`). Of
/// updates of one record at the same time the later one wins as a whole. There is one table; its name is not stored.
///
/// **Failures** are a [Status]; the first of each kind is explained on standard error. `TIMED_OUT`, which YCSB does not
/// know, means that nobody knows whether a write took effect.
public final class RumbenchClient extends DB {
  /// What has been explained in this process.
  private static final Set<Status> EXPLAINED = ConcurrentHashMap.newKeySet();

  private static final Failure CORRUPT =
      new Failure(Status.UNEXPECTED_STATE, "a value is corrupt, or was not written by this client");

  private @Nullable Store store;
  private String table = "";
  private boolean isWritingAllFields;

  /// For YCSB, which then sets the properties.
  public RumbenchClient() {}

  @Override
  public void init() throws DBException {
    table = getProperties().getProperty("table", "usertable");
    isWritingAllFields = Boolean.parseBoolean(getProperties().getProperty("writeallfields", "false"));
    try {
      JvmFlags.check();
      store = SharedStore.join(getProperties(), Demands.UNKNOWN).store();
    } catch (UserException | IllegalArgumentException | IllegalStateException | StorageException e) {
      throw refusal(e);
    }
  }

  /// The client prints the trace of what it catches, twice for each thread; it would hide the line that helps.
  private static DBException refusal(RuntimeException cause) {
    DBException refusal = new DBException(cause.getMessage());
    refusal.setStackTrace(new StackTraceElement[0]);
    return refusal;
  }

  @Override
  public void cleanup() throws DBException {
    if (store == null) {
      return;
    }
    store = null;
    try {
      SharedStore.leave();
    } catch (RuntimeException e) {
      throw new DBException("closing the store failed: " + e.getMessage(), e);
    }
  }

  @Override
  public Status read(
      String asked, String key, @Nullable Set<String> fields, Map<String, ByteIterator> result) {
    return answer(asked, open -> read(open, key, fields, result));
  }

  private static Status read(Store open, String key, @Nullable Set<String> fields, Map<String, ByteIterator> result) {
    byte[] value = open.get(bytes(key)).orElse(null);
    if (value == null) {
      return Status.NOT_FOUND;
    }
    return NamedFields.decode(value, fields, result) ? Status.OK : explained(CORRUPT);
  }

  @Override
  @SuppressWarnings("NonApiType") // the signature is DB's
  public Status scan(
      String asked, String key, int count, @Nullable Set<String> fields,
      Vector<HashMap<String, ByteIterator>> result) {
    return answer(asked, open -> {
      for (Map.Entry<byte[], byte[]> entry : open.scan(bytes(key), count)) {
        HashMap<String, ByteIterator> row = new HashMap<>();
        if (!NamedFields.decode(entry.getValue(), fields, row)) {
          return explained(CORRUPT);
        }
        result.add(row);
      }
      return Status.OK;
    });
  }

  @Override
  public Status insert(String asked, String key, Map<String, ByteIterator> values) {
    return answer(asked, open -> {
      open.put(bytes(key), NamedFields.encode(values));
      return Status.OK;
    });
  }

  @Override
  public Status update(String asked, String key, Map<String, ByteIterator> values) {
    if (isWritingAllFields) {
      return insert(asked, key, values);
    }
    return answer(asked, open -> {
      Map<String, ByteIterator> fields = new LinkedHashMap<>();
      Status found = read(open, key, null, fields);
      if (found.isOk()) {
        fields.putAll(values);
        open.put(bytes(key), NamedFields.encode(fields));
      }
      return found;
    });
  }

  @Override
  public Status delete(String asked, String key) {
    return answer(asked, open -> {
      open.delete(bytes(key));
      return Status.OK;
    });
  }

  private static byte[] bytes(String key) {
    return Utf8.encode(key, "the key");
  }

  private Status answer(String asked, Function<Store, Status> request) {
    Store open = store;
    if (open == null) {
      throw new IllegalStateException("no store is open; init() comes first");
    }
    if (!asked.equals(table)) {
      return explained(new Failure(Status.BAD_REQUEST, "there is one table, " + table + ", and not " + asked));
    }
    try {
      return request.apply(open);
    } catch (RuntimeException e) {
      SharedStore.blockIfExiting();
      return explained(Failure.of(e));
    }
  }

  private static Status explained(Failure failure) {
    if (EXPLAINED.add(failure.status())) {
      System.err.println("rumbench: the first " + failure.status().getName() + " is: " + failure.cause());
    }
    return failure.status();
  }
}
