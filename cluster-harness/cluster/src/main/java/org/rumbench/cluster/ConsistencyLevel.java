package org.rumbench.cluster;

/// How many replicas of a key a request waits for, by name.
public enum ConsistencyLevel {
  /// One replica.
  ONE,
  /// More than half of them: reads and writes at this level meet.
  QUORUM,
  /// All of them.
  ALL,
  /// A linearizable register: each request of this level sees what ended before it began, whoever did it.
  ///
  /// A read asks a majority, and writes the newest record back to a majority if they disagree, before it answers. A write
  /// first learns the newest version of a majority. It needs last-write-wins and strict quorums. It holds as long as no
  /// majority of the replicas loses what it has acknowledged, so with synced writes, and for keys that only requests of
  /// this level write, from clients with tags of their own ([org.rumbench.cluster.version.HybridTime]). A replica that has lost
  /// its disk must be replaced. It compares nothing before it sets, and scans get only a majority.
  ///
  /// Source: Attiya, Bar-Noy and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 1995; Lynch and
  /// Shvartsman, *Robust Emulation of Shared Memory*, FTCS 1997, for several writers.
  STRONG,
  /// A majority of the replicas in the coordinator's data centre. The request waits for no reply from another one, so
  /// it only sees for certain what was written in the same data centre or at [#EACH_QUORUM].
  LOCAL_QUORUM,
  /// A majority of the replicas in each data centre.
  EACH_QUORUM;

  /// Replicas out of `replicas` that a request waits for; with a level per data centre, both count one centre.
  public int quorumOf(int replicas) {
    return switch (this) {
      case ONE -> 1;
      case QUORUM, STRONG, LOCAL_QUORUM, EACH_QUORUM -> replicas / 2 + 1;
      case ALL -> replicas;
    };
  }
}
