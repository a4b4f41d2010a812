package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import org.rumbench.harness.plan.Engines;
import org.rumbench.harness.plan.SpaceLadders;
import org.rumbench.workload.OperationType;

/// The answer in words. Forecasts that differ by less than their expected error do not rank designs.
final class Verdict {
  private static final double TOLERANCE = 1.2;
  /// WiscKey's cost model finds garbage too late, so it forecasts about a fifth too few writes.
  private static final double WISCKEY_WRITE_ERROR = 1.25;
  /// Keeps ratios of nearly zero, such as the file reads of cached data, from ranking designs.
  private static final double NEGLIGIBLE = 0.02;

  private Verdict() {}

  static List<String> lines(List<Candidate> all, Scale real) {
    WorkloadProfile workload = real.workload();
    List<Candidate> fitting = all.stream().filter(Candidate::fits).toList();
    List<String> lines = new ArrayList<>();
    if (fitting.isEmpty()) {
      lines.add("Advice: none fits. Raise the limits, or spread the data over more nodes.");
    } else if (fitting.size() == 1) {
      lines.add("Advice: " + names(fitting) + ", the only design that fits.");
      lines.add(price(fitting.getFirst(), fitting));
    } else if (workload.share(OperationType.SCAN) > workload.getShare() / 100) {
      lines.add("Advice: " + names(fitting) + " fit. The I/O of scans is not forecast, so they are not compared; "
          + "compare their throughput on the scale model.");
      fitting.forEach(each -> lines.add(price(each, fitting)));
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
        lines.add(each.design() + " fits the disk only with " + SpaceLadders.arguments(each.design(), each.step())
            + "; its row has these options.");
      }
      real.remarks(Engines.named(each.design()), each.step())
          .forEach(remark -> lines.add(each.design() + " " + remark));
      double use = Math.max(
          each.diskBytes() / real.question().diskBytes(), each.memoryBytes() / real.question().memoryBytes());
      if (each.isCapable() && use > 1 / TOLERANCE && use < TOLERANCE) {
        lines.add(each.design() + " is within 20 % of a limit, so forecast error could change whether it fits.");
      }
    }
    return lines;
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
  private static List<Candidate> lowest(
      List<Candidate> candidates, ToDoubleFunction<Candidate> cost, ToDoubleFunction<Candidate> highCost) {
    double least = candidates.stream().mapToDouble(highCost).min().orElseThrow();
    return candidates.stream()
        .filter(each -> cost.applyAsDouble(each) <= Math.max(least * TOLERANCE, NEGLIGIBLE)).toList();
  }

  private static String names(List<Candidate> candidates) {
    return candidates.stream().map(Candidate::design).collect(Collectors.joining(", "))
        .replaceFirst(", ([^,]*)$", " and $1");
  }
}
