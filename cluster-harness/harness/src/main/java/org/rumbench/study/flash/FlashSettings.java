package org.rumbench.study.flash;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.plan.Key;
import org.rumbench.harness.plan.store.PlannedChanges;
import org.rumbench.harness.plan.workload.WorkloadSettings;
import org.rumbench.storage.flash.FlashGeometry;
import org.rumbench.storage.flash.FlashVolume;
import org.rumbench.storage.flash.PageAllocator;

/// The `flash.*` settings: a geometry, and the variants of the file system that are modelled on it.
final class FlashSettings {
  static final double MIB = 1 << 20;

  private static final String BOTH = "both";
  private static final int PAGE_KIB = FlashGeometry.PAGE_BYTES >> 10;
  private static final int HEAP_BYTES_PER_PAGE = 12;
  private static final int HEAP_BYTES_PER_BLOCK = 28;

  static final Key<Long> CAPACITY = Key.count("flash.capacityMiB", 0,
      "usable capacity of a modelled flash drive under each node; needs target=simulated and a device; 0: none")
      .atMost(1 << 20);
  static final Key<Long> BLOCK =
      Key.positive("flash.eraseBlockKiB", 1024, "size of an erase block, a multiple of 4").onlyIf(CAPACITY);
  static final Key<Double> SPARE = Key.decimal("flash.overProvisioningPercent", "7",
      "spare flash as a percentage of the capacity, rounded to whole erase blocks").within(0, 400).onlyIf(CAPACITY);
  static final Key<String> ALLOCATOR = Key.choice("flash.allocator", BOTH, List.of("first-fit", "next-fit", BOTH),
      "the file system allocates the lowest free address, or the next one after its last allocation").onlyIf(CAPACITY);
  static final Key<String> TRIM = Key.choice("flash.trim", BOTH, List.of("false", "true", BOTH),
      "whether the file system sends TRIM for freed pages").onlyIf(CAPACITY);
  static final Key<String> STREAMS = Key.choice("flash.streams", BOTH, List.of("false", "true", BOTH),
      "whether logs, flushes, compactions and GC write to separate erase blocks").onlyIf(CAPACITY);
  static final List<Key<?>> KEYS = List.of(CAPACITY, BLOCK, SPARE, ALLOCATOR, TRIM, STREAMS);

  /// Every variant, in the order of the report.
  static final List<FlashVolume.Options> VARIANTS = Stream.of(PageAllocator.Policy.values())
      .flatMap(allocator -> Stream.of(false, true).flatMap(hasTrim -> Stream.of(false, true)
          .map(hasStreams -> new FlashVolume.Options(allocator, hasTrim, hasStreams))))
      .toList();

  private FlashSettings() {}

  static List<FlashVolume.Options> variants(Configuration settings) {
    return VARIANTS.stream()
        .filter(each -> allows(settings, ALLOCATOR, allocator(each))
            && allows(settings, TRIM, Boolean.toString(each.hasTrim()))
            && allows(settings, STREAMS, Boolean.toString(each.hasStreams())))
        .toList();
  }

  private static boolean allows(Configuration settings, Key<String> key, String value) {
    return List.of(BOTH, value).contains(key.in(settings));
  }

  static String allocator(FlashVolume.Options variant) {
    return variant.allocator().name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The label of a variant's metrics, such as `first-fit-trim-streams`.
  static String label(FlashVolume.Options variant) {
    return allocator(variant) + (variant.hasTrim() ? "-trim" : "") + (variant.hasStreams() ? "-streams" : "");
  }

  static String features(FlashVolume.Options variant) {
    if (variant.hasTrim()) {
      return variant.hasStreams() ? "TRIM and streams" : "TRIM";
    }
    return variant.hasStreams() ? "streams" : "no TRIM or streams";
  }

  static FlashGeometry geometry(Configuration settings) {
    long capacityMiB = CAPACITY.in(settings);
    long blockKiB = BLOCK.in(settings);
    if (blockKiB % PAGE_KIB != 0 || (capacityMiB << 10) % blockKiB != 0) {
      throw new UserException(BLOCK + " is " + blockKiB + ", but must be a multiple of the 4 KiB page and divide "
          + CAPACITY + " (" + capacityMiB + " MiB)");
    }
    int blocks = (int) ((capacityMiB << 10) / blockKiB);
    int spareBlocks = (int) Math.round(blocks * SPARE.in(settings) / 100);
    int streams = variants(settings).stream().mapToInt(FlashVolume.Options::streams).max().orElseThrow();
    if (spareBlocks < FlashGeometry.minSpareBlocks(streams)) {
      throw new UserException(SPARE + "=" + settings.text(SPARE.name()) + " leaves " + spareBlocks
          + " spare erase blocks, but GC needs " + FlashGeometry.minSpareBlocks(streams)
          + (streams > 1 ? " with write streams" : "") + "; raise it or " + CAPACITY + ", or lower " + BLOCK);
    }
    return new FlashGeometry((int) (blockKiB / PAGE_KIB), blocks, spareBlocks);
  }

  static void check(Configuration settings) {
    if (!settings.target().hasVirtualTime() || List.of("none", "hdd").contains(settings.text("device"))) {
      throw new UserException(CAPACITY + " needs target=simulated and a device other than hdd, such as device=nvme; "
          + "set those, or " + CAPACITY + "=0");
    }
    if (PlannedChanges.mayChange(settings)) {
      throw new UserException(CAPACITY + " models only the initial nodes' disks; remove it or the membership changes");
    }
    FlashGeometry geometry = geometry(settings);
    double nodes = settings.doubleOf("cluster.nodes");
    double dataMiB =
        WorkloadSettings.workload(settings).loadedBytes() / MIB * settings.doubleOf("cluster.replicas") / nodes;
    if (dataMiB > CAPACITY.in(settings)) {
      throw new UserException(String.format(Locale.ROOT,
          "%s is %s, but each node loads %.1f MiB; raise it to about four times that, or load fewer records",
          CAPACITY, CAPACITY.in(settings), dataMiB));
    }
    double mapsMiB = nodes * variants(settings).size() * geometry.physicalBlocks()
        * ((double) geometry.blockPages() * HEAP_BYTES_PER_PAGE + HEAP_BYTES_PER_BLOCK) / MIB;
    if (mapsMiB > settings.doubleOf("jvm.heapMiB") / 2) {
      throw new UserException(String.format(Locale.ROOT,
          "%s=%s needs %,.0f MiB of page maps, over half of jvm.heapMiB; lower it or raise that",
          CAPACITY, CAPACITY.in(settings), mapsMiB));
    }
  }
}
