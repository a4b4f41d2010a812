package org.rumbench.study.flash;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.rumbench.harness.UserException;
import org.rumbench.harness.plan.Configuration;
import org.rumbench.harness.targets.NodeSample;
import org.rumbench.result.Cell;
import org.rumbench.result.Mark;
import org.rumbench.result.MarkCause;
import org.rumbench.result.MarkKind;
import org.rumbench.result.TimelineRow;
import org.rumbench.storage.IoPurpose;
import org.rumbench.storage.flash.FlashGeometry;
import org.rumbench.storage.flash.FlashTranslationLayer;
import org.rumbench.storage.flash.FlashVolume;
import org.rumbench.storage.sim.PageListener;
import org.rumbench.storage.sim.SimPageCache;
import org.rumbench.study.Probe;

/// Feeds each node's write-back to one flash volume per variant, and counts from the first measured phase until the
/// target has settled.
final class FlashProbe implements Probe {
  static final String NODES = "nodes";
  static final String CAPACITY_PAGES = "capacityPages";
  static final String BLOCK_PAGES = "blockPages";
  static final String SPARE_BLOCKS = "spareBlocks";
  static final String PEAK_PAGES = "peakPages";
  static final String WARM_UP_PAGES = "warmUpPages";
  static final String HOST_PAGES = "hostPages";
  static final String RELOCATED_PAGES = "relocatedPages@";
  static final String ERASES = "erases@";
  static final String MAX_BLOCK_ERASES = "maxBlockErases@";
  /// Drive writes after which the initial layout no longer decides what GC finds.
  static final int STEADY_DRIVE_WRITES = 3;

  private final Supplier<List<SimPageCache>> caches;
  private final List<SimPageCache> observedCaches;
  private final FlashGeometry geometry;
  private final List<FlashVolume.Options> variants;
  private final List<List<FlashVolume>> volumesByNode = new ArrayList<>();
  private final Map<String, Double> observations = new TreeMap<>();

  FlashProbe(Configuration settings, Supplier<List<SimPageCache>> caches) {
    this.caches = caches;
    geometry = FlashSettings.geometry(settings);
    variants = FlashSettings.variants(settings);
    observedCaches = caches.get();
    observedCaches.forEach(cache -> cache.setListener(addNode()));
  }

  /// Adds the drives of a node.
  private PageListener addNode() {
    List<FlashVolume> volumes = variants.stream().map(variant -> new FlashVolume(geometry, variant)).toList();
    volumesByNode.add(volumes);
    return new PageListener() {
      @Override
      public void onWritten(int fileId, long firstPage, int pages, IoPurpose purpose) {
        volumes.forEach(volume -> volume.write(fileId, purpose, Math.toIntExact(firstPage), pages));
      }

      @Override
      public void onTruncated(int fileId, long keptPages) {
        volumes.forEach(volume -> volume.free(fileId, Math.toIntExact(keptPages)));
      }

      @Override
      public void onRemoved(int fileId) {
        onTruncated(fileId, 0);
      }
    };
  }

  @Override
  public void afterSlice(String phase) {
    checkCapacity();
  }

  @Override
  public void beforePhase(String phase) {
    checkCapacity();
    if (!observations.containsKey(WARM_UP_PAGES)) {
      observe(WARM_UP_PAGES, overNodes(0, FlashTranslationLayer.Counters::hostPages).getMin());
      volumesByNode.forEach(volumes -> volumes.forEach(volume -> volume.drive().resetCounters()));
    }
  }

  @Override
  public void afterSettle(List<NodeSample> nodes) {
    checkCapacity();
    if (!observedCaches.containsAll(caches.get())) {
      throw new UserException("the flash model does not cover a disk that is added or replaced during the run; set "
          + FlashSettings.CAPACITY + "=0");
    }
    observe(NODES, volumesByNode.size());
    observe(CAPACITY_PAGES, geometry.logicalPages());
    observe(BLOCK_PAGES, geometry.blockPages());
    observe(SPARE_BLOCKS, geometry.spareBlocks());
    observe(PEAK_PAGES, peakPages());
    observe(HOST_PAGES, overNodes(0, FlashTranslationLayer.Counters::hostPages).getSum());
    for (int variant = 0; variant < variants.size(); variant++) {
      String label = FlashSettings.label(variants.get(variant));
      observe(RELOCATED_PAGES + label, overNodes(variant, FlashTranslationLayer.Counters::relocatedPages).getSum());
      observe(ERASES + label, overNodes(variant, FlashTranslationLayer.Counters::erases).getSum());
      observe(MAX_BLOCK_ERASES + label, overNodes(variant, FlashTranslationLayer.Counters::maxBlockErases).getMax());
    }
  }

  private void checkCapacity() {
    if (peakPages() > geometry.logicalPages()) {
      throw new UserException(String.format(Locale.ROOT,
          "the flash drive is full: a node's files reached %.1f MiB and may grow further; raise %s",
          peakPages() / FlashSettings.MIB * FlashGeometry.PAGE_BYTES, FlashSettings.CAPACITY));
    }
  }

  private int peakPages() {
    return volumesByNode.stream().mapToInt(volumes -> volumes.getFirst().peakPages()).max().orElse(0);
  }

  private LongSummaryStatistics overNodes(int variant, ToLongFunction<FlashTranslationLayer.Counters> counter) {
    return volumesByNode.stream().map(volumes -> volumes.get(variant).drive().counters()).mapToLong(counter)
        .summaryStatistics();
  }

  private void observe(String key, long value) {
    observations.put(key, (double) value);
  }

  @Override
  public Map<String, Double> observations() {
    return observations;
  }

  @Override
  public Cell amend(Cell cell, List<TimelineRow> timeline) {
    double driveWrites = observations.getOrDefault(WARM_UP_PAGES, 0.0) / geometry.logicalPages();
    if (!observations.containsKey(HOST_PAGES) || driveWrites >= STEADY_DRIVE_WRITES) {
      return cell;
    }
    List<Mark> marks = new ArrayList<>(cell.marks());
    marks.add(new Mark(MarkKind.UNSETTLED, MarkCause.TOO_FEW_WRITES, String.format(Locale.ROOT,
        "study flash: earlier phases wrote %.2f times the drive's capacity, less than %d; raise workload.overwrites",
        driveWrites, STEADY_DRIVE_WRITES)).ofStudy("flash"));
    return cell.withMarks(marks);
  }
}
