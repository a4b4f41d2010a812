name: skew
group: Compare designs
question: How does key skew change what each design writes, reads and stores?
description: >
  The tour's data, memory and mix on one simulated node, from uniform keys (exponent 0) to Zipf 1.2. Writes never fill
  the read cache, which favours the LSM trees in file reads.
next: >
  The LSM trees lead in file reads because writes fill their memtables, but never the read cache. A cache that keeps
  writes, as the page cache does, closes that gap.
designs: [leveled, size-tiered, bitcask, wisckey]
answer: {metrics: [engine-write, file-reads, engine-space-mean], compare: sweep}
settings:
  target: simulated
  floor: false
  jvm.gc: parallel
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  workload: {spec: a, records: 20000, update: whole-record, sharp: true}
  memory.autoRatio: 5
# The warm-up does the counted work.
phases: []
sweep:
  workload.zipf: [0, 0.6, 0.8, 1, 1.2]
labels:
  workload.zipf: Zipf {}
figures: [engine-write, file-reads, engine-space-mean]
