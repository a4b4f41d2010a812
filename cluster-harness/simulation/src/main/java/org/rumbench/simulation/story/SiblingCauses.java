package org.rumbench.simulation.story;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.rumbench.cluster.version.Sibling;

/// Remembers the context of each write at the prompt, to say why a get has found siblings.
final class SiblingCauses {
  private record Write(String key, long version) {}

  private final Map<Write, String> contexts = new HashMap<>();

  /// `context` is as typed, and empty for none.
  void onWrite(String key, long version, String context) {
    contexts.put(new Write(key, version), context);
  }

  /// Why the newest sibling has not replaced the others; empty without siblings.
  Optional<String> explain(String key, List<Sibling> siblings) {
    if (siblings.size() < 2) {
      return Optional.empty();
    }
    List<Sibling> byAge = siblings.stream().sorted(Comparator.comparingLong(Sibling::version)).toList();
    String newest = Plain.siblings(List.of(byAge.getLast()));
    String older = Plain.siblings(byAge.subList(0, byAge.size() - 1));
    return Optional.ofNullable(contexts.get(new Write(key, byAge.getLast().version())))
        .map(context -> context.isEmpty()
            ? newest + " was written without a context, so it is concurrent with " + older
            : newest + " was written after " + context + ", which does not include " + older)
        .map(cause -> cause + "; a put after the new context replaces them");
  }
}
