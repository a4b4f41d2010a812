name: wisckey-paper
question: How do WiscKey's writes, gets and scans compare with those of a leveled LSM tree, by value size?
description: >
  The microbenchmarks of Lu et al. (FAST 2016), scaled down to 32 MB on one simulated node with a modelled SATA SSD.
  Keys of 16 B are loaded in random order. One client then makes uniform gets, and then scans of 100 records.
designs: [leveled, wisckey]
answer: {metrics: [engine-write-load, max-throughput, scans.throughput]}
settings:
  target: simulated
  device: sata
  floor: false
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  memory.budgetMiB: 8
  workload: {spec: c, keyBytes: 16, dataBytes: 32MB, distribution: uniform, overwrites: 0}
  workload.ycsb: {fieldcount: 1, minscanlength: 100, maxscanlength: 100}
  # LevelDB's sizes, and the time of an fsync, divided by 32.
  engine.*: {memtableBytes: 128k, tableBytes: 64k, baseLevelBytes: 320k}
  device.syncMicros: 30
  # The paper separates values of every size.
  engine.wisckey.separationThresholdBytes: 1
  max: {inFlight: 1, seconds: 12}
phases:
  - max
  - {name: scans, arrival: closed, inFlight: 1, seconds: 12, mix: scan=1}
sweep:
  workload.ycsb.fieldlength: [64, 1024, 4096, 16384]
labels:
  workload.ycsb.fieldlength: "{} B values"
figures: [engine-write-load, max-throughput, scans.throughput]
