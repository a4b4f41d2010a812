name: production-size
group: Compare designs
question: What do the designs cost at the sizes of a real node?
description: >
  A single engine with memtables, SSTables and segments of 64 MiB. Its 1 KB records are overwritten three times, beside
  as many reads. Memory is a fifth of the data. Writes wait for compaction, and files are deleted at once.
next: >
  --data 100GB sets the size. A run that was interrupted goes on with --resume.
answer: {metrics: [engine-write, engine-space-mean]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: engine
  floor: false
  size.forecast: true
  storage: channel
  memory: {autoRatio: 5, sizesMiB: 512}
  workload: {spec: a, update: whole-record, dataBytes: 10GB}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  engine.*: {memtableBytes: 64m, segmentBytes: 64m, tableBytes: 64m, debtStopBytes: 1, deleteBytesPerSecond: 0}
  max: {seconds: 5}
phases: [max]
figures: [engine-write, file-reads, engine-space-mean, engine-space-peak, memory-per-key]
