name: disk-modelled
group: Disks and flash
listed: false
question: What does the device model predict for the gets of disk-measured?
description: >
  The same engines, data and loads on a modelled device; run it with the settings from calibrate. One node with one
  storage thread, without link delays or task costs, stands for the single engine.
answer: {metrics: [read.read-p50, read.read-p99]}
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  device: nvme
  device.directReads: true
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1, storageThreads: 1}
  link: {latencyMicros: 0, jitterMicros: 0}
  cpu.taskMicros: 0
  memory: {budgetMiB: 4, dataRatio: 8, readOnlyPhase: read}
  floor: false
  workload: {spec: a, keyBytes: 16, update: whole-record, distribution: uniform}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000}
  read: {arrival: closed, inFlight: 1, seconds: 3}
  gets: {seconds: 6, rate: 2000, mix: read=1}
  run: {seconds: 12, rate: 2000}
phases: [read, gets, run]
figures: [read.read-p50, read.read-p99, gets.read-p50, gets.read-p99, read-p50, read-p99]
