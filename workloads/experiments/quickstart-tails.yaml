name: quickstart-tails
group: Start here
listed: false
question: How long do reads wait under each design, on three replicas with busy cloud disks?
description: >
  The second part of the quickstart, which is simulated. It is the latency phase of YCSB A in ycsb-suite, with the
  quickstart's own records. The rate is about 60 % of the throughput of the slowest design there.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  device: cloud
  device.directReads: true
  device.scaleBurst: true
  cpu.taskMicros: 1
  durability: buffered
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  memory.autoRatio: 5
  slowRequests: open-loop
  workload: {spec: a, records: 20000, update: whole-record, ageing: 3, overwrites: 0}
phases:
  # Each of the four blocks of an interval spans one compaction cycle of size-tiered.
  - {name: run, rate: 5600, seconds: 44}
answer:
  metrics: [read-p99, read-p999]
figures: [read-p99, read-p999]
