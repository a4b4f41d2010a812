name: cassandra
group: RocksDB, Cassandra and the papers
listed: false
question: What does each compaction strategy cost on Rumbench's cluster and on Apache Cassandra?
description: >
  One driver runs the same records, quorums and durability on both clusters. Cassandra's memtables and SSTables are
  scaled down so that both sides compact within minutes; the leveled tree fills level 1 and continues in level 2. Needs
  either cassandra.contactPoints, or Java 17 for three local nodes, which compete with the driver for CPU. Cassandra
  does not count commit-log bytes, so write amplification is compared without the log.
answer: {metrics: [parity.table-write, parity.mean-space]}
designs: [leveled, size-tiered, unified]
settings:
  workload.spec: a
  workload.records: 8000
  workload.ycsb: {fieldcount: 10, fieldlength: 400}
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, timeoutMillis: 10000}
  cluster.readRepair: blocking
  cluster.ownBackgroundThreads: true
  parity: true
  durability: buffered
  # Few writers, so that compaction keeps up during the warm-up.
  load.inFlight: 4
  max: {seconds: 10}
  run: {seconds: 15, rate: 150}
  # As in Cassandra: flushes of 3.6 MiB, no extra size-tiered compactions, a fixed level 1 of ten SSTables, a level 0
  # that is compacted once it exceeds one SSTable, and deeper levels in round-robin order.
  engine:
    leveled:
      memtableBytes: 3660k
      dynamicLevels: false
      tableBytes: 1m
      baseLevelBytes: 10m
      l0CompactionBytes: 1m
      roundRobin: true
    size-tiered: {memtableBytes: 3660k, starvationCure: false}
    unified: {memtableBytes: 3660k}
  cassandra:
    memtableMiB: 8
    leveled: sstable_size_in_mb=1
    size-tiered: min_sstable_size=1048576
    unified: target_sstable_size=16MiB min_sstable_size=1MiB
phases: [max, run]
sweep:
  target: [embedded, cassandra]
labels:
  target=embedded: Rumbench
  target=cassandra: Cassandra
figures: [max-throughput, read-p99, write-p99, parity.table-write, parity.mean-space]
