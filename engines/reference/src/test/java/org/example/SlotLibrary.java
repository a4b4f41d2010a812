package org.example;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Properties;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;
import org.rumbench.reference.library.OrderedLibrary;

/// A map that overwrites each value in a slot of its file. It writes whole slots, of the option `slotBytes`, and does
/// not recover.
public final class SlotLibrary extends OrderedLibrary<SlotLibrary.Slots> {
  /// An open store.
  public record Slots(
      NavigableMap<byte[], byte[]> values, Map<byte[], Long> offsets, FileChannel file, int slotBytes) {}

  public SlotLibrary() {
    super("slot-library");
  }

  @Override
  protected Slots open(Path directory, long budgetBytes, Properties options) throws IOException {
    return new Slots(
        new ConcurrentSkipListMap<>(Arrays::compareUnsigned), new ConcurrentSkipListMap<>(Arrays::compareUnsigned),
        FileChannel.open(directory.resolve("slots"), StandardOpenOption.CREATE, StandardOpenOption.WRITE),
        Integer.parseInt(options.getProperty("slotBytes", "1024")));
  }

  @Override
  protected byte @Nullable [] get(Slots slots, byte[] key) {
    return slots.values.get(key);
  }

  @Override
  protected void put(Slots slots, byte[] key, byte[] value) throws IOException {
    long endOffset = slots.file.size();
    long offset = slots.offsets.computeIfAbsent(key, _ -> endOffset);
    slots.file.write(ByteBuffer.wrap(Arrays.copyOf(value, slots.slotBytes)), offset);
    slots.values.put(key, value);
  }

  @Override
  protected void delete(Slots slots, byte[] key) {
    slots.values.remove(key);
  }

  @Override
  protected void sync(Slots slots) throws IOException {
    slots.file.force(false);
  }

  @Override
  protected Iterable<Map.Entry<byte[], byte[]>> scan(Slots slots, byte[] from) {
    return slots.values.tailMap(from).entrySet();
  }

  @Override
  protected void close(Slots slots) throws IOException {
    slots.file.close();
  }
}
