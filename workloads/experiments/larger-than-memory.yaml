name: larger-than-memory
group: Compare designs
listed: false
question: What does each design cost when its data are eight times its memory?
description: >
  Every node has the same memory budget, and reads bypass the page cache. After the warm-up come uniform gets alone,
  then half gets and half updates. The record count and the engines' sizes follow from memory.budgetMiB, which is small
  so that the run is short.
answer: {metrics: [engine-write, file-reads, engine-space-mean]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  storage: direct-reads
  memory: {budgetMiB: 4, dataRatio: 8, readOnlyPhase: read}
  floor: false
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform}
  workload.ycsb.fieldcount: 1
  cluster: {storageThreads: 4, ownBackgroundThreads: true}
  read: {arrival: closed, inFlight: 64, seconds: 3}
  max: {seconds: 5}
  run: {seconds: 12, commonShare: 0.2}
phases: [read, max, run]
points:
  cluster-1000: {settings: {target: embedded, workload.ycsb.fieldlength: 1000}}
  cluster-200: {settings: {target: embedded, workload.ycsb.fieldlength: 200, workload.overwrites: 1}}
  engine-1000: {settings: {target: engine, workload.ycsb.fieldlength: 1000}}
  engine-200: {settings: {target: engine, workload.ycsb.fieldlength: 200, workload.overwrites: 1}}
goals:
  - {name: fits with 1 KB values, point: cluster-1000, metric: memory.over-budget, of: value, atMost: 0}
  - {name: the key directory does not fit with 200 B values, point: cluster-200, designs: [bitcask], metric: memory.over-budget, of: value, atLeast: 1B}
