name: compaction-design-space
group: Tune a design
listed: false
question: How do write, read and space amplification of each compaction policy vary with size ratio?
description: >
  Each cell is one LSM tree with 30,000 records of about 420 B and 256 KiB memtables (about 50 flushes to load). Records
  are then overwritten uniformly, in a steady state, with one read per write. The size ratio T sets leveled's level
  multiplier, size-tiered's minimum threshold, universal's run trigger and merge width, lazy leveling's size ratio and
  unified's scaling parameter. Compare the results with each design's forecast and with Dostoevsky (SIGMOD 2018, figures
  2 and 3). The counted writes pause so that compaction keeps up, as the forecast assumes. time-window is omitted: it
  equals size-tiered within a window and is not meant for overwrites across windows.
answer: {metrics: [engine-write, read-sources, engine-space-mean]}
designs: [leveled, size-tiered, universal, lazy-leveled, unified]
settings:
  target: engine
  floor: false
  workload.spec: a
  workload.records: 30000
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb.fieldcount: 1
  workload.ycsb.fieldlength: 400
  jvm.heapMiB: 512
  engine:
    "*": {memtableBytes: 256k, logReserveBytes: 256k}
    leveled: {baseLevelBytes: 1m, tableBytes: 256k}
    size-tiered: {minTableBytes: 128k, l0SlowdownTrigger: 64, l0StopTrigger: 96}
    universal:
      tableBytes: 1m
      maxRuns: 60
      busyMergeWidth: 2
      maxSpaceShare: 2
      l0SlowdownTrigger: 64
      l0StopTrigger: 96
    lazy-leveled: {tableBytes: 256k, l0SlowdownTrigger: 64, l0StopTrigger: 96}
    unified: {targetTableBytes: 1m, minShardBytes: 256k}
phases: []
aliases:
  sizeRatio:
    engine:
      leveled: {levelMultiplier: "{}"}
      size-tiered: {minThreshold: "{}"}
      universal: {runTrigger: "{}", minMergeWidth: "{}"}
      lazy-leveled: {sizeRatio: "{}"}
      unified: {scalingParameters: "T{}"}
sweep:
  sizeRatio: [2, 3, 4, 6, 8, 10]
figures: [engine-write, engine-space-mean, read-sources]
