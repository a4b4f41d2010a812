name: quorum-tail
group: Replication and faults
question: Does a quorum hide compactions from reads?
description: >
  Nodes hold six times their memory, under half gets and half updates, on single-queue disks unless a point names NVMe.
  Every point has the same data and the same writes per node; one-node stands for the engine alone, and serves every
  get. Unless a point's name says otherwise, it has three nodes, N=3 and R=2, and reads ask R replicas. Times are
  modelled; for real disks add --set target=embedded --set device=none.
next: >
  Points r1, r3, speculative, fastest, 6-nodes and 6-nodes-ask-all run only if you name them:
  --set engines=leveled --set points=one-node,r1,r2,r3,speculative.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  device: single-queue
  floor: false
  cluster.storageThreads: 17
  replication.report: true
  # On real disks, autoRatio chooses direct reads.
  memory: {budgetMiB: 2, dataRatio: 6, autoRatio: 6}
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  run: {rate: 1000, seconds: 48}
phases: [run]
points:
  one-node: {settings: {cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}}}
  r1: {maxRepeats: 0, settings: {cluster.readQuorum: 1}}
  r2: {settings: {cluster.readQuorum: 2}}
  r3: {maxRepeats: 0, settings: {cluster.readQuorum: 3}}
  ask-all: {settings: {cluster.readPolicy: ask-all}}
  speculative: {maxRepeats: 0, settings: {cluster: {readPolicy: speculative, speculativePercentile: 95}}}
  fastest: {maxRepeats: 0, settings: {cluster.readPolicy: fastest}}
  jitter: {settings: {cluster.jitterPercent: 33}}
  jitter-ask-all: {settings: {cluster: {jitterPercent: 33, readPolicy: ask-all}}}
  6-nodes: {maxRepeats: 0, settings: {cluster.nodes: 6, run.rate: 2000}}
  6-nodes-ask-all: {maxRepeats: 0, settings: {cluster: {nodes: 6, readPolicy: ask-all}, run.rate: 2000}}
  nvme-r2: {optional: true, settings: {device: nvme}}
  nvme-ask-all: {optional: true, settings: {device: nvme, cluster.readPolicy: ask-all}}
  nvme-jitter: {optional: true, settings: {device: nvme, cluster.jitterPercent: 33}}
  nvme-jitter-ask-all: {optional: true, settings: {device: nvme, cluster: {jitterPercent: 33, readPolicy: ask-all}}}
labels:
  one-node: one node
  r1: R=1
  r2: R=2
  r3: R=3
  ask-all: asking all
  speculative: speculative retry
  fastest: fastest replicas
  jitter: compaction jitter
  jitter-ask-all: jitter + asking all
  6-nodes: 6 nodes
  6-nodes-ask-all: 6 nodes + asking all
  nvme-r2: NVMe, R=2
  nvme-ask-all: NVMe, asking all
  nvme-jitter: NVMe, compaction jitter
  nvme-jitter-ask-all: NVMe, jitter + asking all
figures: [read-p99, replica-read-p99, replication.extra-reads, replication.overlap]
