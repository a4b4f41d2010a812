package org.rumbench.harness.advise;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rumbench.engine.cost.BackgroundReads;
import org.rumbench.storage.sim.Device;
import org.rumbench.storage.sim.DeviceModel;

/// The requests that some operations send to a device, with direct reads and without an fsync per write.
record DiskDemand(List<Requests> requests) {
  /// The storage splits longer reads at this size, and starts write-back after it.
  private static final int MAX_REQUEST_BYTES = 128 << 10;

  /// @param isSerial whether each waits for the one before, in one thread
  record Requests(boolean isWrite, double count, double bytesEach, boolean isSerial) {
    static Requests of(boolean isWrite, double count, double bytesEach, boolean isSerial) {
      double parts = Math.ceil(bytesEach / MAX_REQUEST_BYTES);
      return new Requests(isWrite, count * parts, bytesEach / parts, isSerial);
    }
  }

  /// Of one get. A read of `readBytes` at any offset covers one more page.
  static DiskDemand ofGet(double fileReads, double readBytes) {
    return new DiskDemand(List.of(Requests.of(false, fileReads, readBytes + Device.PAGE_BYTES, false)));
  }

  /// Of one write, with the background work that it causes.
  static DiskDemand ofWrite(double writtenBytes, BackgroundReads background) {
    double randomReadBytes = background.randomReads() > 0 ? background.randomBytes() / background.randomReads() : 0;
    return new DiskDemand(List.of(
        Requests.of(true, writtenBytes / MAX_REQUEST_BYTES, MAX_REQUEST_BYTES, false),
        Requests.of(false, background.sequentialBytes() / MAX_REQUEST_BYTES, MAX_REQUEST_BYTES, false),
        Requests.of(false, background.randomReads(), randomReadBytes + Device.PAGE_BYTES, true)));
  }

  DiskDemand times(double factor) {
    return new DiskDemand(requests.stream()
        .map(each -> new Requests(each.isWrite, factor * each.count, each.bytesEach, each.isSerial)).toList());
  }

  DiskDemand plus(DiskDemand other) {
    return new DiskDemand(Stream.concat(requests.stream(), other.requests.stream()).toList());
  }

  double count() {
    return requests.stream().mapToDouble(Requests::count).sum();
  }

  double bytes() {
    return requests.stream().mapToDouble(each -> each.count * each.bytesEach).sum();
  }

  /// If this is the demand of one second.
  Utilisation on(DeviceModel device) {
    Map<Limit, Double> nanos = new EnumMap<>(Limit.class);
    for (Requests each : requests) {
      double pages = each.bytesEach / Device.PAGE_BYTES;
      int wholePages = (int) Math.round(pages);
      if (device.hasBurst()) {
        nanos.merge(Limit.REQUESTS, each.count * device.requestNanos(each.isWrite), Double::sum);
        nanos.merge(Limit.BYTES, each.count * pages * device.pageNanos(each.isWrite), Double::sum);
      } else {
        nanos.merge(Limit.BUSY_TIME, each.count * device.serviceNanos(each.isWrite, wholePages, false), Double::sum);
      }
      if (each.isSerial) {
        nanos.merge(Limit.GC_LOOKUPS, each.count * device.loneReadNanos(wholePages), Double::sum);
      }
    }
    return new Utilisation(nanos).times(1e-9);
  }
}
