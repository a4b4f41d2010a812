name: data-size
group: Compare designs
question: Does the order of the designs hold as the data grow?
description: >
  A single engine with 10 MB to 1 GB of 1 KB records, overwritten three times beside as many reads. Memtables, SSTables
  and segments keep their default sizes, so LSM trees get deeper. Memory is a fifth of the data, and at least 16 MiB.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: engine
  floor: false
  size: {forecast: true, keysFactor: 100}
  storage: channel
  memory: {autoRatio: 5, sizesMiB: 16}
  workload: {spec: a, update: whole-record}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  # Writes wait for compaction, so that a slow disk does not change the counts through a backlog.
  engine.*.debtStopBytes: 1
  max: {seconds: 1}
phases: [max]
sweep:
  workload.records: [10000, 30000, 100000, 300000, 1000000]
figures: [engine-write, file-reads, engine-space-mean, memory-per-key]
