package org.rumbench.engine.cost;

import java.util.List;

/// The misses of an LRU page cache that gets fill and writes do not.
///
/// A page is cached if it was read within the cache's characteristic time (Che's approximation) and has not been
/// rewritten since. Log-structured stores sort records by age, which packs hot keys together; so files are described
/// as zones of record age. Time is counted in writes.
public final class CacheModel {
  /// Size of a page of the read cache.
  public static final int PAGE_BYTES = 4096;

  private static final double TIME_STEP = 1.3;
  /// Ages of a zone's pages, relative to their mean.
  private static final double[] PAGE_AGES = {0.25, 0.75, 1.25, 1.75};

  /// The files in which a get finds the keys that were last written between `fromAge` and `toAge` writes ago.
  ///
  /// @param bytes      their size
  /// @param pageAge    mean time since a page was written
  /// @param entryBytes size of one key's entry
  /// @param readBytes  size of one read: a block or an entry
  public record Zone(
      double fromAge, double toAge, double bytes, double pageAge, double entryBytes, double readBytes) {
    private double share(Popularity.Group group) {
      return (Double.isInfinite(toAge) ? 1 : group.chosen(toAge)) - group.chosen(fromAge);
    }
  }

  private record Misses(double reads, double pages) {}

  private CacheModel() {}

  /// File reads per get, for an engine that uses `usedBytes` of its memory and probes Bloom filters whose
  /// false-positive rates add up to `falsePositives`.
  public static double fileReadsPerGet(Traffic traffic, List<Zone> zones, double usedBytes, double falsePositives) {
    double freePages = (traffic.memoryBytes() - usedBytes) / PAGE_BYTES;
    Misses cold = misses(traffic, zones, 0);
    Misses misses = cold;
    // The pages in the cache are the integral of the miss rate over the characteristic time.
    double gets = 0;
    while (freePages >= 1 && gets < traffic.gets()) {
      double step = Math.min(gets * (TIME_STEP - 1) + 1, freePages / misses.pages());
      freePages -= step * misses.pages();
      gets += step;
      misses = misses(traffic, zones, gets);
    }
    return misses.reads() * (1 - traffic.absentShare() + falsePositives / Math.max(1, cold.reads()));
  }

  /// Per get, if the cache holds what the last `gets` gets have read.
  private static Misses misses(Traffic traffic, List<Zone> zones, double gets) {
    double reads = 0;
    double pages = 0;
    for (Zone zone : zones) {
      double pageAgeGets = traffic.gets() * Math.min(0.5, zone.pageAge() / traffic.writes());
      double neighbourBytes = Math.max(0, PAGE_BYTES + zone.readBytes() - 2 * zone.entryBytes());
      double extraPages = zone.readBytes() / PAGE_BYTES;
      for (double age : PAGE_AGES) {
        double window = Math.min(gets, age * pageAgeGets);
        double unread = 0;
        double readKeys = 0;
        for (Popularity.Group group : traffic.popularity().groups()) {
          double keys = group.keys() * zone.share(group);
          double read = group.chosen(window);
          unread += keys * group.probability() * (1 - read);
          readKeys += keys * read;
        }
        double readKeysPerByte = readKeys / Math.max(PAGE_BYTES, zone.bytes());
        double firstMissed = unread * Math.exp(-readKeysPerByte * neighbourBytes);
        double onlySecondMissed = -firstMissed * Math.expm1(-readKeysPerByte * Math.min(PAGE_BYTES, neighbourBytes));
        reads += firstMissed + Math.min(1, extraPages) * onlySecondMissed;
        pages += firstMissed * (1 + extraPages);
      }
    }
    return new Misses(reads / PAGE_AGES.length, pages / PAGE_AGES.length);
  }
}
