name: delete-cost
group: Compare designs
listed: false
question: What does deleting half of the data cost, and when does the space come back?
description: >
  Three nodes hold 40 MB each. Half of the records, chosen at random, are deleted. The cluster then purges
  the tombstones, and finally runs a full compaction. Clients scan 20 records 300 times a second throughout; Bitcask
  has no ordered scan and serves gets instead.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload: {spec: c, records: 40000, distribution: uniform, overwrites: 0}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, deleteproportion: 0.9, deleteorder: request}
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2, repairBytesPerSecond: 256000000}
  cluster.purgeGraceSeconds: 1
  deletes.share: 0.5
  durability: buffered
  floor: false
  warm: {inFlight: 2, seconds: 5}
  before: {rate: 300, seconds: 2}
  deleting: {rate: 3000, seconds: 15} # An upper bound: the last delete ends the phase, after about 10 s.
  deleted: {rate: 300, seconds: 2}
  purged: {rate: 300, seconds: 2}
  compacted: {rate: 300, seconds: 2}
phases:
  - {name: warm, arrival: closed}
  - {name: before, arrival: poisson}
  - {name: deleting, arrival: poisson}
  - {name: deleted, arrival: poisson}
  - {name: purged, arrival: poisson}
  - {name: compacted, arrival: poisson}
points:
  scans:
    designs: [leveled, size-tiered, wisckey]
    settings:
      workload.ycsb: {readproportion: 0, scanproportion: 0.1, minscanlength: 20, maxscanlength: 20}
  gets:
    designs: [bitcask]
    settings: {workload.ycsb.readproportion: 0.1}
