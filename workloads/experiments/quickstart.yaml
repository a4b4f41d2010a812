name: quickstart
question: What does each storage-engine design cost under the same quorum cluster, when half of the operations update?
description: >
  One run per design: good for a first look, not for a claim; use repeats for that.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 50000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  slowRequests: open-loop
phases:
  - max
  - {name: run, rateShare: 0.6}
