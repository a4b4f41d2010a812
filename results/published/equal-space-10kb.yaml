name: equal-space-10kb
question: With 10 KB values, do Bitcask and WiscKey write less than leveled at about its space amplification?
description: >
  The set-up of the published run equal-space. The leveled tree has its defaults, and Bitcask and WiscKey have a preset
  for less disk.
designs: [leveled, bitcask, wisckey]
settings:
  target: simulated
  floor: false
  frontier: true
  jvm.gc: parallel
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  memory: {budgetMiB: 16, sizesMiB: 8}
  workload: {spec: a, dataBytes: 128MB, update: whole-record}
  workload.ycsb: {fieldcount: 1, fieldlength: 10000, readproportion: 0, updateproportion: 1}
phases:
  - {name: age, arrival: uniform, rate: 250, overwrites: 3, seconds: 600}
  - {name: write, arrival: uniform, rate: 250, overwrites: 8, seconds: 600}
points:
  default: {designs: [leveled], settings: {space.step: 0}}
  tight: {designs: [bitcask, wisckey], settings: {space.step: -2}}
figures: [frontier.write, frontier.space]
