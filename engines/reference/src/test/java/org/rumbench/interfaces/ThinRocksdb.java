package org.rumbench.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Vector;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.Client;
import site.ycsb.DB;
import site.ycsb.Status;

/// The least that a YCSB binding of RocksDB has to do for workload A. YCSB's own is not in Maven Central.
public final class ThinRocksdb extends DB {
  private static @Nullable BareRocksdb shared;

  private final BareRocksdb database = Objects.requireNonNull(shared);

  /// For YCSB.
  public ThinRocksdb() {}

  /// Takes a directory, and then the client's arguments. Opens and closes outside YCSB's `RunTime`, as we do.
  public static void main(String[] arguments) throws RocksDBException {
    BareRocksdb opened = new BareRocksdb(Path.of(arguments[0]), false);
    shared = opened;
    // The client never returns: it calls System.exit.
    Runtime.getRuntime().addShutdownHook(new Thread(opened::close));
    Client.main(Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  @Override
  public Status read(String table, String key, @Nullable Set<String> fields, Map<String, ByteIterator> result) {
    try {
      byte[] value = database.get(key.getBytes(UTF_8));
      if (value == null) {
        return Status.NOT_FOUND;
      }
      for (ByteBuffer in = ByteBuffer.wrap(value); in.hasRemaining(); ) {
        int nameBytes = in.getShort();
        int fieldBytes = in.getInt();
        int start = in.position();
        result.put(new String(value, start, nameBytes, UTF_8),
            new ByteArrayByteIterator(value, start + nameBytes, fieldBytes));
        in.position(start + nameBytes + fieldBytes);
      }
      return Status.OK;
    } catch (RocksDBException _) {
      return Status.ERROR;
    }
  }

  @Override
  public Status update(String table, String key, Map<String, ByteIterator> values) {
    Map<String, ByteIterator> fields = new HashMap<>();
    Status found = read(table, key, null, fields);
    fields.putAll(values);
    return found.isOk() ? insert(table, key, fields) : found;
  }

  @Override
  public Status insert(String table, String key, Map<String, ByteIterator> values) {
    int bytes = 0;
    for (Map.Entry<String, ByteIterator> field : values.entrySet()) {
      bytes += Short.BYTES + Integer.BYTES + field.getKey().length() + (int) field.getValue().bytesLeft();
    }
    ByteBuffer out = ByteBuffer.wrap(new byte[bytes]);
    values.forEach((name, field) -> out.putShort((short) name.length()).putInt((int) field.bytesLeft())
        .put(name.getBytes(UTF_8)).put(field.toArray()));
    try {
      database.put(key.getBytes(UTF_8), out.array());
      return Status.OK;
    } catch (RocksDBException _) {
      return Status.ERROR;
    }
  }

  @Override
  @SuppressWarnings("NonApiType") // the signature is DB's
  public Status scan(
      String table, String key, int count, @Nullable Set<String> fields, Vector<HashMap<String, ByteIterator>> result) {
    return Status.NOT_IMPLEMENTED;
  }

  @Override
  public Status delete(String table, String key) {
    return Status.NOT_IMPLEMENTED;
  }
}
