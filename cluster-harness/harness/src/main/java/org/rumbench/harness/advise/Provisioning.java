package org.rumbench.harness.advise;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.rumbench.analysis.text.Units;
import org.rumbench.harness.advise.DesignSizing.Cluster;
import org.rumbench.storage.sim.DeviceModel;

/// Finds the IOPS and the bandwidth of a cloud volume at which a service needs fewer nodes.
final class Provisioning {
  /// The most that one gp3 volume can have.
  private static final long MAX_IOPS = 80_000;
  private static final long MAX_BYTES_PER_SECOND = 2_000L << 20;
  /// Above its baseline, gp3 allows IOPS by the size of the volume, and bandwidth by the IOPS.
  private static final long IOPS_PER_GIB = 500;
  private static final long BYTES_PER_REQUEST = 256 << 10;
  private static final MathContext ROUNDED_UP = new MathContext(2, RoundingMode.CEILING);

  private Provisioning() {}

  /// Empty unless the volume sets the advised count, and a faster one would lower it. `diskBytes` is the size of
  /// the volume; infinite if the user gave none.
  static Optional<String> sentence(ClusterSizing sizing, DeviceModel volume, double diskBytes) {
    Cluster advised = sizing.advised();
    Optional<Limit> limit = sizing.limit(advised).filter(each -> each == Limit.REQUESTS || each == Limit.BYTES);
    if (limit.isEmpty() || advised.isLowerBound()) {
      return Optional.empty();
    }
    DeviceModel needed = needed(sizing, volume);
    ClusterSizing faster = sizing.on(needed);
    Cluster smaller = ofDesign(faster.smallest(), advised).orElseGet(faster::advised);
    if (smaller.nodes() >= advised.nodes()) {
      return Optional.empty();
    }
    List<String> rates = new ArrayList<>();
    List<String> options = new ArrayList<>();
    if (needed.readIops() != volume.readIops() || needed.writeIops() != volume.writeIops()) {
      rates.add(Units.number((double) needed.readIops()) + " IOPS");
      options.add(options("Iops=" + needed.readIops()));
    }
    if (needed.readBytesPerSecond() != volume.readBytesPerSecond()
        || needed.writeBytesPerSecond() != volume.writeBytesPerSecond()) {
      rates.add(Units.number((double) needed.readBytesPerSecond() / 1e6) + " MB/s");
      options.add(options("BytesPerSecond=" + needed.readBytesPerSecond()));
    }
    size(needed.readIops(), Double.isFinite(diskBytes) ? diskBytes : smaller.needs().diskBytes()).ifPresent(rates::add);
    String cpu = smaller.isLowerBound()
        ? " and their CPU serves " + Units.number(smaller.requestsPerSecond()) + " op/s"
        : "";
    return Optional.of("The volume's %s this count. With %s per volume, %s would need %s, if the instances sustain "
        .formatted(limit.get() == Limit.REQUESTS ? "IOPS set" : "bandwidth sets", AdviceText.list(rates),
            smaller.design(), smaller.size())
        + "that" + cpu + ": add " + String.join(" ", options));
  }

  /// The size that the IOPS need, unless a volume of `bytes` allows them.
  private static Optional<String> size(long iops, double bytes) {
    long gibibytes = Math.ceilDiv(iops, IOPS_PER_GIB);
    boolean isTooSmall = iops > DeviceModel.GP3.readIops() && bytes < (gibibytes << 30);
    return Optional.of("a size of at least " + gibibytes + " GiB").filter(_ -> isTooSmall);
  }

  /// The advised design stays if it is among the smallest.
  private static Optional<Cluster> ofDesign(List<Cluster> smallest, Cluster advised) {
    return smallest.stream().filter(each -> each.design().equals(advised.design())).findFirst();
  }

  /// A volume has one figure for reads and writes, but the model has a key for each.
  private static String options(String ending) {
    return "--set device.read" + ending + " --set device.write" + ending;
  }

  /// The volume that the smallest cluster on the fastest one needs. No rate is lower than before.
  private static DeviceModel needed(ClusterSizing sizing, DeviceModel volume) {
    long iops = Math.max(volume.readIops(), volume.writeIops());
    long bytesPerSecond = Math.max(volume.readBytesPerSecond(), volume.writeBytesPerSecond());
    DeviceModel fastest = withRates(volume, Math.max(iops, MAX_IOPS), Math.max(bytesPerSecond, MAX_BYTES_PER_SECOND));
    List<Cluster> smallest = sizing.on(fastest).smallest();
    Utilisation used = ofDesign(smallest, sizing.advised())
        .orElse(Collections.min(smallest, Comparator.comparingDouble(each -> each.perOperation().highest()))).used();
    long bandwidth = rate(used, Limit.BYTES, bytesPerSecond, fastest.readBytesPerSecond());
    long leastIops = bandwidth > bytesPerSecond ? Math.ceilDiv(bandwidth, BYTES_PER_REQUEST) : 0;
    return withRates(volume, Math.max(leastIops, rate(used, Limit.REQUESTS, iops, fastest.readIops())), bandwidth);
  }

  private static long rate(Utilisation used, Limit limit, long present, long most) {
    double needed = used.shares().getOrDefault(limit, 0.0) * most;
    return needed <= present ? present : Math.min(most, BigDecimal.valueOf(needed).round(ROUNDED_UP).longValue());
  }

  private static DeviceModel withRates(DeviceModel volume, long iops, long bytesPerSecond) {
    return new DeviceModel(volume.cost(), bytesPerSecond, bytesPerSecond, iops, iops, volume.latencyNanos(),
        volume.writeLatencyNanos(), volume.syncNanos(), volume.burstNanos(), volume.byteBurstNanos());
  }
}
