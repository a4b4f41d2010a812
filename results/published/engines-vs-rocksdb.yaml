name: engines-vs-rocksdb
question: How do the leveled and universal LSM trees compare with RocksDB's under equal options?
description: >
  The built-in experiment of this name, with fewer records, shorter phases and two repeats. RocksDB is called through
  its Java binding, whose cost is included. The open loop lasts 10 s, so a single pause can determine p99.9. The slowest
  write is that of one closed-loop writer, so the faster side runs under more load; it includes pauses of the host.
  Write amplification and space are judged at point paced, because the closed loop of point overwrite defers
  compaction. Memory is measured after a flush, when RocksDB has freed its memtables; under writes, compare peak memory. Both
  sides fill a block to at least 90 % (blockMinFill), as RocksDB does by default: four records of 1,000 B. Each side
  runs one compaction at a time. At the slowdown trigger RocksDB delays the writer, whereas Rumbench's writer helps
  compact.
designs: [leveled, rocksdb-leveled, universal, rocksdb-universal]
against: {leveled: rocksdb-leveled, universal: rocksdb-universal}
repeats: 2
settings:
  target: engine
  floor: false
  workload.overwrites: 0
  workload.records: 200000
  workload.keyBytes: 16
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  cluster.backgroundThreads: 2
  jvm.heapMiB: 2048
  load.inFlight: 1
  warm: {inFlight: 1, seconds: 30, operations: 600000}
  max: {inFlight: 1, seconds: 2, extraSeconds: 0}
  run: {inFlight: 1024, seconds: 10, rateShare: 0.5, rateOf: reference}
  overwrite: {inFlight: 1, seconds: 900, operations: 1200000}
  paced: {inFlight: 1024, seconds: 900, operations: 600000, rate: 10000}
  engine:
    leveled:
      memtableBytes: 16m
      baseLevelBytes: 64m
      blockCacheBytes: 1536m
      blockMinFill: 0.9
      compactionJobs: 1
      l0SlowdownTrigger: 20
      l0StopTrigger: 36
    rocksdb-leveled: {memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 1536m, l0SlowdownTrigger: 20, l0StopTrigger: 36}
    universal:
      memtableBytes: 16m
      blockCacheBytes: 1536m
      blockMinFill: 0.9
      compactionJobs: 1
      runTrigger: 24
      maxRuns: 24
      minMergeWidth: 16
      busyMergeWidth: 16
      maxSpaceShare: 1.25
      tableBytes: 16m
      l0SlowdownTrigger: 40
      l0StopTrigger: 60
    rocksdb-universal:
      memtableBytes: 16m
      blockCacheBytes: 1536m
      l0CompactionTrigger: 24
      minMergeWidth: 16
      maxSizeAmplificationPercent: 125
      tableBytes: 16m
      l0SlowdownTrigger: 40
      l0StopTrigger: 60
phases:
  - {name: warm, arrival: closed}
  - max
  - run
  - {name: overwrite, arrival: closed}
  - {name: paced, arrival: uniform}
points:
  read-100:
    designs: [leveled, rocksdb-leveled]
    phases: [warm, max]
    settings: {workload.spec: c, workload.ycsb.fieldlength: 100}
  read-1000:
    designs: [leveled, rocksdb-leveled]
    phases: [warm, max]
    settings: {workload.spec: c}
  absent:
    designs: [leveled, rocksdb-leveled]
    phases: [warm, max]
    settings: {workload.spec: c, workload.ycsb.fieldlength: 100, workload.absentShare: 1, warm.operations: 400000}
  scan:
    designs: [leveled, rocksdb-leveled]
    phases: [warm, max]
    settings:
      workload.spec: e
      workload.ycsb: {fieldlength: 100, scanproportion: 1, insertproportion: 0, minscanlength: 100, maxscanlength: 100}
      warm.operations: 30000
  put:
    designs: [leveled, rocksdb-leveled]
    phases: [max]
    settings: {workload.ycsb: {readproportion: 0, updateproportion: 1}}
  put-synced:
    designs: [leveled, rocksdb-leveled]
    phases: [max]
    settings:
      workload.ycsb: {readproportion: 0, updateproportion: 1}
      workload.records: 20000
      durability: synced
      load.inFlight: 64
      max.inFlight: 16
  overwrite:
    phases: [overwrite]
    settings: {workload.records: 400000, workload.ycsb: {readproportion: 0, updateproportion: 1}}
  paced:
    phases: [paced]
    settings: {workload.ycsb: {readproportion: 0, updateproportion: 1}}
  open:
    designs: [leveled, rocksdb-leveled]
    phases: [warm, max, run]
    settings: {workload.spec: a, jvm.gc: z, warm.operations: 300000}
  ordered:
    designs: [leveled, rocksdb-leveled]
    phases: [paced]
    settings:
      workload: {records: 40000, keyBytes: 0}
      workload.ycsb: {insertorder: ordered, zeropadding: 12, readproportion: 0, updateproportion: 0, insertproportion: 1}
      paced.operations: 200000
  mixed:
    designs: [leveled, rocksdb-leveled]
    phases: [max]
    settings:
      workload: {spec: a, overwrites: 3}
      engine: {leveled: {blockCacheBytes: 768m}, rocksdb-leveled: {blockCacheBytes: 768m}}
goals:
  - {name: "cached point read, 100 B", point: read-100, figure: max-throughput, atLeast: 1.5}
  - {name: "cached point read, 1,000 B", point: read-1000, figure: max-throughput, atLeast: 1.5}
  - {name: absent key, point: absent, figure: max-throughput, atLeast: 1.0}
  - {name: scan of 100 rows, point: scan, figure: max-throughput, atLeast: 1.5}
  - {name: "put without sync, 1,000 B", point: put, figure: max-throughput, atLeast: 1.3}
  - {name: "put with sync, 16 writers", point: put-synced, figure: max-throughput, atLeast: 1.0}
  - {name: syncs per write, point: put-synced, figure: syncs-per-write, phase: max, of: value, atMost: 0.4}
  - {name: write amplification, point: paced, figure: engine-write, atMost: 1.0}
  - {name: mean space against RocksDB, point: paced, designs: [leveled], figure: engine-space-mean, atMost: 1.1}
  - {name: mean space, point: paced, designs: [universal], figure: engine-space-mean, of: value, atMost: 2.0}
  - {name: peak space, point: paced, figure: engine-space-peak, atMost: 1.0}
  - {name: "read p99.9, open loop", point: open, figure: read-p999, atMost: 1.0}
  - {name: "update p99.9, open loop", point: open, figure: write-p999, atMost: 1.0}
  - {name: "write amplification, keys in order", point: ordered, figure: engine-write, atMost: 1.05}
  - {name: slowest write, point: overwrite, designs: [leveled], figure: write-max, phase: overwrite, atMost: 1.0}
  - {name: "file reads per get, half updates", point: mixed, figure: file-reads, atMost: 1.0}
  - {name: mean space against RocksDB, point: paced, designs: [universal], figure: engine-space-mean, atMost: 1.05}
  - {name: "memory, 100 B values, cached", point: read-100, figure: engine-memory, atMost: 1.1}
  - {name: "sustained overwrites", point: overwrite, figure: max-throughput, phase: overwrite, atLeast: 1.0}
  - {name: "half updates", point: open, figure: max-throughput, atLeast: 1.0}
