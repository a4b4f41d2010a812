package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.storage.sim.DeviceModel;

/// The answer in words. Forecasts that differ by less than their expected error do not rank designs.
final class Verdict {
  /// A simulated load was up to this many times its forecast; see `docs/internals/cost-models.md`.
  static final double LOAD_TOLERANCE = 4.0 / 3;
  /// The same for a node whose data fit in its memory, where few gets miss and so a small error weighs much.
  private static final double CACHED_LOAD_TOLERANCE = 1.8;

  /// The error of a forecast amplification.
  static final double TOLERANCE = 1.2;

  /// WiscKey's cost model finds garbage too late, so it forecasts about a fifth too few writes.
  private static final double WISCKEY_WRITE_ERROR = 1.25;
  /// Keeps ratios of nearly zero, such as the file reads of cached data, from ranking designs.
  private static final double NEGLIGIBLE = 0.02;

  private Verdict() {}

  /// The error of the load that is forecast for a node.
  static double loadTolerance(double dataBytes, double memoryBytes) {
    return dataBytes < memoryBytes ? CACHED_LOAD_TOLERANCE : LOAD_TOLERANCE;
  }

  private static double loadTolerance(Scale real) {
    return loadTolerance(real.question().dataBytes(), real.question().memoryBytes());
  }

  static List<String> lines(List<Candidate> all, Scale real) {
    WorkloadProfile workload = real.workload();
    List<Candidate> fitting = all.stream().filter(Candidate::fits).toList();
    Optional<DeviceModel> device = real.question().device();
    List<String> lines = new ArrayList<>();
    if (fitting.isEmpty()) {
      lines.add("Advice: none fits. Raise the limits, or spread the data over more nodes.");
    } else if (fitting.size() == 1) {
      lines.add("Advice: " + names(fitting) + ", the only design that fits.");
      lines.add(price(fitting.getFirst(), fitting));
    } else if (workload.hasScans()) {
      lines.add("Advice: " + names(fitting) + " fit. The I/O of scans is not forecast, so they are not compared; "
          + "compare their throughput on the scale model.");
      fitting.forEach(each -> lines.add(price(each, fitting)));
    } else if (device.isPresent()) {
      List<Candidate> alike =
          highestLoad(fitting, each -> each.demand(workload).on(device.get()), device.get(), loadTolerance(real));
      List<Candidate> best = leastSpace(alike, Candidate::diskBytes);
      lines.add(onDevice(alike, best));
      best.stream().map(each -> price(each, fitting)).forEach(lines::add);
    } else {
      List<Candidate> best = leastIo(fitting, workload.getShare(), workload.writeShare(), workload.recordBytes());
      lines.add(best.size() == 1
          ? "Advice: " + names(best) + ", which has the least I/O per operation of the designs that fit (forecast)."
          : "Advice: no difference between " + names(best) + ": their I/O per operation is negligible, or within "
              + "the error of the forecast. Choose by the resource that is scarcest.");
      best.stream().map(each -> price(each, fitting)).forEach(lines::add);
      if (workload.getShare() > 0 && workload.writeShare() > 0) {
        lines.add("Least I/O at these amplifications: " + byMix(fitting, workload) + ".");
      }
    }
    device.flatMap(on -> narrowMiss(all, real, on)).ifPresent(lines::add);
    for (Quantity quantity : Quantity.values()) {
      if (quantity != Quantity.MEMORY && fitting.size() > 1 && fitting.getFirst().forecast().containsKey(quantity)) {
        List<Candidate> best = lowest(fitting, each -> each.value(quantity),
            each -> each.value(quantity) * (quantity == Quantity.WRITE ? writeError(each) : 1));
        String leaders = names(best) + (best.size() > 1 ? ", with no significant difference" : "");
        lines.add("Lowest " + quantity.title() + (fitting.size() < all.size() ? " of those that fit: " : ": ")
            + (best.equals(fitting) ? "no difference" : leaders) + ".");
      }
    }
    for (Candidate each : all) {
      if (!each.fits()) {
        lines.add(each.design() + " is ruled out: " + String.join("; ", each.obstacles()) + ".");
      } else if (!each.step().isEmpty()) {
        boolean isForSpace = device.isEmpty() && each.diskBytes() * 2 > real.question().diskBytes();
        lines.add(each.design() + (isForSpace ? " fits the disk only with " : " fits only with ")
            + SpaceLadders.arguments(each.design(), each.step()) + "; its row has these options.");
      }
      real.remarks(Engines.named(each.design()), each.step())
          .forEach(remark -> lines.add(each.design() + " " + remark));
      double use = Math.max(
          each.diskBytes() / real.question().diskBytes(), each.memoryBytes() / real.question().memoryBytes());
      if (each.isCapable() && use > 1 / TOLERANCE && use < TOLERANCE) {
        lines.add(each.design() + " is within 20 % of a limit, so forecast error could change whether it fits.");
      }
      double load = device.map(on -> each.demand(workload).on(on).highest()).orElse(0.0)
          * real.question().operationsPerSecond();
      if (each.isCapable() && use < TOLERANCE && Math.max(load, 1 / load) < loadTolerance(real)) {
        lines.add("The rate is within the error of the load that is forecast for " + each.design() + ".");
      }
    }
    return lines;
  }

  /// Names the designs that only the rate rules out, although they are as good as the best within the error.
  private static Optional<String> narrowMiss(List<Candidate> all, Scale real, DeviceModel device) {
    List<Candidate> withRoom = all.stream().filter(each -> each.hasRoom(real.question())).toList();
    if (withRoom.stream().noneMatch(Candidate::fits)) {
      return Optional.empty();
    }
    List<Candidate> missed =
        highestLoad(withRoom, each -> each.demand(real.workload()).on(device), device, loadTolerance(real)).stream()
            .filter(each -> !each.fits()).toList();
    return missed.isEmpty() ? Optional.empty() : Optional.of("The forecast cannot tell that load from that of "
        + names(missed) + ", ruled out below. Before you choose, lower the rate or measure with tail-latency.");
  }

  private static String onDevice(List<Candidate> alike, List<Candidate> best) {
    if (alike.size() == 1) {
      return "Advice: " + names(best) + ", which serves the highest load of the designs that fit (forecast).";
    }
    return "Advice: " + (best.size() == 1 ? "" : "no difference between ") + names(best) + ". The loads of "
        + names(alike) + " are equal within the error of the forecast, "
        + (best.equals(alike) ? "and so is their disk space." : "so the least disk space decides.");
  }

  /// Those whose load is the highest, within the error of the forecast. `perOperation` is the utilisation at 1 op/s.
  static <T> List<T> highestLoad(
      List<T> all, Function<T, Utilisation> perOperation, DeviceModel device, double error) {
    ToDoubleFunction<T> randomReads = each -> perOperation.apply(each).highest() * (double) device.readIops();
    double least = all.stream().mapToDouble(randomReads).min().orElseThrow();
    return all.stream()
        .filter(each -> randomReads.applyAsDouble(each) <= Math.max(least * error, NEGLIGIBLE)).toList();
  }

  /// Those that need the least disk space, within the error of the forecast.
  static <T> List<T> leastSpace(List<T> all, ToDoubleFunction<T> diskBytes) {
    return lowest(all, diskBytes, diskBytes);
  }

  private static String price(Candidate chosen, List<Candidate> fitting) {
    // WiscKey's key tree lives in the cache, which this memory leaves out.
    List<Candidate> alike = fitting.stream().filter(each -> isWisckey(each) == isWisckey(chosen)).toList();
    return "The price of " + chosen.design() + ": " + need(chosen, fitting, Candidate::diskBytes, AdviceText::disk, "disk")
        + " and " + need(chosen, alike, Candidate::memoryBytes, AdviceText::memory, "memory") + ", at its peak.";
  }

  private static String need(
      Candidate chosen, List<Candidate> fitting, ToDoubleFunction<Candidate> bytes, DoubleFunction<String> text, String of) {
    Candidate least = fitting.stream().min(Comparator.comparingDouble(bytes)).orElseThrow();
    double ratio = bytes.applyAsDouble(chosen) / bytes.applyAsDouble(least);
    return text.apply(bytes.applyAsDouble(chosen)) + " of " + of + (ratio < TOLERANCE ? "" : String.format(Locale.ROOT,
        " (%.1f times the %s of %s)", ratio, text.apply(bytes.applyAsDouble(least)), least.design()));
  }

  private static String byMix(List<Candidate> fitting, WorkloadProfile workload) {
    List<String> ranges = new ArrayList<>();
    IntFunction<List<Candidate>> best = percent ->
        leastIo(fitting, percent / 100.0, 1 - percent / 100.0, workload.recordBytes());
    int from = 0;
    for (int percent = 0; percent <= 100; percent += 10) {
      if (percent == 100 || !best.apply(percent + 10).equals(best.apply(percent))) {
        ranges.add(names(best.apply(percent)) + " with " + (from == percent ? "" : from + " to ") + percent + " % gets");
        from = percent + 10;
      }
    }
    return String.join("; ", ranges);
  }

  private static List<Candidate> leastIo(List<Candidate> fitting, double getShare, double writeShare, int recordBytes) {
    return lowest(fitting, each -> each.ioKibibytes(getShare, writeShare, recordBytes),
        each -> each.ioKibibytes(getShare, writeShare * writeError(each), recordBytes));
  }

  private static double writeError(Candidate candidate) {
    return isWisckey(candidate) ? WISCKEY_WRITE_ERROR : 1;
  }

  private static boolean isWisckey(Candidate candidate) {
    return candidate.design().equals("wisckey");
  }

  /// Those that no design beats at its `highCost`, which includes the known error of its model.
  private static <T> List<T> lowest(List<T> candidates, ToDoubleFunction<T> cost, ToDoubleFunction<T> highCost) {
    double least = candidates.stream().mapToDouble(highCost).min().orElseThrow();
    return candidates.stream()
        .filter(each -> cost.applyAsDouble(each) <= Math.max(least * TOLERANCE, NEGLIGIBLE)).toList();
  }

  private static String names(List<Candidate> candidates) {
    return AdviceText.list(candidates.stream().map(Candidate::design).toList());
  }
}
