name: read-cost
group: Compare designs
question: What do gets and scans read in each design, at equal memory?
description: >
  One simulated node holds 80 MB of 1 KB records, with 8 MiB of memory. Two overwrites of the data age the store. Then the
  reads are spread over a third overwrite, because a tree's sorted runs change with every compaction. The last
  point has 1 MiB, in which an LSM tree has to page its indexes.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  floor: false
  reads.report: true
  jvm.gc: parallel
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  memory.budgetMiB: 8
  workload: {spec: a, records: 80000, update: whole-record, distribution: uniform}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0.2, updateproportion: 0.8}
phases:
  - {name: age, arrival: uniform, rate: 2500, overwrites: 2, mix: update=1}
  - {name: read, arrival: uniform, rate: 500, overwrites: 1.05}
aliases:
  rows: {workload.ycsb.minscanlength: "{}", workload.ycsb.maxscanlength: "{}"}
points:
  gets: {}
  absent-keys: {settings: {workload.absentShare: 1}}
  scans-of-5: {settings: {rows: 5, workload.ycsb: &scans {readproportion: 0, scanproportion: 0.2}}}
  scans-of-100: {settings: {rows: 100, workload.ycsb: *scans}}
  gets-in-1-mib: {settings: {memory.budgetMiB: 1}}
labels:
  absent-keys: gets of absent keys
  scans-of-5: scans of 5 rows
  scans-of-100: scans of 100 rows
  gets-in-1-mib: gets in 1 MiB of memory
figures: [reads.per-request, reads.bytes-per-request]
