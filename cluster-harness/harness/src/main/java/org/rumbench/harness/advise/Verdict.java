package org.rumbench.harness.advise;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.IntFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.rumbench.harness.plan.engines.Engines;
import org.rumbench.harness.plan.engines.SpaceLadders;
import org.rumbench.storage.sim.DeviceModel;

/// The answer for one node in words.
final class Verdict {
  /// A simulated load was up to this many times its forecast; see `docs/internals/cost-models.md`.
  static final double LOAD_TOLERANCE = 4.0 / 3;
  /// The same for a node whose data fit in its memory, where few gets miss and so a small error weighs much.
  private static final double CACHED_LOAD_TOLERANCE = 1.8;

  /// The error of a forecast amplification.
  static final double TOLERANCE = 1.2;

  static final String SCANS = "The I/O of scans is not forecast, so throughputs are not compared; for that, give your "
      + "workload to ./rumbench run tail-latency.";

  private Verdict() {}

  /// The error of the load that is forecast for a node.
  static double loadTolerance(double dataBytes, double memoryBytes) {
    return dataBytes < memoryBytes ? CACHED_LOAD_TOLERANCE : LOAD_TOLERANCE;
  }

  private static double loadTolerance(Scale real) {
    return loadTolerance(real.question().dataBytes(), real.question().memoryBytes());
  }

  static List<String> lines(List<Candidate> all, Scale real) {
    Question question = real.question();
    List<Candidate> fitting = all.stream().filter(Candidate::fits).toList();
    Optional<DeviceModel> device = question.device();
    List<String> lines = new ArrayList<>(advice(all, fitting, question));
    for (Quantity quantity : Quantity.values()) {
      if (quantity != Quantity.MEMORY && fitting.size() > 1 && fitting.getFirst().forecast().containsKey(quantity)) {
        List<Candidate> best = AdviceRule.lowest(fitting, quantity);
        String leaders = names(best) + (best.size() > 1 ? ", with no significant difference" : "");
        lines.add("Lowest " + quantity.title() + (fitting.size() < all.size() ? " of those that fit: " : ": ")
            + (best.equals(fitting) ? "no difference" : leaders) + ".");
      }
    }
    for (Candidate each : all) {
      if (!each.fits()) {
        lines.add(each.design() + " is ruled out: " + String.join("; ", each.obstacles()) + ".");
      } else if (!each.step().isEmpty()) {
        boolean isForSpace = device.isEmpty() && each.diskBytes() * 2 > question.usableDiskBytes();
        lines.add(each.design() + (isForSpace ? " fits the disk only with " : " fits only with ")
            + SpaceLadders.arguments(each.design(), each.step()) + "; its row has these options.");
      }
      real.remarks(Engines.named(each.design()), each.step())
          .forEach(remark -> lines.add(each.design() + " " + remark));
      double use = Math.max(
          each.diskBytes() / question.usableDiskBytes(), each.memoryBytes() / question.memoryBytes());
      if (each.isCapable() && use > 1 / TOLERANCE && use < TOLERANCE) {
        lines.add(each.design() + " is within 20 % of a limit, so forecast error could change whether it fits.");
      }
      double load = device.map(on -> each.demand(question.workload()).on(on).highest()).orElse(0.0)
          * question.operationsPerSecond() / (1 - question.headroom());
      if (each.isCapable() && use < TOLERANCE && Math.max(load, 1 / load) < loadTolerance(real)) {
        lines.add("The rate is within the error of the throughput that is forecast for " + each.design() + ".");
      }
    }
    return lines;
  }

  private static List<String> advice(List<Candidate> all, List<Candidate> fitting, Question question) {
    AdviceRule rule = AdviceRule.of(question);
    List<String> lines = new ArrayList<>();
    if (fitting.isEmpty()) {
      List<Candidate> close = narrowMisses(all, fitting, rule);
      lines.add("Advice: none fits. Raise the limits, " + (question.headroom() > 0 ? "lower --headroom, " : "")
          + "or spread the data over more nodes."
          + (close.isEmpty() ? "" : " Within the error of the forecast, " + names(close) + " could fit."));
      return lines;
    }
    boolean hasScans = question.workload().hasScans();
    List<Candidate> finalists = rule.finalists(fitting);
    List<Candidate> best = rule.best(fitting);
    lines.add("Advice: " + choice(fitting, finalists, best, question) + nearLimits(all, fitting, best, rule));
    best.forEach(each -> lines.add("The price of " + each.design() + ": " + price(each, fitting) + "."));
    Candidate mostWriting = Collections.max(best, Comparator.comparingDouble(each -> each.value(Quantity.WRITE)));
    finalists.stream().min(Comparator.comparingDouble(each -> each.value(Quantity.WRITE))).filter(_ -> !hasScans)
        .flatMap(least -> Wear.remark(mostWriting, least, price(least, fitting))).ifPresent(lines::add);
    boolean isMixed = rule.getShare() > 0 && rule.writeShare() > 0;
    if (question.device().isEmpty() && isMixed && fitting.size() > 1 && !hasScans) {
      lines.add("Least I/O at these amplifications: " + byMix(fitting, question) + ".");
    }
    return lines;
  }

  /// What the advice would be if a forecast near a limit erred.
  private static String nearLimits(
      List<Candidate> all, List<Candidate> fitting, List<Candidate> best, AdviceRule rule) {
    List<Candidate> missed = narrowMisses(all, fitting, rule);
    String text = missed.isEmpty() ? "" : " Within the error of the forecast, " + names(missed)
        + " could fit too, and would be at least equal.";
    List<Candidate> others = fitting.stream().filter(each -> !best.contains(each)).toList();
    boolean isSure = best.stream().anyMatch(each -> each.fitsWithError(rule.node(), 1));
    return isSure || others.isEmpty() ? text : text + " If " + names(best) + " should not fit after all, the next "
        + "best is " + names(rule.best(others)) + ".";
  }

  /// Those that are ruled out by less than the error of the forecast, and would otherwise be among the best.
  private static List<Candidate> narrowMisses(List<Candidate> all, List<Candidate> fitting, AdviceRule rule) {
    return all.stream().filter(each -> !each.fits() && each.fitsWithError(rule.node(), -1))
        .filter(each -> rule.best(Stream.concat(fitting.stream(), Stream.of(each)).toList()).contains(each))
        .toList();
  }

  private static String choice(
      List<Candidate> fitting, List<Candidate> finalists, List<Candidate> best, Question question) {
    boolean hasDevice = question.device().isPresent();
    if (fitting.size() == 1) {
      return names(best) + ", the only design that fits.";
    }
    if (question.workload().hasScans()) {
      return names(best) + ", for the least disk space. " + SCANS;
    }
    if (finalists.size() == 1) {
      return names(best) + ", which " + merit(hasDevice) + " of the designs that fit (forecast).";
    }
    return (best.size() == 1 ? "" : "no difference between ") + names(best) + ". "
        + (hasDevice ? "The throughputs of " : "The bytes per operation of ") + names(finalists)
        + " are equal within the error of the forecast, "
        + (best.equals(finalists) ? "and so is their disk space." : "so the least disk space decides.");
  }

  /// What makes a design a finalist.
  static String merit(boolean hasDevice) {
    return hasDevice ? "has the highest throughput" : "has the least I/O per operation";
  }

  private static String price(Candidate chosen, List<Candidate> fitting) {
    // WiscKey's key tree lives in the cache, which this memory leaves out.
    List<Candidate> alike = fitting.stream().filter(each -> each.isWisckey() == chosen.isWisckey()).toList();
    return need(chosen, fitting, Candidate::diskBytes, AdviceText::disk, "disk")
        + " and " + need(chosen, alike, Candidate::memoryBytes, AdviceText::memory, "memory") + ", at its peak";
  }

  private static String need(
      Candidate chosen, List<Candidate> fitting, ToDoubleFunction<Candidate> bytes, DoubleFunction<String> text, String of) {
    Candidate least = fitting.stream().min(Comparator.comparingDouble(bytes)).orElseThrow();
    double ratio = bytes.applyAsDouble(chosen) / bytes.applyAsDouble(least);
    return text.apply(bytes.applyAsDouble(chosen)) + " of " + of + (ratio < TOLERANCE ? "" : String.format(Locale.ROOT,
        " (%.1f times the %s of %s)", ratio, text.apply(bytes.applyAsDouble(least)), least.design()));
  }

  private static String byMix(List<Candidate> fitting, Question question) {
    List<String> ranges = new ArrayList<>();
    IntFunction<List<Candidate>> best = percent ->
        new AdviceRule(question, Optional.empty(), percent / 100.0, 1 - percent / 100.0).finalists(fitting);
    int from = 0;
    for (int percent = 0; percent <= 100; percent += 10) {
      if (percent == 100 || !best.apply(percent + 10).equals(best.apply(percent))) {
        ranges.add(names(best.apply(percent)) + " with " + (from == percent ? "" : from + " to ") + percent + " % gets");
        from = percent + 10;
      }
    }
    return String.join("; ", ranges);
  }

  private static String names(List<Candidate> candidates) {
    return AdviceText.list(candidates.stream().map(Candidate::design).toList());
  }
}
