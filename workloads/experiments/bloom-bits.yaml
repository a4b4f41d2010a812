name: bloom-bits
group: Compare designs
listed: false
question: How should a leveled tree divide its Bloom filter bits among its levels?
description: >
  A tree of four levels; every get asks for an absent key. The points give all levels 5 bits per key, divide them as
  Monkey does (Dayan et al., SIGMOD 2017), divide them by hand, or leave the last level without a filter.
designs: [leveled]
settings:
  target: simulated
  floor: false
  jvm: {gc: serial, compiler: c1}
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  engine.leveled: {memtableBytes: 64k, baseLevelBytes: 256k, tableBytes: 64k, levelMultiplier: 4, filter: classic}
  workload: {spec: a, records: 40000, update: whole-record, distribution: uniform, absentShare: 1}
  workload.ycsb: {fieldcount: 1, fieldlength: 200}
phases:
  - {name: run, arrival: uniform, rate: 2500, overwrites: 2}
points:
  uniform: {settings: {engine.leveled.bloomBitsPerKey: 5}}
  monkey: {settings: {engine.leveled: {bloomBitsPerKey: 5, filterAllocation: monkey}}}
  # Dynamic levels fill from level 6 upwards.
  per-level: {settings: {engine.leveled.bloomBitsPerLevel: "12:12:12:12:10:7:4"}}
  none-in-last: {settings: {engine.leveled.bloomBitsPerLevel: "12:12:12:12:10:7:0"}}
labels:
  uniform: equal bits
  monkey: Monkey's allocation
  per-level: bits by hand
  none-in-last: no filter in the last level
figures: [false-positives, memory-per-key]
