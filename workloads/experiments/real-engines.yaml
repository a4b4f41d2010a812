name: real-engines
group: RocksDB, Cassandra and the papers
listed: false
question: How do our designs compare with RocksDB and a B-tree under the same cluster and memory?
description: >
  The quickstart's cluster, data and memory budget, with direct reads. RocksDB has the sizes of our trees. SQLite cannot
  bypass the page cache, and is marked for that.
designs: [leveled, size-tiered, bitcask, wisckey, rocksdb-leveled, rocksdb-universal, rocksdb-blobdb, sqlite]
against: {leveled: rocksdb-leveled, wisckey: rocksdb-blobdb}
settings:
  target: embedded
  workload: {spec: a, records: 20000, update: whole-record}
  memory.autoRatio: 5
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, ownBackgroundThreads: true}
  durability: buffered
  jvm.warmUpSeconds: 10
  max: {settle: true}
phases:
  - max
  - {name: run, seconds: 20, commonShare: 0.2}
