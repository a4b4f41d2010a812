package org.rumbench.simulation;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;
import org.rumbench.engine.Capability;
import org.rumbench.engine.EngineContext;
import org.rumbench.engine.EngineFactory;
import org.rumbench.engine.OpenJob;
import org.rumbench.engine.OptionSpec;
import org.rumbench.storage.ForwardingFile;
import org.rumbench.storage.ForwardingStorage;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.Storage;
import org.rumbench.storage.StorageFile;

/// One node's design, whose files can get a flipped bit for good.
final class RottingDisk implements EngineFactory {
  private final EngineFactory design;
  private final Map<String, Long> flipped = new HashMap<>();
  private @Nullable Storage opened;

  RottingDisk(EngineFactory design) {
    this.design = design;
  }

  /// Flips a bit so far into the engine's largest SSTable or merged segment.
  void flip(double share) {
    Storage storage = Objects.requireNonNull(opened);
    String file = storage.list().stream().filter(name -> name.endsWith(".table") || name.startsWith("merge-"))
        .max(Comparator.comparingLong(storage::lengthBytes)).orElseThrow();
    flipped.put(file, (long) (share * (double) storage.lengthBytes(file)));
  }

  @Override
  public String name() {
    return design.name();
  }

  @Override
  public String summary() {
    return design.summary();
  }

  @Override
  public Set<Capability> capabilities() {
    return design.capabilities();
  }

  @Override
  public List<OptionSpec> options() {
    return design.options();
  }

  @Override
  public OpenJob open(EngineContext context) {
    opened = context.storage();
    return design.open(new EngineContext(
        context.environment(), rotting(context.storage()), context.options(), context.listener(), context.corruptBlocks()));
  }

  private Storage rotting(Storage sound) {
    return new ForwardingStorage(sound) {
      @Override
      public Storage sub(String name) {
        return rotting(storage.sub(name));
      }

      @Override
      public StorageFile create(String name, IoPurpose purpose) {
        return rotting(storage.create(name, purpose));
      }

      @Override
      public StorageFile open(String name, IoPurpose purpose) {
        return rotting(storage.open(name, purpose));
      }
    };
  }

  private StorageFile rotting(StorageFile sound) {
    return new ForwardingFile(sound) {
      @Override
      public void read(long offsetBytes, MutableDirectBuffer target, int targetOffset, int lengthBytes, IoPurpose purpose) {
        file.read(offsetBytes, target, targetOffset, lengthBytes, purpose);
        long index = flipped.getOrDefault(name(), -1L) - offsetBytes;
        if (index >= 0 && index < lengthBytes) {
          target.putByte(targetOffset + (int) index, (byte) (target.getByte(targetOffset + (int) index) ^ 1));
        }
      }
    };
  }
}
