name: ycsb-suite
group: Start here
question: What does each design cost under each of the YCSB workloads A to F?
description: >
  Three replicas, with one offered rate per workload for all designs. Bitcask has no ordered scans, so it skips E.
  C writes nothing. D and E insert too little to reach a steady state, so the flushes that the warm-up forces
  inflate their write amplification, most of all for E. The data fit in memory.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.records: 50000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  floor: false
  max.settle: true
phases:
  - max
  - {name: run, seconds: 15, commonShare: 0.125}
points:
  a: {settings: {workload.spec: a}}
  b: {settings: {workload.spec: b}}
  c: {settings: {workload.spec: c}}
  # D and E write by inserting, so a whole warm-up would give them four times the data.
  d: {settings: {workload.spec: d, workload.overwrites: 0.3}}
  e: {settings: {workload.spec: e, workload.overwrites: 0.1}}
  f: {settings: {workload.spec: f}}
labels:
  a: YCSB A
  b: YCSB B
  c: YCSB C
  d: YCSB D
  e: YCSB E
  f: YCSB F
figures: [max-throughput, engine-write, read-bytes, engine-space-mean, read-p99, write-p99]
