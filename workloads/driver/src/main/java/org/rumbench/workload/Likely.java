package org.rumbench.workload;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the word that a user probably meant.
public final class Likely {
  private static final int MAX_NEAREST = 3;

  private Likely() {}

  /// The known word nearest to `word`, when it takes at most `mostEdits` letters added, dropped or replaced.
  public static Optional<String> of(String word, Collection<String> known, int mostEdits) {
    record Candidate(String word, int edits) {}
    return known.stream()
        .map(each -> new Candidate(each, edits(word, each)))
        .filter(candidate -> candidate.edits <= mostEdits)
        .min(Comparator.comparingInt(Candidate::edits))
        .map(Candidate::word);
  }

  /// The few known words nearest to `word`, those that contain it first, separated by commas.
  public static String nearest(String word, Collection<String> known) {
    String lower = word.toLowerCase(Locale.ROOT);
    return known.stream()
        .sorted(Comparator.comparing((String each) -> !each.contains(lower))
            .thenComparingInt(each -> edits(lower, each)))
        .limit(MAX_NEAREST)
        .collect(Collectors.joining(", "));
  }

  /// Levenshtein's distance.
  private static int edits(String a, String b) {
    List<Integer> row = new ArrayList<>();
    for (int j = 0; j <= b.length(); j++) {
      row.add(j);
    }
    for (int i = 1; i <= a.length(); i++) {
      int diagonal = row.get(0);
      row.set(0, i);
      for (int j = 1; j <= b.length(); j++) {
        int above = row.get(j);
        int change = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
        row.set(j, Math.min(change, Math.min(above, row.get(j - 1)) + 1));
        diagonal = above;
      }
    }
    return row.get(b.length());
  }
}
