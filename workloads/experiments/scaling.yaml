name: scaling
group: Replication and faults
listed: false
question: What does it cost each storage design to grow and shrink with the load?
description: >
  The offered load rises from 300 to 3,000 op/s and falls back. A policy with thresholds, hysteresis and a cool-down
  adds nodes to the initial three and removes them again. Every change moves partitions while the cluster serves.
designs: [leveled, size-tiered, bitcask, wisckey]
settings:
  target: embedded
  workload.spec: a
  workload.records: 10000
  cluster: {nodes: 3, replicas: 3, readQuorum: 2, writeQuorum: 2}
  durability: buffered
  floor: false
  run: {arrival: ramp, rate: 300, peakFactor: 10, seconds: 32}
  scaling: {nodeRate: 750, cooldownSeconds: 1, maxNodes: 5}
phases: [run]
repeats: 1
