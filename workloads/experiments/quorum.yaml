name: quorum
question: What does a larger write quorum cost in throughput, tail latency and bytes written?
description: >
  W is swept with three replicas. Every write goes to all three regardless of W, so tail latency should change and bytes
  written should not.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  workload.spec: a
  workload.records: 50000
  max.seconds: 5
  run.seconds: 5
  run.rate: 3000
sweep:
  cluster.writeQuorum: [1, 2, 3]
