package org.rumbench.cluster.handoff;

import org.agrona.DirectBuffer;
import org.rumbench.cluster.message.ReplicaWrite;
import org.rumbench.coding.RecordLogReader;
import org.rumbench.dump.DumpSink;
import org.rumbench.dump.FileFormat;
import org.rumbench.dump.KeyText;
import org.rumbench.dump.RecordLogDump;
import org.rumbench.storage.ByteSource;

/// Hints for one node, as text: `0002-0000000100000001.hints`.
public final class HintFormat implements FileFormat {
  /// For the service loader.
  public HintFormat() {}

  @Override
  public String name() {
    return "hints for another node";
  }

  @Override
  public boolean recognisesName(String fileName) {
    return HintDescriptor.isName(fileName);
  }

  @Override
  public boolean recognisesHead(DirectBuffer head, int length) {
    return RecordLogDump.recognises(head, length, HintDescriptor.MAGIC);
  }

  @Override
  public void dump(ByteSource source, DumpSink sink) {
    boolean isNamed = HintDescriptor.isName(source.name());
    if (isNamed) {
      sink.part(0, "node", "for node " + HintDescriptor.nodeId(source.name()));
    }
    RecordLogDump.dump(
        source, sink, HintDescriptor.MAGIC, isNamed ? HintDescriptor.logId(source.name()) : RecordLogDump.NO_ID,
        RecordLogDump.Ending.MAY_BE_OPEN, HintFormat::hint);
  }

  private static void hint(RecordLogReader unit, DumpSink sink) {
    ReplicaWrite write = new ReplicaWrite();
    if (!HintCodec.decode(unit.payloadBuffer(), unit.payloadIndex(), unit.payloadLength(), write)) {
      sink.damage(unit.payloadOffset(), "a unit that is not a valid hint");
      return;
    }
    sink.part(unit.payloadOffset(), "hint", write.isDelete ? "delete" : "put", "version " + write.version,
        "key " + KeyText.of(write.key.buffer(), write.key.offset(), write.key.length()),
        write.isDelete ? "" : "value " + write.value.length() + " bytes",
        write.expiryMillis == 0 ? "" : "expires " + write.expiryMillis);
  }
}
