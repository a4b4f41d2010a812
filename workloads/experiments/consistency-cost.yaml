name: consistency-cost
group: Replication and faults
question: How many reads are stale at each consistency level, and what does avoiding them cost?
description: >
  Three replicas are simulated at six levels. one: R=1, W=1. read-one: R=1, W=N. write-one: R=N, W=1. quorum:
  majorities. all: R=W=N. strong: majorities and a linearizable register per key; writes first read the newest version,
  and reads write it back if replicas disagree. Only level one allows stale reads. The set-up provokes them: half of
  the operations go to five records, read repair is off, and 2 % of the message batches are delayed by 10 ms on average
  (link.slowShare, link.slowMillis). ./rumbench staleness models other networks.
answer: {metrics: [stale-reads, read-p50, write-p50]}
designs: [bitcask]
settings:
  target: simulated
  link: {slowShare: 0.02, slowMillis: 10}
  workload.spec: a
  workload.update: whole-record
  workload.records: 2000
  workload.distribution: hotspot
  workload.ycsb: {hotspotdatafraction: 0.0025, hotspotopnfraction: 0.5}
  durability: synced
  cluster.readRepair: "off"
  run: {seconds: 10, rate: 2000}
phases: [run]
sweep:
  cluster.level: [one, read-one, write-one, quorum, all, strong]
labels:
  cluster.level: "level {}"
figures: [stale-reads, read-p50, write-p50, cluster-file-reads]
