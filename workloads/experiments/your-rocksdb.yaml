name: your-rocksdb
group: RocksDB, Cassandra and the papers
question: Which changes would help your RocksDB?
description: >
  Give your OPTIONS file or database with --set file=PATH; without one, RocksDB's defaults run with a Bloom filter. Its
  design is the baseline. One database gets enough data to fill its tree and outgrow its cache, and is aged.
  --value-bytes, --reads, --compression and --data describe your load.
answer: {metrics: [read-p99, engine-write, engine-space-mean]}
designs: [rocksdb-leveled, rocksdb-universal, rocksdb-blobdb]
against: {rocksdb-universal: rocksdb-leveled, rocksdb-blobdb: rocksdb-leveled}
aliases:
  file: {engine.*.optionsFile: "{}"}
settings:
  file: your-rocksdb.ini
  target: engine
  floor: false
  skipUndecidedTimings: true
  workload: {spec: a, update: whole-record, distribution: uniform, fillTree: true}
  engine.*: {blockCacheBytes: 32m, fileIsBaseline: true}
  max: {seconds: 15, settle: true}
phases:
  - max
  - {name: run, seconds: 60, commonShare: 0.3}
figures: [max-throughput, read-p99, read-p999, write-p99, write-p999, engine-write, file-reads, engine-space-mean, engine-space-peak]
