package org.rumbench.simulation.story;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.rumbench.cluster.ClusterConfig;
import org.rumbench.cluster.antientropy.MerkleForest;
import org.rumbench.cluster.node.Node;
import org.rumbench.cluster.replica.RecordCursor;
import org.rumbench.cluster.ring.Ring;
import org.rumbench.engine.Cursor;
import org.rumbench.engine.KeyPredicate;

/// Draws the Merkle trees of two nodes side by side, from the roots down to the keys that differ.
final class MerkleDrawing {
  private static final int MAX_TREES = 3;

  /// A node's trees, and by leaf the hash of each key.
  private record Side(int nodeId, MerkleForest forest, Map<Integer, Map<String, Long>> leaves) {
    Map<String, Long> keys(int leaf) {
      return leaves.getOrDefault(leaf, Map.of());
    }
  }

  private final ClusterConfig config;
  private final Ring ring;
  private final BitSet shared = new BitSet();
  private final Side one;
  private final Side other;
  private final List<String> lines = new ArrayList<>();

  MerkleDrawing(ClusterConfig config, Ring ring, Node first, Node second) {
    this.config = config;
    this.ring = ring;
    for (int partition = 0; partition < ring.partitionCount(); partition++) {
      shared.set(partition, ring.rankOf(partition, first.id()) >= 0 && ring.rankOf(partition, second.id()) >= 0);
    }
    this.one = read(first);
    this.other = read(second);
  }

  private Side read(Node node) {
    if (!node.replica().isOpen()) {
      throw new Mistake("node " + node.id() + " is not serving; wait until it is");
    }
    MerkleForest forest = new MerkleForest(ring, node.topology().layout().fence(), config.versionMode(), shared,
        MerkleForest.leavesPerTree(ring, config.repair().leaves()));
    Map<Integer, Map<String, Long>> leaves = new HashMap<>();
    try (Cursor cursor = node.replica().entries(KeyPredicate.ALL)) {
      for (RecordCursor record = new RecordCursor(cursor); record.next(); ) {
        long hash = forest.add(record);
        if (hash != 0) {
          leaves.computeIfAbsent(forest.leafOf(record.token()), _ -> new HashMap<>()).put(record.key().text(), hash);
        }
      }
    }
    forest.seal();
    return new Side(node.id(), forest, leaves);
  }

  List<String> draw() {
    int[] differing = shared.stream().filter(partition -> differs(one.forest.root(partition))).toArray();
    lines.add(Plain.nodes(List.of(one.nodeId, other.nodeId)) + " share "
        + Plain.count(shared.cardinality(), "partition") + ", each with a tree; "
        + (differing.length == 0 ? "no roots differ" : "the roots differ in " + differing.length));
    int[] shown = differing.length > 0
        ? differing
        : shared.stream().filter(partition -> one.forest.hash(one.forest.root(partition)) != 0).toArray();
    if (shown.length > 0) {
      row("node " + one.nodeId, "", "node " + other.nodeId, "");
    }
    IntStream.of(shown).limit(MAX_TREES)
        .forEach(partition -> draw(one.forest.root(partition), "", "root of partition " + partition));
    if (shown.length > MAX_TREES) {
      lines.add("and " + Plain.count(shown.length - MAX_TREES, "more tree"));
    }
    return lines;
  }

  private void draw(int node, String indent, String name) {
    boolean isLeaf = one.forest.isLeaf(node);
    row(hash(one, node), differs(node) ? "!=" : "==", hash(other, node),
        indent + name + (isLeaf && differs(node) ? ": differs in " + differingKeys(node) : ""));
    if (differs(node) && !isLeaf) {
      int left = one.forest.leftChild(node);
      String kind = one.forest.isLeaf(left) ? " leaf" : "";
      draw(left, indent + "  ", "left" + kind);
      draw(left + 1, indent + "  ", "right" + kind);
    }
  }

  private boolean differs(int node) {
    return one.forest.hash(node) != other.forest.hash(node);
  }

  private String differingKeys(int leaf) {
    return Plain.keys(Stream.concat(one.keys(leaf).keySet().stream(), other.keys(leaf).keySet().stream())
        .filter(key -> !Objects.equals(one.keys(leaf).get(key), other.keys(leaf).get(key))).sorted().toList());
  }

  private static String hash(Side side, int node) {
    long hash = side.forest.hash(node);
    return hash == 0 ? "empty" : String.format(Locale.ROOT, "%08x", hash >>> Integer.SIZE);
  }

  private void row(String left, String sign, String right, String label) {
    lines.add(String.format(Locale.ROOT, "  %-8s %-2s %-8s  %s", left, sign, right, label).stripTrailing());
  }
}
