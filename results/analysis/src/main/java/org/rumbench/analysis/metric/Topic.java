package org.rumbench.analysis.metric;

/// What a metric is about, in the order in which findings stand, and the words for it.
public enum Topic {
  CLUSTER_WRITES("the cluster's writes", "Fewest writes", "writes the least", "writes less", "writes %s times as much"),
  CLUSTER_SPACE("the cluster's mean disk use", "Least mean disk use", "needs the least disk on average",
      "needs less disk on average", "needs %s times as much"),
  CLUSTER_GETS("the cluster's reads per get", "Fewest reads per get", "reads the least per get", "reads less per get",
      "reads %s times as often"),
  WRITES("writes", "Fewest writes", "writes the least", "writes less", "writes %s times as much"),
  SPACE("mean disk use", "Least mean disk use", "needs the least disk on average", "needs less disk on average",
      "needs %s times as much"),
  FINAL_SPACE,
  GETS("reads per get", "Fewest reads per get", "reads the least per get", "reads less per get",
      "reads %s times as often"),
  SCANS("reads per scan", "Fewest reads per scan", "reads the least per scan", "reads less per scan",
      "reads %s times as often"),
  REQUESTS("reads per get or scan", "Fewest reads", "reads the least", "reads less", "reads %s times as often"),
  SCAN_BYTES("bytes read per scan", "Fewest bytes read per scan", "reads the fewest bytes per scan",
      "reads fewer bytes per scan", "reads %s times as many"),
  /// Its words name the source of the timing, so the text of the finding has them.
  THROUGHPUT,
  OTHER_TIMING,
  OTHER;

  public final String noun;
  public final String label;
  public final String superlative;
  public final String comparative;
  /// What the worst design does, with a place for the ratio.
  public final String multiple;

  Topic() {
    this("", "", "", "", "");
  }

  Topic(String noun, String label, String superlative, String comparative, String multiple) {
    this.noun = noun;
    this.label = label;
    this.superlative = superlative;
    this.comparative = comparative;
    this.multiple = multiple;
  }

  /// Whether it has words of its own.
  public boolean isWorded() {
    return !noun.isEmpty();
  }
}
