name: keydir-memory
group: Tune a design
listed: false
question: How much memory does each design need per key, and how many keys fit?
description: >
  Records have 16 B keys and 100 B values; each point has ten times as many as the last. Source: Bitcask (Basho, 2010),
  which keeps every key in memory; the LSM trees keep Bloom filters and block indexes, and WiscKey also needs a cache
  for its key tree. The first goal allows 20 % around 40 B plus the key; in small stores, allocation in slabs adds more.
  Capacity is memory divided by bytes per key; a store with a limit (maximumKeyDirectoryBytes, memoryBytes) rejects keys
  beyond it.
answer: {metrics: [memory-per-record], compare: designs}
designs: [bitcask, memory, leveled, wisckey]
settings:
  target: engine
  floor: false
  workload.overwrites: 0
  workload.spec: c
  workload.keyBytes: 16
  workload.update: whole-record
  workload.ycsb: {fieldcount: 1, fieldlength: 100}
  max: {inFlight: 1, seconds: 3}
  engine.memory.memoryBytes: 1g
phases: [max]
sweep:
  workload.records: [10000, 100000, 1000000, 4000000]
figures: [memory-per-record]
goals:
  - {name: "Bitcask needs about 40 B plus the key", point: 4000000, designs: [bitcask], metric: memory-per-key, of: value, atLeast: 45B, atMost: 67B}
  - {name: the leveled tree needs a tenth of that, point: 4000000, designs: [leveled], againstDesign: bitcask, metric: memory-per-key, atMost: 0.1}
