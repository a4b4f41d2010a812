package org.rumbench.simulation.story;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Tells in lines which nodes got what they had missed: one line for each that kept something for another.
final class HandbackTale {
  private record Pair(int keeper, int absent) {}

  private HandbackTale() {}

  /// Of what was said since `beginNanos`.
  static List<String> tell(List<Conversation.Step> said, long beginNanos) {
    Map<Pair, List<Exchange>> hints = said.stream()
        .filter(step -> !step.isAnswer() && step.exchange().purpose == Exchange.Purpose.HINT)
        .map(Conversation.Step::exchange)
        .collect(Collectors.groupingBy(
            hint -> new Pair(hint.coordinator, hint.replica), LinkedHashMap::new, Collectors.toList()));
    return hints.entrySet().stream().map(entry -> line(entry.getKey(), entry.getValue(), beginNanos)).toList();
  }

  private static String line(Pair pair, List<Exchange> hints, long beginNanos) {
    long written = hints.stream().filter(hint -> isWritten(hint.answer)).count();
    String what = Plain.count(hints.size(), "hint") + " to node " + pair.absent;
    String keys = Plain.keys(hints.stream().map(hint -> hint.key).toList());
    String outcome = written == hints.size() ? "written" : written + " written so far";
    return Plain.at(
        hints.getFirst().nanos - beginNanos, "node " + pair.keeper + " replays " + what + ", " + keys + ": " + outcome);
  }

  private static boolean isWritten(Exchange.@Nullable Answer answer) {
    return answer != null && answer.refusal().isEmpty();
  }
}
