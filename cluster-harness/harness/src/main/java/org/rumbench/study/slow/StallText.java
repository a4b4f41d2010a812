package org.rumbench.study.slow;

import java.util.Locale;
import java.util.stream.Stream;
import org.rumbench.cluster.trace.LatencyCause;
import org.rumbench.result.RequestStall;
import org.rumbench.result.StallCall;

/// Says in one line during what a stall happened.
final class StallText {
  private StallText() {}

  static String of(RequestStall stall, boolean isSimulated, boolean hasDisk) {
    String cause = Stream.of(LatencyCause.values())
        .filter(known -> known.name().equals(stall.cause()))
        .map(known -> cause(known, stall, isSimulated, hasDisk))
        .findFirst()
        .orElse(words(stall.cause()));
    StallCall call = stall.call();
    return cause + " (" + Math.round(100 * stall.causeRatio()) + " %)" + (call == null ? "" : ": " + call(call));
  }

  private static String cause(LatencyCause cause, RequestStall stall, boolean isSimulated, boolean hasDisk) {
    String title = SlowRequestStudy.metric(cause).title();
    StallCall call = stall.call();
    return switch (cause) {
      case GC_PAUSE -> "JVM pause for GC";
      case NETWORK -> isSimulated ? title : "wait for a CPU or the network";
      case DRIVER_QUEUE -> isSimulated ? title : "wait for a CPU or in the driver queue";
      // What another call explains has another cause.
      case STORAGE_READ, STORAGE_WRITE -> hasDisk && call != null && call.operation().matches("READ|WRITE")
          ? "slow disk, not explained by a call of ours"
          : title;
      default -> title;
    };
  }

  private static String call(StallCall call) {
    // The purpose of a tiered compaction counts tiers, and its job levels.
    String purpose = call.purpose() == null ? "" : words(call.purpose()).replaceFirst(" level \\d$", "");
    return words(call.operation()) + (call.file().isEmpty() ? "" : " of " + call.file())
        + " on node " + call.node()
        + " for " + StallTable.millis(call.overlapNanos()) + " ms"
        + (purpose.isEmpty() ? "" : "; purpose: " + purpose)
        + (call.job() == null ? "" : "; job: " + call.job());
  }

  private static String words(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
