name: cap-partition
question: In a network partition, which side stays available, and which writes survive?
description: >
  Three nodes each hold a replica of every key. Each client uses one fixed node, and coordinators wait only for their
  quorum. After four seconds node 2 is partitioned from nodes 0 and 1 until the load ends ten seconds later. Then hints
  are replayed and the replicas are compared. write-all: R=1, W=3. majority: R=2, W=2. newest-wins: R=1, W=1 with
  last-write-wins. siblings: R=1, W=1, keeping concurrent values. Expected: write-all serves reads and rejects writes on
  both sides; majority stays available on the two-node side; the other two stay available everywhere, at the cost of
  stale reads and either lost writes or siblings to merge.
designs: [leveled, bitcask]
settings:
  workload.spec: a
  workload.update: whole-record
  workload.records: 2000
  workload.distribution: uniform
  cluster: {nodes: 3, replicas: 3, coordinator: home, readRepair: "off", slowReplicas: refuse}
  floor: false
  run.seconds: 14
  run.rate: 1000
phases: [run]
points:
  write-all: {settings: {cluster.level: read-one}}
  majority: {settings: {cluster.level: quorum}}
  newest-wins: {settings: {cluster.level: one}}
  siblings: {settings: {cluster.level: one, version.mode: dotted-version-vectors}}
faults:
  - {kind: cut, node: 2, to: nodes, at: 4, for: 10}
figures: [stale-reads, read-p99, write-p99]
