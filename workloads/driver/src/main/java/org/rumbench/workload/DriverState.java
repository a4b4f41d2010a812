package org.rumbench.workload;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongSupplier;

/// What a driver knows of a store: the size and the latest write of each record. Another driver with the same records
/// and seed continues from it. Only one build reads and writes it. On the loop, while no phase runs.
public final class DriverState {
  private final long records;
  private final OperationStream stream;
  private final LiveBytes liveBytes;
  private final StaleReads staleReads;
  private final RecordCheck check;

  DriverState(long records, OperationStream stream, LiveBytes liveBytes, StaleReads staleReads, RecordCheck check) {
    this.records = records;
    this.stream = stream;
    this.liveBytes = liveBytes;
    this.staleReads = staleReads;
    this.check = check;
  }

  /// The writes of a record must not have overlapped, and every write must have succeeded.
  public void save(OutputStream target) throws IOException {
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(target));
    out.writeLong(stream.drawn());
    for (int record = 0; record < records; record++) {
      out.writeInt(liveBytes.maxBytes(record));
      out.writeLong(staleReads.latestWrite(record));
    }
    out.flush();
  }

  /// Takes the place of the load of a new driver. Returns the count of the reads that will find one of these records
  /// missing or stale.
  public LongSupplier restore(InputStream source) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(source));
    long operations = in.readLong();
    stream.skipTo(operations);
    RestoredWrites writes = new RestoredWrites(stream.versions, records, operations);
    for (int record = 0; record < records; record++) {
      int bytes = in.readInt();
      liveBytes.onWriteBegun(record, bytes);
      liveBytes.onWriteEnded(record, bytes, OperationOutcome.Effect.APPLIED);
      writes.add(in.readLong());
    }
    check.watch(writes);
    return writes::lost;
  }
}
