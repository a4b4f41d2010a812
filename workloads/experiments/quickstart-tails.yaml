name: quickstart-tails
group: Start here
listed: false
question: How long do reads wait under each design, on three replicas with busy cloud disks?
description: >
  The second part of the quickstart, which is simulated. It is the latency phase of tail-latency at 1,300 op/s, on a
  store that two overwrites have aged. The rate takes about two thirds of the disk's bandwidth under leveled.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  device: cloud
  device.directReads: true
  # The burst shrinks with the data, as in tail-latency.
  device.burstMillis: 125
  durability: buffered
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  memory.autoRatio: 8
  workload: {spec: a, dataBytes: 125MB, update: whole-record, ageing: 2, overwrites: 0}
  workload.ycsb: {fieldcount: 1, fieldlength: 10000}
phases:
  # Each of the four blocks of an interval spans one compaction cycle of size-tiered, which takes 32 s.
  - {name: run, rate: 1300, seconds: 128}
answer:
  metrics: [read-p99, read-p999]
figures: [read-p99, read-p999]
