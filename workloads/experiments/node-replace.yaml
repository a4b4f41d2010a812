name: node-replace
group: Replication and faults
listed: false
question: What does rebuilding a lost node cost each storage design?
description: >
  Five nodes with N=3, R=2 and W=2 run at the same offered rate for every design. One node loses its disk. A new node
  takes over its partitions and copies them from all remaining replicas while the load continues.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 20000
  cluster: {nodes: 5, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  floor: false
  run.seconds: 20
  run.rate: 2500
phases: [run]
repeats: 1
membership:
  - {kind: lose-disk, node: 4, at: 5}
  - {kind: replace, node: 4, at: 7}
