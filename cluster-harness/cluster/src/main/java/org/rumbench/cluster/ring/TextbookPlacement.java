package org.rumbench.cluster.ring;

import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.rumbench.cluster.membership.Member;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;

/// The two textbook placements, as references for [Placement]. Both ignore racks and data centres. Their tables have a
/// row for each key of one fixed sample, so tables for different members can be compared row by row.
public final class TextbookPlacement {
  /// Keys in the sample.
  public static final int SAMPLE_KEYS = 200_000;

  private TextbookPlacement() {}

  /// Consistent hashing: each node draws random tokens, and a key belongs to the next N distinct nodes.
  public static int[][] randomTokens(List<Member> members, double tokensPerWeight, int replicas, long seed) {
    TreeMap<Long, Integer> owners = new TreeMap<>();
    for (Member member : members) {
      RandomStream random = Entropy.of(seed).stream("tokens-" + member.id());
      for (long left = Math.max(1, Math.round(tokensPerWeight * member.weight())); left > 0; left--) {
        owners.put(random.nextLong(), member.id());
      }
    }
    long[] tokens = owners.keySet().stream().mapToLong(Long::longValue).toArray();
    int[][] lists = Placement.walk(owners.values().stream().mapToInt(Integer::intValue).toArray(), replicas);
    return sample(hash -> {
      int found = Arrays.binarySearch(tokens, hash);
      return lists[(found < 0 ? -found - 1 : found) % tokens.length];
    });
  }

  /// A key belongs to node `hash mod n` and the N - 1 after it. Weights are ignored.
  public static int[][] modulo(List<Member> members, int replicas) {
    int[][] lists = Placement.walk(members.stream().mapToInt(Member::id).toArray(), replicas);
    return sample(hash -> lists[Math.floorMod(hash, lists.length)]);
  }

  private static int[][] sample(LongFunction<int[]> owners) {
    return IntStream.range(0, SAMPLE_KEYS).mapToObj(key -> owners.apply(TokenAllocation.mix(key, 0)))
        .toArray(int[][]::new);
  }
}
