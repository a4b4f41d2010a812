name: frontier
group: Compare designs
question: Which design writes the least at equal space amplification?
description: >
  Each design runs with each of its presets, from less disk to more, on one simulated node with the same memory. Writes
  arrive at a fixed rate, so no design falls behind. Three overwrites of the data age the store; the next five count.
next: >
  At this size the LSM trees are shallow. ./rumbench run data-size shows what a larger size changes.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: simulated
  floor: false
  frontier: true
  jvm.gc: parallel
  cluster: {nodes: 1, replicas: 1, readQuorum: 1, writeQuorum: 1}
  memory.budgetMiB: 4
  workload: {spec: a, records: 20000, update: whole-record}
  workload.ycsb: {fieldcount: 1, fieldlength: 1000, readproportion: 0.2, updateproportion: 0.8}
phases:
  - {name: age, arrival: uniform, rate: 2500, overwrites: 3}
  - {name: write, arrival: uniform, rate: 2500, overwrites: 5}
sweep:
  space.step: [-4, -3, -2, -1, 0, 1, 2, 3, 4]
figures: [frontier.write, frontier.space]
