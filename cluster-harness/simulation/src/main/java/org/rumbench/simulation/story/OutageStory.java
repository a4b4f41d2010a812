package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.List;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.engine.EngineFactory;
import org.rumbench.runtime.Entropy;
import org.rumbench.runtime.RandomStream;

/// One write, one outage and one recovery as a numbered story: a node misses writes, which others keep for it and hand
/// over when it is back. Nodes, key, values and who fails are drawn from a seed.
public final class OutageStory {
  private static final List<String> KEYS = List.of("apples", "bread", "cheese", "dates", "eggs", "figs", "grapes");
  private static final int LEAST_NODES = 3;
  private static final int MOST_NODES = 7;
  private static final int MOST_WRITES = 3;

  private final List<String> lines = new ArrayList<>();
  private int chapters;

  private OutageStory() {}

  /// The story of a seed, with nodes of one design; equal for equal seeds.
  public static List<String> tell(long seed, EngineFactory design) {
    OutageStory story = new OutageStory();
    story.tell(seed, design, Entropy.of(seed).child("story").stream("draws"));
    return story.lines;
  }

  private void tell(long seed, EngineFactory design, RandomStream random) {
    int nodes = LEAST_NODES + random.nextInt(MOST_NODES - LEAST_NODES + 1);
    String key = KEYS.get(random.nextInt(KEYS.size()));
    int amount = 1 + random.nextInt(9);
    int writes = 1 + random.nextInt(MOST_WRITES);
    ClusterConfig config = ClusterConfig.defaults();
    StoryCluster cluster = new StoryCluster(seed, nodes, config, design);
    List<Integer> owners = cluster.owners(key);
    int victim = owners.get(random.nextInt(owners.size()));

    chapter(nodes + " nodes are up, with " + design.name() + " as their engine.", cluster.place(key));
    chapter("A client writes.", cluster.put(key, String.valueOf(amount)));
    chapter("One of the key's replicas fails.", cluster.kill(victim));
    chapter("The failure detectors report:", cluster.members());
    for (int i = 1; i <= writes; i++) {
      chapter("The client writes again.", cluster.put(key, String.valueOf(amount + i)));
    }
    chapter("Pending hints:", cluster.keepers());
    chapter("The node restarts.", cluster.start(victim));
    chapter("Pending hints now:", cluster.keepers());
    chapter("The client reads from all replicas.", cluster.get(key, owners.size()));
  }

  private void chapter(String title, List<String> told) {
    chapters++;
    lines.add(chapters + ". " + title);
    told.forEach(line -> lines.add("   " + line));
  }
}
