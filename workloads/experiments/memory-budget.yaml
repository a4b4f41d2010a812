name: memory-budget
group: Tune a design
listed: false
question: Does a 4 GiB LSM tree stay within 256 MiB of memory under load?
description: >
  Four million records of 1,016 B are loaded, then read and overwritten concurrently and uniformly. Active and immutable
  memtables, block cache, indexes and Bloom filters are sized to total under 256 MiB. The peak is the engine's reported
  memory, sampled ten times per second. The heap is small enough that substantial under-reporting would fail the cell.
answer: {metrics: [memory-peak]}
designs: [leveled, universal, rocksdb-leveled]
settings:
  target: engine
  floor: false
  workload.overwrites: 0
  workload.spec: a
  workload.records: 4000000
  workload.keyBytes: 16
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  cluster.backgroundThreads: 2
  jvm.heapMiB: 512
  load.inFlight: 1
  max: {inFlight: 1, seconds: 60}
  engine:
    leveled: {memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 112m}
    universal: {memtableBytes: 16m, blockCacheBytes: 112m, maxRuns: 24, minMergeWidth: 16, maxSpaceShare: 1.25}
    rocksdb-leveled: {memtableBytes: 16m, baseLevelBytes: 64m, blockCacheBytes: 112m}
phases: [max]
figures: [memory-peak]
goals:
  - {name: peak memory, designs: [leveled, universal], figure: memory-peak, of: value, atMost: 256MiB}
