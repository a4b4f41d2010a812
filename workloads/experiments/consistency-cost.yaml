name: consistency-cost
group: Replication and faults
listed: false
question: What does each consistency level cost, and how stale are reads at the weak ones?
description: >
  The same load runs at six levels. one: R=1, W=1. read-one: R=1, W=N. write-one: R=N, W=1. quorum: majorities. all:
  R=W=N. strong: majorities and a linearizable register per key; writes first read the newest version, and reads write
  it back if replicas disagree. Half of the operations go to five records, so reads closely follow writes. Only level
  one allows stale reads, and on one machine they are rare or absent because replication takes under a millisecond;
  ./rumbench staleness models other networks. At every level, writes also wait for a replica that lags by half a second
  (cluster.slowReplicas).
answer: {metrics: [read-p99, stale-reads]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  workload.spec: a
  workload.update: whole-record
  workload.records: 5000
  workload.distribution: hotspot
  workload.ycsb: {hotspotdatafraction: 0.001, hotspotopnfraction: 0.5}
  durability: synced
  cluster.readRepair: "off"
  run: {seconds: 10, rate: 2000}
phases: [run]
sweep:
  cluster.level: [one, read-one, write-one, quorum, all, strong]
labels:
  cluster.level: "level {}"
figures: [read-p99, write-p99, stale-reads]
goals:
  - {name: one reads faster than quorum, point: one, againstPoint: quorum, metric: read-p50, atMost: 1}
  - {name: one writes faster than quorum, point: one, againstPoint: quorum, metric: write-p50, atMost: 1}
  - {name: strong writes slower than all, point: strong, againstPoint: all, metric: write-p50, atLeast: 1}
  - {name: no stale reads at read-one, point: read-one, metric: stale-reads, of: value, atMost: 0}
  - {name: no stale reads at write-one, point: write-one, metric: stale-reads, of: value, atMost: 0}
  - {name: no stale reads at quorum, point: quorum, metric: stale-reads, of: value, atMost: 0}
