package org.rumbench.result;

import java.util.List;
import java.util.Optional;

/// How many copies of the clients' writes the engines of a cluster accepted, from the empty store to the settled one,
/// compared with the number due.
///
/// If every write succeeded, the engines accepted each one exactly once per replica, to the byte. Otherwise the number
/// of copies lies in a range: a replica write that went wrong may be missing, those of a client's write with an unknown
/// outcome may or may not be there, and a write that the client repeated may be there more often.
///
/// @param writes what went wrong
/// @param client what clients wrote, acknowledged or of unknown outcome
/// @param engines what the engines accepted of it, all replicas together, repairs apart
public record Copies(ReplicaWrites writes, AcceptedRow client, AcceptedRow engines) {
  /// Returns the copies of a cell; empty if its record does not say. That is so for a bare engine, an unfinished cell,
  /// one with declared faults, whose dead nodes take their last counts with them, one whose members change, and
  /// older runs.
  public static Optional<Copies> of(Cell cell) {
    ReplicaWrites writes = cell.replicaWrites();
    boolean isSettled = cell.ledger().stream().anyMatch(each -> each.window().equals(Amplification.SETTLED));
    if (writes == null || !isSettled || !cell.hasFixedReplicas()) {
      return Optional.empty();
    }
    return Optional.of(new Copies(writes, clientRow(cell, Layer.CLUSTER), clientRow(cell, Layer.ENGINE)));
  }

  private static AcceptedRow clientRow(Cell cell, Layer layer) {
    return AcceptedRow.of(AcceptedOrigin.CLIENT, rows(cell, layer));
  }

  private static List<AcceptedRow> rows(Cell cell, Layer layer) {
    return cell.ledger().stream()
        .filter(each -> each.layer() == layer)
        .filter(each -> each.window().equals(Phase.LOAD) || each.window().equals(Amplification.SETTLED))
        .flatMap(each -> Optional.ofNullable(each.acceptedByOrigin()).orElse(List.of()).stream())
        .toList();
  }

  /// Replica writes due: each client write once per replica.
  public long dueWrites() {
    return writes.replicas() * client.records();
  }

  /// Replica writes due that no engine accepted; negative when there are too many.
  public long missingWrites() {
    return dueWrites() - engines.records();
  }

  /// Key and value bytes due that no engine accepted; negative when there are too many.
  public long missingBytes() {
    return writes.replicas() * client.payloadBytes() - engines.payloadBytes();
  }

  /// Writes that replicas missed at first and were given later.
  public static long handedBack(Cell cell) {
    return AcceptedRow.of(AcceptedOrigin.HINT, rows(cell, Layer.ENGINE)).records();
  }

  /// Key and value bytes accepted by the engines per byte of the client: equal to the number of replicas if all is
  /// well.
  public double perClientByte() {
    Double ratio = Ratio.of(engines.payloadBytes(), client.payloadBytes());
    return ratio == null ? writes.replicas() : ratio;
  }

  /// Whether the number of copies is the one due, or what went wrong explains the difference.
  public boolean isExplained() {
    long most = writes.missedWrites() + writes.replicas() * writes.uncertainClientWrites();
    long least = -writes.replicas() * writes.repeatedClientWrites();
    if (most == 0 && least == 0) {
      return missingWrites() == 0 && engines.keyBytes() == writes.replicas() * client.keyBytes()
          && engines.valueBytes() == writes.replicas() * client.valueBytes();
    }
    return missingWrites() >= least && missingWrites() <= most;
  }
}
