name: cap-partition
group: Replication and faults
listed: false
question: In a network partition, which side stays available, and which writes survive?
description: >
  Three nodes each hold a replica of every key. Each client uses one fixed node, and coordinators wait only for their
  quorum. After four seconds node 2 is partitioned from nodes 0 and 1 until the load ends ten seconds later. Then hints
  are replayed and the replicas are compared. write-all: R=1, W=3. majority: R=2, W=2. newest-wins: R=1, W=1 with
  last-write-wins. siblings: R=1, W=1, keeping concurrent values.
answer: {metrics: [partition.isolated-writes, partition.lost-writes], compare: sweep}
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
goals:
  - {name: write-all serves isolated reads, point: write-all, metric: partition.isolated-reads, of: value, atLeast: 99}
  - {name: write-all rejects writes even on the main side, point: write-all, metric: partition.main-writes, of: value, atMost: 0}
  - {name: the majority accepts writes, point: majority, metric: partition.main-writes, of: value, atLeast: 99}
  - {name: the minority does not, point: majority, metric: partition.isolated-writes, of: value, atMost: 0}
  - {name: newest-wins accepts isolated writes, point: newest-wins, metric: partition.isolated-writes, of: value, atLeast: 99}
  - {name: newest-wins reads stale values, point: newest-wins, metric: partition.isolated-stale-reads, of: value, atLeast: 1}
  - {name: newest-wins loses writes, point: newest-wins, metric: partition.lost-writes, of: value, atLeast: 1}
  - {name: siblings accepts isolated writes, point: siblings, metric: partition.isolated-writes, of: value, atLeast: 99}
  - {name: siblings keeps both values, point: siblings, metric: partition.sibling-keys, of: value, atLeast: 1}
  - {name: siblings loses no write, point: siblings, metric: partition.lost-writes, of: value, atMost: 0}
