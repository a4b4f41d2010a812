name: quorum
group: Replication and faults
listed: false
question: What does a larger write quorum cost in throughput, tail latency and bytes written?
description: >
  W is swept with three replicas. Every write goes to all three regardless of W.
answer: {metrics: [max-throughput, write-p99, cluster-write]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  workload.spec: a
  workload.records: 50000
  max.seconds: 5
  run.seconds: 5
  run.rate: 3000
sweep:
  cluster.writeQuorum: [1, 2, 3]
labels:
  cluster.writeQuorum: "W={}"
goals:
  - {name: bytes written do not depend on W, point: 3, againstPoint: 1, metric: cluster-write, atLeast: 0.9, atMost: 1.1}
  - {name: waiting for all replicas raises the tail, point: 3, againstPoint: 1, metric: write-p99, atLeast: 1}
