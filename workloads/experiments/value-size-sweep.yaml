name: value-size-sweep
question: At what value size does key-value separation improve loading and write amplification?
description: >
  Up to 256 MiB of values per point are loaded in random order and overwritten once on average, in a leveled LSM tree
  and in WiscKey. Source: WiscKey (FAST 2016, figures 2 and 9). Expected: the tree's write amplification barely depends
  on value size, while WiscKey's falls towards one copy, reaching 1.1 at 1 KiB. Load throughput gains most from 4 KiB
  on. WiscKey stores the smallest values inline (separationThresholdBytes).
designs: [leveled, wisckey]
settings:
  target: engine
  floor: false
  workload.spec: a
  workload.update: whole-record
  workload.distribution: uniform
  workload.ycsb: {fieldcount: 1, readproportion: 0, updateproportion: 1}
  load.inFlight: 1
  max: {inFlight: 1, seconds: 120}
phases: [max]
points:
  "64": {settings: {workload.ycsb.fieldlength: 64, workload.records: 2000000, max.operations: 2000000}}
  "256": {settings: {workload.ycsb.fieldlength: 256, workload.records: 1000000, max.operations: 1000000}}
  "1024": {settings: {workload.ycsb.fieldlength: 1024, workload.records: 256000, max.operations: 256000}}
  "4096": {settings: {workload.ycsb.fieldlength: 4096, workload.records: 64000, max.operations: 64000}}
  "16384": {settings: {workload.ycsb.fieldlength: 16384, workload.records: 16000, max.operations: 16000}}
  "65536": {settings: {workload.ycsb.fieldlength: 65536, workload.records: 4000, max.operations: 4000}}
figures: [engine-write, load-throughput]
