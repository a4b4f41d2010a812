name: disk-measured
group: Disks and flash
listed: false
question: What do gets cost on this disk, on a single engine with data larger than memory?
description: >
  The point engine-1000 of larger-than-memory at fixed loads: first one get at a time, then only gets at a fixed rate,
  then half gets and half updates at that rate. It is the reference for disk-modelled.
answer: {metrics: [read.read-p50, read.read-p99]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: engine
  storage: direct-reads
  memory: {budgetMiB: 4, dataRatio: 8, readOnlyPhase: read}
  floor: false
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  read: {arrival: closed, inFlight: 1, seconds: 3}
  gets: {seconds: 6, rate: 2000, mix: read=1}
  run: {seconds: 12, rate: 2000}
phases: [read, gets, run]
figures: [read.read-p50, read.read-p99, gets.read-p50, gets.read-p99, read-p50, read-p99]
