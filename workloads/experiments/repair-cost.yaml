name: repair-cost
group: Replication and faults
listed: false
question: What does Merkle-tree repair cost each storage design, compared with hinted handoff?
description: >
  Three nodes hold 20 MB each. One is killed and misses updates to 0, 0.1, 1 and 10 % of the keys, and catches up once
  by anti-entropy and once by hints. Apart from those updates, the clients only read.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload: {spec: a, records: 20000, distribution: sequential, update: whole-record, overwrites: 0}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0, updateproportion: 1}
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, readRepair: "off", repairBytesPerSecond: 256000000}
  repair.missedPercents: "0,0.1,1,10"
  durability: buffered
  floor: false
  run.rate: 3000
  run.seconds: 3600 # An upper bound: the phase ends after the last repair, in about 15 s.
phases: [run]
points:
  last-write-wins: {settings: {version.mode: last-write-wins}}
  siblings: {settings: {version.mode: dotted-version-vectors}}
figures: [read-p99]
